/** `npm run bench:maelstrom`: how many messages of Maelstrom's nodes the harness carries, and how exactly it delays them. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import type { Exactness, Throughput } from '../../bench/maelstromBench.ts';
import { Interrupted } from '../../contract/exit.ts';
import { wholeNumber } from '../flagValues.ts';

interface Flags {
  readonly nodes: number;
  readonly seconds: number;
  readonly requests: number;
  readonly latency: number;
  readonly rate: number;
  readonly json?: boolean;
}

/** What a quiet machine should reach. */
const messagesPerSecondAim = 20_000;
const lateMsAim = 5;

export function benchMaelstromCommand(): Command {
  return new Command('bench:maelstrom')
    .description(
      'messages of Maelstrom nodes that the harness carries in a second, and how exactly it delays them',
    )
    .option('--nodes <n>', 'nodes, which only answer', wholeNumber(2, 25), 25)
    .option('--seconds <n>', 'length of each of the two measurements', wholeNumber(1, 600), 10)
    .option('--requests <n>', 'requests that a node has at a time', wholeNumber(1, 1000), 20)
    .option('--latency <ms>', 'how long messages travel in the second one', wholeNumber(1, 1000), 100)
    .option('--rate <n>', 'broadcasts a second in the second one', wholeNumber(1, 1000), 100)
    .option('--json', 'one JSON value on stdout')
    .addHelpText('after', '\nExample:\n  npm run bench:maelstrom -- --nodes 5 --seconds 3')
    .action(bench);
}

/** What `--json` prints, harness/contract/schemas/benchMaelstrom.schema.json. */
export interface MaelstromBenchSummary extends Throughput, Exactness {
  readonly nodes: number;
  readonly latencyMs: number;
  readonly messagesPerSecondAim: number;
  readonly lateMsAim: number;
}

async function bench({ latency: latencyMs, json, ...flags }: Flags): Promise<void> {
  const { measureExactness, measureThroughput } = await import('../../bench/maelstromBench.ts');
  const interruption = new AbortController();
  const { signal } = interruption;
  const interrupt = (): void => interruption.abort();
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-bench-'));
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  try {
    const settings = { ...flags, latencyMs, signal };
    const throughput = await measureThroughput({ ...settings, folder: join(folder, 'throughput') });
    const exactness = await measureExactness({ ...settings, folder: join(folder, 'exactness') });
    const aims = { messagesPerSecondAim, lateMsAim };
    const summary = { nodes: flags.nodes, latencyMs, ...throughput, ...exactness, ...aims };
    process.stdout.write(json ? `${JSON.stringify(summary)}\n` : conclusion(summary));
  } catch (error) {
    if (signal.aborted) throw new Interrupted('interrupted before all was measured');
    throw error;
  } finally {
    process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
    rmSync(folder, { recursive: true, force: true });
  }
}

export function conclusion(summary: MaelstromBenchSummary): string {
  const { nodes, messagesPerSecond, cpuUsPerMessage, latencyMs, messages, lateMs } = summary;
  const ms = (amount: number): string => `${amount.toFixed(2)} ms`;
  return [
    `${Math.round(messagesPerSecond)} messages a second with ${nodes} nodes that only answer (aim ${messagesPerSecondAim})`,
    `  the harness took ${cpuUsPerMessage.toFixed(1)} µs of processor time for each`,
    `messages that travel ${latencyMs} ms came ${ms(lateMs.median)} late, 99 % of them at most ${ms(lateMs.p99)} (aim ${lateMsAim} ms)`,
    `  the latest of ${messages} by ${ms(lateMs.max)}`,
    '',
  ].join('\n');
}
