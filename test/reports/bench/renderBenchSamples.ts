/**
 * Writes sample benchmark reports for manual review: `node --import tsx test/reports/bench/renderBenchSamples.ts
 * FOLDER`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchResults } from '../../../harness/contract/bench.ts';
import { renderBench } from '../../../reports/bench/report.tsx';
import { modelsBench, partialBench, quorumBench, raftBench } from './syntheticBench.ts';

const samples: Readonly<Record<string, () => BenchResults>> = {
  quorum: () => quorumBench(1, [3]),
  sizes: () => quorumBench(2, [3, 5]),
  raft: () => raftBench(3),
  models: () => modelsBench(4),
  partial: () => partialBench(5),
};

const folder = process.argv[2] ?? 'runs/sample-benchmarks';
mkdirSync(folder, { recursive: true });
for (const [name, results] of Object.entries(samples)) {
  const file = join(folder, `${name}.html`);
  writeFileSync(file, renderBench(results(), { processor: 'a sample', cores: 2 }));
  process.stdout.write(`${file}\n`);
}
