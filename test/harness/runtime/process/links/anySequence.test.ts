import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { openLink, type LinkRule } from '../../../../../harness/contract/runtime.ts';
import { eventually } from '../../../../eventually.ts';
import { a, b, httpResponse, LinkBench, RecordingServer, pause } from './linkBench.ts';

describe('links under any sequence of pass, hold and delay', () => {
  it('never lose, reorder or invent a byte', async () => {
    const rule = fc.record({
      mode: fc.constantFrom<LinkRule['mode']>('pass', 'hold'),
      delayMs: fc.constantFrom(0, 0, 3),
      jitterMs: fc.constantFrom(0, 4),
      bytesPerSecond: fc.constantFrom(null, null, 200_000),
    });
    const step = fc.oneof(
      { weight: 3, arbitrary: fc.record({ kind: fc.constant('send' as const), size: fc.nat(3_000) }) },
      {
        weight: 2,
        arbitrary: fc.record({ kind: fc.constant('rule' as const), from: fc.constantFrom(a, b), rule }),
      },
      { weight: 1, arbitrary: fc.constant({ kind: 'wait' as const }) },
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 25 }), async (steps) => {
        const bench = await new LinkBench().open();
        try {
          const client = bench.client();
          const sent: string[] = [];
          for (const [index, step] of steps.entries()) {
            if (step.kind === 'wait') await pause(2);
            else if (step.kind === 'rule') await bench.rule(step.from, step.rule);
            else client.post(sent[sent.push(`${index}:${'y'.repeat(step.size)}`) - 1] ?? '');
          }
          await bench.rule(a, openLink);
          await bench.rule(b, openLink);
          await eventually(
            'every response',
            () => client.received.length === sent.map(httpResponse).join('').length,
          );
          assert.deepEqual(bench.server.requests, sent);
          assert.equal(client.received, sent.map(httpResponse).join(''));
        } finally {
          bench.close();
        }
      }),
      { seed: 3, numRuns: 40 },
    );
  });

  it('carry a response that arrives in many pieces', async () => {
    const server = new RecordingServer((body, socket) => {
      for (const byte of Buffer.from(httpResponse(body))) socket.write(Buffer.of(byte));
      return null;
    });
    const bench = await new LinkBench(server).open();
    const client = bench.client();
    client.post('in pieces');
    await eventually('the response', () => client.answers()[0] === 'in pieces');
    assert.equal(bench.traffic(b).passed, 1);
    bench.close();
  });
});
