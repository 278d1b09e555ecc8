/** A worker process of a benchmark: measures each subject that it receives, in virtual time. */
import type { Measured, BenchSubject } from '../../contract/bench.ts';
import { HarnessError, ProgramError, stackOf, UsageError } from '../../contract/exit.ts';
import { serveTasks } from '../../engine/workerPool.ts';
import type { BenchConfig } from '../config.ts';
import { withCounterexample } from '../counterexamples/find.ts';
import { setupOf, systemOf, type BenchSetup } from '../plan/setup.ts';
import { loadTarget } from '../plan/targets.ts';
import { asReference } from '../system.ts';
import { mediansOnLinks, referenceFor } from './comparisons.ts';
import { measureInSim } from './measureInSim.ts';
import { virtualProgram, virtualReference, type BuiltProgram, type VirtualSystem } from './virtualSystem.ts';
import { realLatencyRate } from '../plan/effort.ts';

export interface SimTask {
  /** The same in every task, like `program`. */
  readonly config: BenchConfig;
  readonly program: BuiltProgram | undefined;
  readonly subject: BenchSubject;
}

/** The model beside a user's program failed, which says nothing about the program. */
class ReferenceFailure extends HarnessError {}

let shared: BenchSetup | undefined;

serveTasks(async (task: SimTask): Promise<Measured> => {
  try {
    shared ??= setupOf(task.config, await loadTarget(task.config));
    return await measureSubject(shared, await prepared(shared, task));
  } catch (error) {
    if (error instanceof UsageError || error instanceof ProgramError || error instanceof ReferenceFailure)
      throw error;
    throw new HarnessError(`${task.subject.name} could not be simulated: ${stackOf(error)}`);
  }
});

async function prepared(setup: BenchSetup, { subject, program }: SimTask): Promise<VirtualSystem> {
  const system = systemOf(setup, subject);
  if (program !== undefined && system.target.isSimulatable !== true) return virtualProgram(system, program);
  return virtualReference(asReference(system));
}

async function measureSubject(setup: BenchSetup, system: VirtualSystem): Promise<Measured> {
  const measured = await measureInSim(system, setup.loads, setup.effort);
  const verdict = await withCounterexample(system, measured.verdict);
  if (measured.loads.length === 0) return { ...measured, verdict };
  const reference = await referenceFor(setup, system).catch((error: unknown) => {
    throw new ReferenceFailure(`Ordeal's reference model could not be simulated: ${stackOf(error)}`);
  });
  const isRealBusier = realLatencyRate(setup.effort) > setup.effort.latencyRate;
  const needsLinks = (measured.hasFittedEnds === true || isRealBusier) && setup.config.sim !== true;
  const onLinks = needsLinks ? await mediansOnLinks(setup, system) : undefined;
  return { ...measured, verdict, ...(reference && { reference }), ...(onLinks && { onLinks }) };
}
