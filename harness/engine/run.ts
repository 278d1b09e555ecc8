/** One run in this process, from settings to verdict: plan, execute, check, write the run folder. */
import { rmSync } from 'node:fs';
import { situationAt } from '../../reports/story/circumstances.ts';
import { languages } from '../../reports/story/languages.ts';
import { expectations } from '../checkers/expectations.ts';
import { HarnessError, Interrupted } from '../contract/exit.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Results } from '../contract/results.ts';
import type { RunProgress, RunResult, WorkerSettings } from '../contract/runOptions.ts';
import { whyNoNamespaces } from '../runtime/netns/machine.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { createRunFolder, type RunFolder } from '../store/runFolder.ts';
import type { StartContext } from '../targets/systemUnderTest.ts';
import { untestedFaults } from '../results/untested.ts';
import { execute, type RunObserver } from './execute.ts';
import { untriedFaults } from './faultChoice.ts';
import { MessageCapture, messageLogBytes } from './messageCapture.ts';
import { LinksBypassed } from './movedRun.ts';
import type { Plan } from './plan.ts';
import { explainStored } from './explainStored.ts';
import { planTest } from './planTest.ts';
import { resultsOf, writeResults } from './results.ts';
import { simCommandAfter } from './simCommand.ts';
import { spellFor } from './spelling.ts';

export interface RunContext extends Omit<StartContext, 'folder' | 'capture'> {
  readonly onProgress: (progress: RunProgress) => void;
  /** How the user started Ordeal, which determines the form of the command to reproduce the run. */
  readonly launcher: string;
  /** Set if the user named no network, so that the run may end with LinksBypassed, to be started again in namespaces. */
  readonly mayMove?: boolean;
  /** Set if it replaces a run on another network, or a disturbed one. */
  readonly whyRestarted?: Phrase | undefined;
}

/** With `network: 'netns'`, this process must already be inside its namespaces. */
export async function run(settings: WorkerSettings, context: RunContext): Promise<RunResult> {
  const { onProgress, signal, whyRestarted } = context;
  const logBytes = messageLogBytes();
  const plan = await unlessAborted(planTest(settings), signal);
  const { config } = plan;
  const folder = createRunFolder(config, {
    ...(settings.out && { out: settings.out }),
    startedAt: new Date(),
  });
  folder.writeConfig(config);
  onProgress({ kind: 'planned', config, folder: folder.paths.folder, ...(whyRestarted && { whyRestarted }) });
  const capture = MessageCapture.open(folder, logBytes);
  try {
    return await runIn(folder, plan, context, capture, settings);
  } finally {
    capture?.close();
  }
}

async function runIn(
  folder: RunFolder,
  plan: Plan,
  { onProgress, launcher, signal, runOnHost, mayMove = false, whyRestarted }: RunContext,
  capture: MessageCapture | undefined,
  settings: WorkerSettings,
): Promise<RunResult> {
  const { language = 'en' } = settings;
  let isMoving = false;
  const observer: RunObserver = {
    onRecord: (op) => {
      if (op.process === 'nemesis') onProgress({ kind: 'fault', op });
    },
    onView: (view) => onProgress({ kind: 'status', view }),
    endsAtBypass: () => (isMoving = mayMove && whyNoNamespaces() === null),
  };
  const start = { signal, runOnHost, capture: capture?.links, defersRemoval: true } as const;
  const ended = await execute(plan, folder, observer, start, capture?.clients);
  const execution = 'problem' in ended ? undefined : ended;

  if (execution && !isMoving) onProgress({ kind: 'checking' });
  const { outcome, checked } = judged(plan, withWarning(ended, whyRestarted));
  // A violation stands on any network, but what a directed test expects depends on its cuts.
  const stands = checked.valid === false && checked.checkers[expectations.name]?.valid !== false;
  if (isMoving && !stands && !signal.aborted) {
    await execution?.system.removeData?.();
    rmSync(folder.paths.folder, { recursive: true, force: true });
    throw new LinksBypassed();
  }
  const { valid, gaps } = checked;
  const finished = { ...plan, settings, valid, gaps, configFile: folder.paths.config };
  const simCommand = settings.suggestsSim && (await simCommandAfter(finished, { signal, killAfterMs: 0 }));
  const results = {
    ...withUntried(checked, plan),
    repro: spellFor(launcher, checked.repro),
    ...(simCommand !== undefined && { simCommand: spellFor(launcher, simCommand) }),
  };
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
  const { internalFailure } = results;
  const situation = internalFailure && situationAt(outcome.history, internalFailure.timeNs, language);
  const interrupted = execution?.interrupted === true;
  onProgress({ kind: 'checked', result, explanation, interrupted, ...(situation && { situation }) });
  if (execution?.writeError)
    throw new HarnessError(message('history-unwritable', { error: execution.writeError.message }));
  if (execution && written.status === 'rejected') throw written.reason;
  return result;
}

/** Later samples of a node's state can explain what seemed to be a violation. A run that skipped faults for it must not pass. */
function judged<Outcome extends Recorded>(
  plan: Plan,
  outcome: Outcome,
): { outcome: Outcome; checked: Results } {
  const checked = resultsOf(plan, outcome);
  const hasSkipped = checked.coded?.some(({ code }) => code === 'faults-ended-at-violation') === true;
  if (checked.valid !== true || !hasSkipped) return { outcome, checked };
  const unfinished = { ...outcome, abandoned: message('violation-withdrawn') };
  return { outcome: unfinished, checked: resultsOf(plan, unfinished) };
}

function withWarning<Outcome extends Recorded>(outcome: Outcome, warning: Phrase | undefined): Outcome {
  return warning === undefined ? outcome : { ...outcome, warnings: [warning, ...(outcome.warnings ?? [])] };
}

function withUntried(results: Results, { target, config, testFunction }: Plan): Results {
  // A function takes no --faults.
  if (testFunction !== undefined) return results;
  if (results.valid !== true || config.system === undefined) return results;
  const tried = config.faults.filter((fault) => (results.faults[fault]?.injected ?? 0) > 0);
  const untried = untriedFaults(target, config, processRuntime, tried);
  const untested = [...(results.untested ?? []), ...untestedFaults(untried)];
  return { ...results, untriedFaults: untried, untested };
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
