/** A cause is stated if its mechanism was observed, and not for a run with the same symptom for another reason. */
import assert from 'node:assert/strict';
import type { Json } from '../../harness/base/json.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import type { Cause } from '../../reports/story/causeNames.ts';
import { band, explain, type Scenario } from './explainDrawing.ts';

type Run = Scenario & { readonly drawing: string };

interface Twins {
  readonly cause: Cause;
  readonly run: Run;
  /** How the run differs, by the other reason. */
  readonly unless: Readonly<Record<string, Partial<Run>>>;
}

function sent(to: string, atS: number, body: Json): MessageRecord {
  const timeNs = atS * 1e9;
  return { from: 'n1', to, sentNs: timeNs, timeNs, fate: 'arrived', message: { type: 'POST /copy', body } };
}

const later = ' '.repeat(50);
const item = { key: 'x', value: 23 };
const copy = sent('n2', 1, item);
const encoded = sent('n3', 4, { state: 'eDIz' });
const missed = `p0@n1  |- x: write 23 -|\np1@n3${later}|- x: read -> null -|`;
const away = [band('partition', 'n3', 0, 3)];
const unrepaired = {
  drawing: `p0@n1  |- x: write 23 -|\np1@n2${later}|- x: read -> 23 -|\np2@n3${later}${later}|- x: read -> null -|`,
  model: 'quorum',
  kind: 'not-repaired',
  proof: [2],
  bands: [...away, band('partition', 'n1', 2.9, 60)],
  messages: [copy],
};
const failed = { drawing: 'p0@n1  |- x: write 1 -x', kind: 'unanswered', bands: away };
const traceback = 'Traceback (most recent call last):\n  File "node.py", line 7\nTypeError: no reply\n';
const lost = { model: 'eventual', level: 'no-lost-writes', kind: 'lost-write' } as const;
const overwritten = `p0@n1  |- x: write 11 -|  |- x: write 23 -|${later}|- x: read -> 11 -|`;
const counted = (atFirst: number): string =>
  `p0@n1  |- x: add 5 -|  |- x: read -> ${atFirst} -|\np1@n2  |- x: add 7 -|${later}|- x: read -> 7 -|`;
const race = 'p0@n1  |- x: acquire -> null -|\np1@n1        |- x: acquire -> null -|';

