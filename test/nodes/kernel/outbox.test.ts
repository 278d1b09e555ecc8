/** The outbox returns each effect of a step exactly once. */
import assert from 'node:assert/strict';
import { nodeId, requestId } from '../../../harness/base/ids.ts';
import { Outbox } from '../../../nodes/kernel/outbox.ts';
import type { Protocol } from '../../../nodes/kernel/protocol.ts';

describe('the outbox', () => {
  it('returns all effects of a step in order, and is empty afterwards', () => {
    const out = new Outbox<Protocol>();
    out.persist('r1');
    out.persist('r2');
    out.send(nodeId(2), 'm');
    out.reply(requestId(7), 'answer');
    out.setTimer('election', 150);
    out.cancelTimer('heartbeat');
    out.probe('election-won');
    assert.deepEqual(out.drain(), {
      journal: ['r1', 'r2'],
      sends: [{ to: 'n2', message: 'm' }],
      replies: [{ id: 7, response: 'answer' }],
      timers: [
        { timer: 'election', delayMs: 150 },
        { timer: 'heartbeat', delayMs: null },
      ],
      probes: ['election-won'],
    });
    assert.deepEqual(out.drain(), { journal: [], sends: [], replies: [], timers: [], probes: [] });
  });

  it('discards the records before a compaction, and keeps those after it', () => {
    const out = new Outbox<Protocol>();
    out.persist('swallowed');
    out.compact(['snapshot']);
    out.persist('after');
    const { journal, compacted } = out.drain();
    assert.deepEqual({ journal, compacted }, { journal: ['after'], compacted: ['snapshot'] });
  });

  it('does not modify drained effects in the next step', () => {
    const out = new Outbox<Protocol>();
    out.persist('first');
    const first = out.drain();
    out.persist('second');
    assert.deepEqual(first.journal, ['first']);
  });
});
