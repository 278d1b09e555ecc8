/** A worker process of a benchmark: measures each subject that it receives, in virtual time. */
import type { Measured, BenchSubject } from '../../contract/bench.ts';
import { HarnessError, stackOf } from '../../contract/exit.ts';
import { serveTasks } from '../../engine/workerPool.ts';
import type { BenchConfig } from '../config.ts';
import { withCounterexample } from '../counterexamples/find.ts';
import { setupOf, systemOf, type BenchSetup } from '../plan/setup.ts';
import { asReference } from '../system.ts';
import { measureInSim } from './measureInSim.ts';

export interface SimTask {
  /** The same in every task. */
  readonly config: BenchConfig;
  readonly subject: BenchSubject;
}

let setup: BenchSetup | undefined;

serveTasks(async ({ config, subject }: SimTask): Promise<Measured> => {
  try {
    setup ??= setupOf(config);
    const system = asReference(systemOf(setup, subject));
    await system.model.prepare?.(system.config.options);
    const measured = measureInSim(system, setup.loads, setup.effort);
    return { ...measured, verdict: await withCounterexample(system, measured.verdict) };
  } catch (error) {
    throw new HarnessError(`${subject.name} could not be simulated: ${stackOf(error)}`);
  }
});