const twins: readonly Twins[] = [
  {
    cause: 'waits-for-all',
    run: { ...failed, model: 'quorum', error: 'timeout', proof: [0] },
    unless: {
      'writes fail with every peer up too': { drawing: `${failed.drawing}${later}|- x: write 2 -x` },
      'the node itself is cut off': { bands: [band('partition', 'n1', 0, 3)] },
      'the nodes need no quorum': { model: 'crdt' },
    },
  },
  {
    cause: 'no-retransmission',
    run: {
      drawing: missed,
      kind: 'not-repaired',
      proof: [1],
      bands: away,
      messages: [copy, sent('n3', 4, { ping: true })],
    },
    unless: {
      'the write is resent, but not merged': { messages: [copy, sent('n3', 4, item)] },
      'the fault was at another node': { bands: [band('partition', 'n2', 0, 3)] },
      'it is resent in an unknown encoding': { messages: [encoded] },
    },
  },
  {
    cause: 'no-retransmission',
    run: {
      drawing: `${missed}\np2@n1${later}|- x: read -> 23 -|`,
      model: 'eventual',
      kind: 'diverged',
      level: 'convergence',
      bands: away,
      messages: [copy],
    },
    unless: { 'replicas diverge although they exchange encoded states': { messages: [encoded] } },
  },
  {
    cause: 'no-read-repair',
    run: unrepaired,
    unless: {
      'the read sends the value, and it is not stored': { messages: [copy, sent('n3', 4, item)] },
      'no read found the value': { drawing: unrepaired.drawing.replace('-> 23', '-> 11') },
    },
  },
  {
    cause: 'no-retransmission',
    run: { ...unrepaired, drawing: unrepaired.drawing.replace('-> 23', '-> 11'), bands: away },
    unless: { 'the writer was cut off ever since': { bands: unrepaired.bands } },
  },
  {
    cause: 'older-wins',
    run: { ...lost, drawing: overwritten, messages: [sent('n2', 5, item)] },
    unless: { 'overwrites are ignored': { messages: [sent('n2', 5, { key: 'x', value: 11 })] } },
  },
  {
    cause: 'wall-clock',
    run: {
      ...lost,
      drawing: overwritten,
      bands: [band('clock', 'n1', 0, 2.4)],
      messages: [sent('n2', 1, { x: [1_750_003_600, 11] })],
    },
    unless: {
      'overwrites are ignored, and versions are counters': { messages: [sent('n2', 1, { x: [1, 11] })] },
    },
  },
  {
    cause: 'no-tombstone',
    run: {
      ...lost,
      kind: 'resurrected',
      proof: [0, 1, 3],
      drawing: 'p0@n1  |- x: write 1 -|  |- x: delete -|  |- x: read -> null -|  |- x: read -> 1 -|',
    },
    unless: {
      'deletes are ignored': {
        drawing: 'p0@n1  |- x: write 1 -|  |- x: delete -|  |- x: read -> 1 -|  |- x: read -> 1 -|',
      },
    },
  },
  {
    cause: 'lost-update',
    run: { ...lost, model: 'crdt', drawing: counted(7) },
    unless: {
      'a count is not passed on': { drawing: counted(12) },
      'the amount is ignored': { drawing: 'p0@n1  |- x: add 5 -|  |- x: add 7 -|  |- x: read -> 2 -|' },
    },
  },
  {
    cause: 'applied-twice',
    run: { drawing: 'p0@n1  |- x: add 5 -|  |- x: add -2 -|  |- x: read -> 8 -|' },
    unless: {
      'the sign is ignored': { drawing: 'p0@n1  |- x: add 5 -|  |- x: add -2 -|  |- x: read -> 7 -|' },
    },
  },
  {
    cause: 'volatile-state',
    run: { drawing: `p0@n1  |- x: add 5 -|${later}|- x: read -> 0 -|`, bands: [band('kill', 'n1', 3, 4)] },
    unless: { 'the addition came after the restart': { bands: [band('kill', 'n1', 0.1, 0.2)] } },
  },
  {
    cause: 'volatile-state',
    run: {
      drawing: missed.replace('n3', 'n1'),
      model: 'raft',
      bands: [{ ...band('kill', 'n1', 3, 4), nodes: ['n1', 'n2', 'n3'] }],
      messages: [copy, sent('n2', 4.5, { lastLogTerm: 0 })],
    },
    unless: {
      'the log is reloaded, but not applied yet': { messages: [copy, sent('n2', 4.5, { lastLogTerm: 1 })] },
    },
  },
  {
    cause: 'volatile-state',
    run: {
      ...lost,
      drawing: missed.replace('n3', 'n1'),
      config: { submission: { folder: '/kv', manifest: { name: 'kv', model: 'eventual', run: [] } } },
      bands: [band('kill', 'n1', 3, 4)],
      messages: [sent('n2', 20, {})],
    },
    unless: {
      'the read was passed on to a node that never had the write': {
        messages: [sent('n2', 6, { key: 'x' }), sent('n2', 20, {})],
      },
    },
  },
  {
    cause: 'check-then-act',
    run: { drawing: race, kind: 'two-holders', proof: [0, 1] },
    unless: { 'the lock is never checked': { drawing: `${race}  |- x: acquire -> null -|` } },
  },
];

describe('a cause that names a mechanism', () => {
  const causeOf = (run: Run): string | undefined => explain(run.drawing, run).cause;

  for (const { cause, run, unless } of twins)
    for (const [reason, changes] of Object.entries(unless))
      it(`is ${cause}, but none if ${reason}`, () =>
        assert.deepEqual([causeOf(run), causeOf({ ...run, ...changes })], [cause, undefined]));

  it('tells a failed write from a failed cas, which may have been applied twice', () => {
    const causeAfter = (update: string): string | undefined =>
      causeOf({ drawing: `p0@n1  |- x: ${update} -x  |- x: read -> 2 -|`, kind: 'garbage-read' });
    assert.deepEqual(
      [causeAfter('write 2'), causeAfter('cas [1,2]')],
      ['failed-write-applied', 'failed-cas-applied'],
    );
  });

  it("gives way to the program's own error", () => {
    const whatWith = (error: string): string =>
      explain(failed.drawing, { ...failed, error, output: traceback }).what;
    const thrown = explain(failed.drawing, { ...failed, error: '500', output: traceback });
    assert.match(thrown.errors!.text, /printed an exception at node.py:7: TypeError: no reply/);
    assert.match(whatWith('500 quorum not reached'), /Its response was "500 quorum not reached"/);
  });
});
