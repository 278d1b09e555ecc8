/** The benchmark of the harness itself runs. */
import { npmRun } from '../command.ts';
import type { Unit } from './unit.ts';

export const harnessBenchmark: Unit = {
  name: 'throughput of the harness beside autocannon',
  seconds: 40,
  run: async () => {
    const { code, stdout } = await npmRun('bench:harness', ['--json'], 300);
    const { ratio, writesPerFsync } = JSON.parse(stdout) as { ratio: number; writesPerFsync: number };
    const figure = `ratio ${ratio.toFixed(2)}, ${writesPerFsync.toFixed(1)} writes per fsync`;
    // Tests only that the benchmark runs. The ratio has no bound, because machines are noisy.
    return { passed: code === 0 && ratio > 0, figure };
  },
};
