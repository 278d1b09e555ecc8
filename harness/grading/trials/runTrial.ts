/** Runs one trial in a separate process, so that grading continues whatever the program does. */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { basename, relative } from 'node:path';
import { MachineWatch } from '../../runtime/process/machineWatch.ts';
import type { Op } from '../../contract/event.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Trial } from '../../contract/grading.ts';
import type { Results } from '../../contract/results.ts';
import { outcomeOf, sawWritten } from './outcome.ts';
import type { PlannedTrial } from './plan.ts';
import { History } from '../../history/columns/history.ts';
import { readHistory } from '../../history/readHistory.ts';
import { runPaths } from '../../run/runFolder.ts';
import { explainRun } from '../../../reports/story/explanation.ts';
import { languages } from '../../../reports/story/languages.ts';
import { keptBuild } from '../../targets/submission/build.ts';
import { ownCommand } from '../../cli/ownCommand.ts';
import { shellCommand, shellQuote } from '../../contract/shellQuote.ts';
import { combineOptions, flagsOf, type TrialOptions } from './trialOptions.ts';

export interface TrialContext {
  /** The options that select the program and its sandbox. */
  readonly program: TrialOptions;
  /** The output folder of the grading. */
  readonly out: string;
  /** The parent of this program's run folders. */
  readonly runs: string;
  readonly signal?: AbortSignal | undefined;
  /** The first trial leaves its build here, and later ones reuse it. */
  readonly buildCache?: string;
  readonly timeoutMs?: number;
}

/** A build may take ten minutes; every other phase has a shorter timeout of its own. */
const defaultTimeoutMs = 15 * 60_000;
/** A run that was translations to stop heals and judges first. */
const secondSignalMs = 5_000;
/** The grader only waits for a child process, so its event loop lags only if the machine is overloaded. */
const loopDelayMaxMs = 250;
const stealMax = 0.3;

/** Returns undefined if interrupted. */
export async function runTrial(trial: PlannedTrial, context: TrialContext): Promise<Trial | undefined> {
  const flags = flagsOf(combineOptions(context.program, trial.options));
  const words = ['jepsen', ...flags, '--out', context.runs, '--json'];
  const watch = new MachineWatch();
  const startedMs = performance.now();
  watch.begin();
  const { code, stdout, stderr, timedOut } = await runToEnd(ownCommand(...words), context);
  const machine = watch.end();
  if (context.signal?.aborted === true || (code === exitCodes.interrupted && !timedOut)) return undefined;
  const seconds = secondsSince(startedMs);
  // The results of a run that was cut short are not reliable.
  const result = timedOut ? undefined : resultsIn(stdout);
  const head = { name: trial.name, seconds };
  if (result === undefined)
    return {
      ...head,
      ...failedRun(code, stderr, timedOut),
      repeat: studentCommand(`npm run jepsen -- ${shellCommand(flags)}`, context.program),
    };
  const { folder, ...results } = result;
  const history = historyIn(folder);
  // The grader's paths mean nothing to a student.
  const relativePaths = (text: string): string => text.replaceAll(`${folder}/`, '');
  const isDisturbed = machine.loopDelayMs > loopDelayMaxMs || machine.stealShare > stealMax;
  const { outcome, why, isLate } = outcomeOf(trial, results, {
    sawWritten: sawWritten(History.of(history)),
    isDisturbed,
  });
  if (outcome === 'held') rmSync(folder, { recursive: true, force: true });
  return {
    ...head,
    outcome,
    ...(isLate && { isLate }),
    ...(why !== undefined && { why: typeof why === 'string' ? relativePaths(why) : why }),
    ...(outcome === 'violated' && explanations(history, results)),
    ...(results.problem && {
      problem: { ...results.problem, explanation: relativePaths(results.problem.explanation) },
    }),
    repeat: studentCommand(results.repro, context.program),
    ...(outcome !== 'held' && { evidence: relative(context.out, folder) }),
  };
}

interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** It was stopped, since it had no end. */
  readonly timedOut: boolean;
}

function runToEnd(
  [program, ...args]: readonly [string, ...string[]],
  { signal, buildCache: built, timeoutMs = defaultTimeoutMs }: TrialContext,
): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const env = { ...process.env, ...(built !== undefined && { [keptBuild]: built }) };
    const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
    const texts = { stdout: '', stderr: '' };
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => (texts[name] += text));
    let force: NodeJS.Timeout | undefined;
    const stop = (): void => {
      child.kill('SIGTERM');
      force ??= setTimeout(() => child.kill('SIGTERM'), secondSignalMs);
    };
    let timedOut = false;
    const deadline = setTimeout(() => {
      timedOut = true;
      stop();
    }, timeoutMs);
    signal?.addEventListener('abort', stop);
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(deadline);
      clearTimeout(force);
      signal?.removeEventListener('abort', stop);
      resolve({ code: code ?? exitCodes.harness, ...texts, timedOut });
    });
  });
}

function resultsIn(stdout: string): (Results & { readonly folder: string }) | undefined {
  try {
    return JSON.parse(stdout) as Results & { readonly folder: string };
  } catch {
    return undefined;
  }
}

function historyIn(folder: string): readonly Op[] {
  try {
    const { history } = readHistory(runPaths(folder).history);
    return Array.from({ length: history.length }, (_, index) => history.op(index));
  } catch {
    // Nothing was recorded.
    return [];
  }
}

/** In every language, so that the reports can later be written in another one. */
function explanations(history: readonly Op[], results: Results): Partial<Pick<Trial, 'why' | 'advice'>> {
  const translations = Object.entries(languages).flatMap(([language, sentences]) => {
    const explanation = explainRun(sentences, history, results);
    return explanation === undefined ? [] : [[language, explanation] as const];
  });
  if (translations.length === 0) return {};
  return {
    why: Object.fromEntries(translations.map(([language, { what }]) => [language, what])),
    advice: Object.fromEntries(translations.map(([language, { rows }]) => [language, rows])),
  };
}

/** A run without results failed in the harness, which is not the student's fault. */
function failedRun(code: number, stderr: string, timedOut: boolean): Pick<Trial, 'outcome' | 'why'> {
  if (timedOut) return { outcome: 'disturbed', why: 'the run timed out' };
  const why =
    /^error: (.*)/ms.exec(stderr)?.[1]?.trim() ?? `the run exited with code ${code} and produced no results`;
  return { outcome: code === exitCodes.usage ? 'undecided' : 'disturbed', why };
}

/** Students have the submission in a folder of the same name, and need no sandbox for their own code. */
function studentCommand(command: string, { submission }: TrialOptions): string {
  const local =
    submission === undefined
      ? command
      : command.replace(shellQuote(submission), () => shellQuote(basename(submission)));
  return local.replace(/ --(network netns|sandbox)\b/g, '');
}

/** To tenths. */
export function secondsSince(startedMs: number): number {
  return Math.round((performance.now() - startedMs) / 100) / 10;
}
