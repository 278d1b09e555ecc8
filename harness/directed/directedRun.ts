/** A run that a directed test leads, and what is judged of it. */
import type { Claim, NodeModel, System } from '../../nodes/kernel/model.ts';
import { expectations } from '../checkers/expectations.ts';
import type { Workload } from '../generator/workload.ts';
import { Runner } from '../run/runner.ts';
import type { RunnerOptions } from '../run/runnerOptions.ts';
import { repeats, type DirectedTest } from './directedTest.ts';
import { Script } from './script.ts';

/** The workload of a test: what the test expects of single operations decides, too, or alone. */
export function expecting(workload: Workload, { level }: Pick<DirectedTest, 'level'>): Workload {
  const always = [...workload.always, expectations];
  return level === 'none' ? { ...workload, always, checker: () => null } : { ...workload, always };
}

/** An operation of a directed test is alone with its program: it may take its time. */
const timings = { attemptTimeoutMs: 5_000, operationTimeoutMs: 5_000 };

/** In the simulator invariants look into nodes, which no client can. */
export function asClientsSee(model: NodeModel): NodeModel {
  const { front, ...others } = model;
  return {
    ...others,
    invariants: [],
    ...(front && { front: { ...front, model: asClientsSee(front.model) } }),
  };
}

const noClaim: Claim = { guarantees: [], because: 'only the expected outcomes of operations are checked' };

/** The run of a test. Requests are sent once, unless it is about that, so that a test does the same each time. */
export function directedRun(test: DirectedTest, options: DirectedOptions): Runner {
  const { model, profile, leader } = options;
  const isTold = leader !== undefined || profile?.leader !== undefined;
  const leadership = model.leaderless ? 'none' : isTold ? 'told' : 'untold';
  return new Runner({
    ...options,
    // Where no level is judged, nobody has to wait until replicas agree.
    model: {
      ...model,
      ...(!repeats(test) && { deduplicates: false }),
      ...(test.level === 'none' && { claim: () => noClaim }),
    },
    timings: { ...options.timings, ...timings },
    lead: (run) => new Script(test, run, leadership),
  });
}

interface DirectedOptions extends RunnerOptions {
  readonly model: RunnerOptions['model'] & Pick<System, 'leaderless'>;
}
