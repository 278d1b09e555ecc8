/** Programs in the native guest give the same campaign, whichever worker runs a seed and whatever it ran before. */
import { availableParallelism } from 'node:os';
import { nativeCases, type SimCase } from '../../harness/selfbench/simCases.ts';
import { missingProgram } from '../programs.ts';
import { simulate } from './runs.ts';
import { further, type Unit } from './unit.ts';

/** With more workers than cores, each is under load. */
const manyJobs = availableParallelism() + 1;

function repeats(name: string, { flags }: SimCase, seeds: number): Omit<Unit, 'seconds'> {
  return {
    name: `native: ${name} passes with the same hash for any --jobs`,
    run: async () => {
      const args = [...flags, '--seeds', String(seeds), '--seed', '1'];
      const one = await simulate([...args, '--jobs', '1'], 1800);
      const many = await simulate([...args, '--jobs', String(manyJobs)], 1800);
      const { failures, unknown } = one;
      return {
        passed: one.hash === many.hash && one.seeds === seeds && failures.length + unknown === 0,
        figure: `hashes ${one.hash} and ${many.hash}; ${failures.length} of ${seeds} seeds failed, ${unknown} unknown`,
      };
    },
  };
}

export const nativeUnits: readonly Unit[] = [
  { ...repeats('Go', nativeCases.go, 200), seconds: 90, lacking: () => missingProgram('go') },
  further({ ...repeats('Java', nativeCases.java, 30), seconds: 180, lacking: () => missingProgram('javac') }),
  further({ ...repeats('etcd', nativeCases.etcd, 30), seconds: 180, lacking: () => missingProgram('etcd') }),
];
