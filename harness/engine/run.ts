/** One run in this process, from settings to verdict: plan, execute, check, write the run folder. */
import { languages } from '../../reports/story/languages.ts';
import { HarnessError, Interrupted, ProgramError } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import { message } from '../contract/messages/index.ts';
import type { Results } from '../contract/results.ts';
import type { RunProgress, RunResult, RunSettings } from '../contract/runOptions.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { createRunFolder, type RunFolder } from '../store/runFolder.ts';
import type { StartContext } from '../targets/systemUnderTest.ts';
import { execute, type RunFailure, type RunObserver } from './execute.ts';
import { untriedFaults } from './faultChoice.ts';
import { MessageCapture, messageLogBytes } from './messageCapture.ts';
import type { Plan } from './plan.ts';
import { explainStored } from './explainStored.ts';
import { planTest } from './planTest.ts';
import { resultsOf, writeResults } from './results.ts';
import { spellFor } from './spelling.ts';

export interface RunContext extends Omit<StartContext, 'folder' | 'capture'> {
  readonly onProgress: (progress: RunProgress) => void;
  /** How the user started Ordeal, which determines the form of the command to reproduce the run. */
  readonly launcher: string;
}

/** With `network: 'netns'`, this process must already be inside its namespaces. */
export async function run(settings: RunSettings, context: RunContext): Promise<RunResult> {
  const { onProgress, signal } = context;
  const logBytes = messageLogBytes();
  const plan = await unlessAborted(planTest(settings), signal);
  const { config } = plan;
  const folder = createRunFolder(config, {
    ...(settings.out && { out: settings.out }),
    startedAt: new Date(),
  });
  folder.writeConfig(config);
  onProgress({ kind: 'planned', config, folder: folder.paths.folder });
  const capture = MessageCapture.open(folder, logBytes);
  try {
    return await runIn(folder, plan, context, capture, settings.language);
  } finally {
    capture?.close();
  }
}

async function runIn(
  folder: RunFolder,
  plan: Plan,
  { onProgress, launcher, signal, runOnHost }: RunContext,
  capture: MessageCapture | undefined,
  language: Language = 'en',
): Promise<RunResult> {
  const observer: RunObserver = {
    onRecord: (op) => {
      if (op.process === 'nemesis') onProgress({ kind: 'fault', op });
    },
    onView: (view) => onProgress({ kind: 'status', view }),
  };
  const start = { signal, runOnHost, capture: capture?.links, defersRemoval: true } as const;
  const outcome = await execute(plan, folder, observer, start, capture?.clients).catch(startFailure);
  const execution = 'problem' in outcome ? undefined : outcome;

  if (execution) onProgress({ kind: 'checking' });
  const checked = resultsOf(plan, outcome);
  const results = { ...withUntried(checked, plan), repro: spellFor(launcher, checked.repro) };
  const result = { ...results, folder: folder.paths.folder };
  // The data may explain a violation or a failed recovery. On a full disk, the results need the space.
  if (results.valid === true || execution?.writeError || (execution?.interrupted && results.valid !== false))
    await execution?.system.removeData?.();
  // The verdict does not depend on the log, so a log that cannot be written is left out.
  await capture?.writeLog(plan, outcome.history, results).catch(() => undefined);
  // The verdict is reported even if it cannot be stored.
  const [written] = await Promise.allSettled([
    writeResults(plan, folder, outcome, results, { language, states: outcome.sampled?.states }),
  ]);
  const explanation = explainStored(languages[language], result.folder, outcome.history, results);
  onProgress({ kind: 'checked', result, explanation, interrupted: execution?.interrupted === true });
  if (execution?.writeError)
    throw new HarnessError(message('history-unwritable', { error: execution.writeError.message }));
  if (execution && written.status === 'rejected') throw written.reason;
  return result;
}

function withUntried(results: Results, { target, config }: Plan): Results {
  if (results.valid !== true || config.system === undefined) return results;
  const tried = config.faults.filter((fault) => (results.faults[fault]?.injected ?? 0) > 0);
  return { ...results, untriedFaults: untriedFaults(target, config, processRuntime, tried) };
}

/** Planning loads the user's file, which may wait for a long time. */
function unlessAborted<T>(planning: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(new Interrupted(message('aborted-early')));
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    void planning.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}

function startFailure(error: unknown): RunFailure {
  if (error instanceof ProgramError) return { history: [], failure: null, problem: error.problem };
  throw error;
}
