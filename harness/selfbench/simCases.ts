/** What `bench-sim` can time, and the target of each. Fixed workloads keep results comparable over time. */
import { projectFile } from '../build/projectFile.ts';

/** Targets for one idle core. */
export interface SimAims {
  readonly seedsPerMinuteAim?: number;
  /** Simulated seeds per real run. Only a case that has it is also run on real processes. */
  readonly speedUpAim?: number;
  readonly virtualSecondsPerSecondAim?: number;
}

export interface SimCase {
  /** They select what runs. */
  readonly flags: readonly string[];
  /** The default for a round. */
  readonly seeds: number;
  readonly aims: SimAims;
  /** A violation does not end the benchmark. */
  readonly mayFail?: true;
  /** Only the CPU time of processes that `sim` waits for is measured, and a Python program's fork server outlives it. */
  readonly mayHideCpuTime?: true;
}

export const referenceCase = {
  flags: '--model raft --nodes 5 --time-limit 8'.split(' '),
  seeds: 1500,
  aims: { seedsPerMinuteAim: 4000 },
} satisfies SimCase;

/** A fixed concurrency leaves out the profile `conflicts`, whose seeds have another size. */
export const libraryCase: SimCase = {
  flags: ['--system', projectFile('test/examples/yjs/yjs.ordeal.ts'), '--concurrency', '6'],
  seeds: referenceCase.seeds,
  aims: { seedsPerMinuteAim: 300 },
};

export const nativeCases = {
  go: {
    flags: ['--submission', projectFile('test/submissions/go-quorum')],
    seeds: 100,
    aims: { speedUpAim: 35 },
  },
  java: {
    flags: ['--submission', projectFile('test/submissions/java-counter')],
    seeds: 15,
    aims: { speedUpAim: 4 },
  },
  etcd: { flags: ['--system', 'etcd'], seeds: 20, aims: { virtualSecondsPerSecondAim: 2 } },
} satisfies Readonly<Record<string, SimCase>>;

/** The user's own program. */
export function programCase(flags: readonly string[]): SimCase {
  return { flags, seeds: referenceCase.seeds, aims: { speedUpAim: 35 }, mayFail: true, mayHideCpuTime: true };
}
