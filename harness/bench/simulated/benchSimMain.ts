/**
 * Entry point of a simulator job: measures each subject that its parent sends, in virtual time. Only the IPC channel keeps the
 * process alive, so it ends when the parent does.
 */
import type { Measured, Subject } from '../../contract/bench.ts';
import type { BenchConfig } from '../config.ts';
import { planBench, systemOf, type BenchPlan } from '../plan/plan.ts';
import { measureInSim } from './measureInSim.ts';

export interface JobRequest {
  /** The same in every request. */
  readonly config: BenchConfig;
  readonly subject: Subject;
}

/** `defect` is the stack trace of a bug in Ordeal. */
export type JobResponse = { readonly measured: Measured } | { readonly defect: string };

let plan: BenchPlan | undefined;

async function handle({ config, subject }: JobRequest): Promise<JobResponse> {
  try {
    plan ??= planBench(config);
    const system = systemOf(plan, subject);
    await system.model.prepare?.(system.config.options);
    return { measured: measureInSim(system, plan.loads) };
  } catch (error) {
    return { defect: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

process.on('message', (request: JobRequest) => {
  // Sending fails only if the parent is gone.
  void handle(request).then((response) => process.send?.(response, () => undefined));
});
// Ctrl-C reaches the whole process group, but the parent decides when a job ends.
process.on('SIGINT', () => undefined);
