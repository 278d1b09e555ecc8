/** `sim --replay RUN --debug NODE`: plays the stored scenario once, with one node under its debugger. It stores nothing. */
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { selectsProgram } from '../campaign.ts';
import type { SimOptions } from '../simulate.ts';
import { planScenario } from '../trials/planScenario.ts';
import { Workers } from '../workers.ts';
import type { Debugged } from './debugTask.ts';
import { programPathOf } from './replacement.ts';
import { openReplay, requireSameWorkload } from './replay.ts';
import { isFolderOfRuns } from './storedFailures.ts';

export interface DebugOptions extends SimOptions {
  /** Called when the debugger takes over the standard streams, with the path of the program. */
  readonly onStart: (program: string | undefined) => void;
}

/** Undefined if it was stopped. Rejects with UsageError or ProgramError. */
export async function debugReplay(name: string, options: DebugOptions): Promise<Debugged | undefined> {
  const { replay: path, language = 'en', signal, onStart } = options;
  if (path === undefined) throw new UsageError(message('debug.needs-replay'));
  if (isFolderOfRuns(path)) throw new UsageError(message('debug.needs-one-run', { path }));
  const stored = openReplay(path, options);
  const { scenario, flags } = stored;
  if (!selectsProgram(flags)) throw new UsageError(message('debug.reference-model'));
  if (flags.isolation !== undefined) throw new UsageError(message('debug.stored-sandbox'));
  return Workers.use(flags, signal, (workers) => {
    requireSameWorkload(stored, workers);
    const { all } = planScenario(workers.campaign, scenario).description.roster;
    const node = all.find((one) => one === name);
    if (node === undefined) throw new UsageError(message('debug.no-node', { name, nodes: all.join(', ') }));
    return workers.debug({ kind: 'debug', scenario, node, language }, () => onStart(programPathOf(flags)));
  });
}
