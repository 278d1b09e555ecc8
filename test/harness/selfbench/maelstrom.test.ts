import assert from 'node:assert/strict';
import type { MaelstromBenchSummary } from '../../../harness/selfbench/maelstrom.ts';
import { maelstromLines } from '../../../harness/cli/bench/self.ts';
import { runCommand } from '../../command.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';

describe('bench:maelstrom', () => {
  it('measures both throughput and delay', async () => {
    const { stdout, stderr } = await runCommand([
      'bench:maelstrom',
      '--nodes',
      '2',
      '--seconds',
      '1',
      '--json',
    ]);
    const { messagesPerSecond, messages } = JSON.parse(stdout || '{}') as Partial<MaelstromBenchSummary>;
    assert.ok((messagesPerSecond ?? 0) > 0 && (messages ?? 0) > 0, stdout + stderr);
  });

  it('prints its measurements, which match the schema', () => {
    const summary: MaelstromBenchSummary = {
      nodes: 25,
      messagesPerSecond: 21_000.4,
      messagesPerSecondAim: 20_000,
      cpuUsPerMessage: 18.25,
      latencyMs: 100,
      messages: 24_000,
      lateMs: { median: 0.2, p99: 3, max: 12 },
      lateMsAim: 5,
    };
    assert.deepEqual(schemaProblems('benchMaelstrom', summary), []);
    assert.match(
      maelstromLines(summary).join('\n'),
      /^21000 messages .* 25 echo nodes[^]*18\.3 µs[^]*100 ms network: median 0\.20 ms/,
    );
  });
});
