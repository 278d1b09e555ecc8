/** What the rest of the source may use of the benchmark. README.md lists its steps. */
export type { Assessment } from './assessment.ts';
export { resumeCommand } from './config.ts';
export type { Uncompared } from './plan/regressions.ts';
export { defaultNetwork, keyChoices, mixes, programNetwork } from './plan/setup.ts';
export { waitForLeader } from './processes/freshCluster.ts';
export { serveBenchPhase } from './processes/inNamespaces.ts';
export { benchJson } from './results.ts';
export {
  benchLimits,
  runBench,
  type BenchOptions,
  type BenchOutcome,
  type BenchProgress,
} from './runBench.ts';
