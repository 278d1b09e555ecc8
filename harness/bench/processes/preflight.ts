/** A short run before a benchmark, so that a program that cannot be measured fails in seconds and not after minutes. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { serviceOf } from '../../client/profile.ts';
import { Disturbed } from '../../contract/disturbance.ts';
import type { Op } from '../../contract/event.ts';
import { ProgramError } from '../../contract/exit.ts';
import { joined, message, withCoded } from '../../contract/messages/index.ts';
import { execute } from '../../engine/execute.ts';
import { failureWarnings } from '../../results/failureWarnings.ts';
import { RunFolder } from '../../store/runFolder.ts';
import type { BenchSystem } from '../system.ts';
import type { Workspace } from './freshCluster.ts';

/** Ends as soon as one read and one write have succeeded. Otherwise throws ProgramError, and keeps the folder with the logs. */
export async function preflight(system: BenchSystem, { folder, signal }: Workspace): Promise<void> {
  const { subject, config, workload, profile } = system;
  const run = new RunFolder(mkdtempSync(join(folder, 'bench-preflight-')));
  const pending = new Set(['read', 'write']);
  const passed = new AbortController();
  const onRecord = ({ type, f }: Op): void => {
    if (type === 'ok') pending.delete(f);
    if (pending.size === 0) passed.abort();
  };
  const ended = AbortSignal.any([signal, passed.signal]);
  const plan = { ...system, config: { ...config, faults: [], schedule: [] } };
  const execution = await execute(plan, run, { onRecord, onView: () => undefined }, { signal: ended });
  if (execution.disturbances !== undefined) throw new Disturbed(execution.disturbances);
  if ('problem' in execution) throw new ProgramError(execution.problem);
  if (ended.aborted) return rmSync(run.paths.folder, { recursive: true, force: true });
  const service = serviceOf(profile);
  const failures = failureWarnings(execution.history, profile, (op) => workload.action(op, service));
  const heading = message('bench-cannot-be-measured', { name: subject.name });
  const explanation = joined([heading, ...failures], '\n  ');
  throw new ProgramError(withCoded({ kind: 'no-answer', explanation }));
}
