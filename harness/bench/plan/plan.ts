/** Turns the configuration of a benchmark into its subjects and loads. Throws UsageError. */
import type { BenchSubject, Mode } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { BenchConfig } from '../config.ts';
import { planDeployments, type Deployments } from '../deployment/planDeployments.ts';
import { message } from '../../contract/messages/index.ts';
import { longEffort, onGrid } from './effort.ts';
import { setupOf, type BenchSetup } from './setup.ts';
import { latencyGridOf, shortlistSize } from './shortlist.ts';

export { systemOf } from './setup.ts';

export interface BenchPlan extends BenchSetup, Deployments {
  /** How many times each subject runs each load on real processes. */
  readonly pairs: number;
  /** The subjects whose latency real processes measure even if they are not on the shortlist. */
  readonly latencyGrid: readonly BenchSubject[];
  readonly modes: Readonly<Record<Mode, boolean>>;
}

const fullPairs = 12;
/** Each subject in namespaces keeps a cluster of its own, so no test needs more. */
const untestedPairs = 4;

/** `loaded` is the result of `loadTarget`. */
export function planBench(config: BenchConfig, loaded?: SystemUnderTest): BenchPlan {
  if (config.sim && config.real) throw new UsageError(message('bench-both-modes'));
  const setup = setupOf(config, loaded);
  const selection = planDeployments(setup);
  // A user's program is simulated only on request.
  const sim = config.sim === true || (config.real !== true && loaded === undefined);
  const onProcesses = sim ? shortlistSize(selection.subjects.length) : selection.subjects.length;
  // More than three subjects have more than three comparisons.
  const { rounds } = (onProcesses > 3 ? longEffort : setup.effort).real;
  const latencyGrid = sim && config.sim !== true ? latencyGridOf(setup, selection.subjects) : [];
  return {
    ...setup,
    ...selection,
    latencyGrid,
    ...(latencyGrid.length > 0 && { effort: onGrid(setup.effort) }),
    pairs: config.full ? fullPairs : setup.usesNamespaces ? untestedPairs : rounds,
    modes: { sim, real: config.sim !== true },
  };
}
