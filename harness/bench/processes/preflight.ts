/** Whether a program of others answers as was said of it: nobody should wait for minutes to hear that it cannot be measured. */
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Workspace } from './freshCluster.ts';
import type { System } from '../system.ts';
import { serviceOf } from '../../client/profile.ts';
import type { Op } from '../../contract/event.ts';
import { ProgramError } from '../../contract/exit.ts';
import { failureWarnings } from '../../run/failureWarnings.ts';
import { RunFolder } from '../../run/runFolder.ts';
import { execute } from '../../engine/execute.ts';

/** What has to succeed once. */
const measured = ['read', 'write'];

/** Throws ProgramError where it does not; then its folder stays, with what it printed. */
export async function preflight(system: System, { folder, signal }: Workspace): Promise<void> {
  const run = new RunFolder(mkdtempSync(join(folder, 'bench-look-')));
  const config = { ...system.config, faults: [], schedule: [] };
  const succeeded = new Set<string>();
  const enough = new AbortController();
  const conducted = await execute(
    { ...system, config },
    run,
    {
      onRecord: ({ type, f }) => {
        if (type === 'ok') succeeded.add(f);
        if (measured.every((kind) => succeeded.has(kind))) enough.abort();
      },
      onView: () => undefined,
    },
    { signal: AbortSignal.any([signal, enough.signal]) },
  );
  if ('problem' in conducted) throw new ProgramError(conducted.problem);
  if (!signal.aborted && !enough.signal.aborted) throw refusing(system, conducted.history);
  rmSync(run.paths.folder, { recursive: true, force: true });
}

function refusing({ subject, workload, profile }: System, history: readonly Op[]): ProgramError {
  const service = serviceOf(profile);
  const failures = failureWarnings(history, profile, (invocation) => workload.action(invocation, service));
  const explanation = [`${subject.name} cannot be measured`, ...failures.map((line) => `  ${line}`)];
  return new ProgramError({ kind: 'no-answer', explanation: explanation.join('\n') });
}
