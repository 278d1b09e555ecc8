/**
 * One trial: the `jepsen` command as a process of its own. Whatever the program does to it, the grading goes on, and the line that
 * repeats it is one that anybody can type.
 */
import { spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { MachineWatch } from '../../runtime/process/machineWatch.ts';
import type { Op } from '../../contract/event.ts';
import { exitCodes } from '../../contract/exit.ts';
import type { Trial } from '../../contract/grading.ts';
import type { Results } from '../../contract/results.ts';
import { outcomeOf, sawWritten } from '../../grading/outcome.ts';
import type { PlannedTrial } from '../../grading/plannedTrial.ts';
import { History } from '../../history/columns/history.ts';
import { readHistory } from '../../history/readHistory.ts';
import { runPaths } from '../../run/runFolder.ts';
import { explainRun } from '../../../reports/story/explanation.ts';
import { languages } from '../../../reports/story/languages.ts';
import { keptBuild } from '../../targets/submission/build.ts';
import { ownCommand } from '../ownCommand.ts';

export interface TrialSetting {
  /** `--submission` and what follows it, whatever the trial. */
  readonly program: readonly string[];
  /** The folder of the grading, and that of the runs of this submission. */
  readonly out: string;
  readonly runs: string;
  readonly signal: AbortSignal;
  /** Where what is built of the program is kept from run to run. */
  readonly built?: string;
  readonly hangsAfterMs?: number;
}

/** Builds take up to ten minutes, and all else has deadlines of its own. */
const usuallyHangsAfterMs = 15 * 60_000;
/** A run that was told to stop heals and judges first. */
const secondSignalMs = 5_000;
/** Who only waits for a process comes round at once, unless the machine has no time for anybody. */
const loopDelayMaxMs = 250;
const stealMax = 0.3;

/** Undefined when it was interrupted. */
export async function runTrial(trial: PlannedTrial, setting: TrialSetting): Promise<Trial | undefined> {
  const words = ['jepsen', ...setting.program, ...trial.flags, '--out', setting.runs, '--json'];
  const watch = new MachineWatch();
  const startedMs = performance.now();
  watch.begin();
  const { code, stdout, stderr, isHung } = await runToEnd(ownCommand(...words), setting);
  const machine = watch.end();
  if (setting.signal.aborted || (code === exitCodes.interrupted && !isHung)) return undefined;
  const seconds = Math.round((performance.now() - startedMs) / 100) / 10;
  // What a run tells that was cut off is not what it would have told.
  const answer = isHung ? undefined : resultsIn(stdout);
  const head = { name: trial.name, seconds };
  if (answer === undefined)
    return { ...head, ...unanswered(code, stderr, isHung), repeat: elsewhere(repeatLine(words), setting) };
  const { folder, ...results } = answer;
  const history = historyIn(folder);
  // Who reads it has no use for the folders of who grades.
  const inside = (text: string): string => text.replaceAll(`${folder}/`, '');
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
    ...(why !== undefined && { why: typeof why === 'string' ? inside(why) : why }),
    ...(outcome === 'violated' && explained(history, results)),
    ...(results.problem && {
      problem: { ...results.problem, explanation: inside(results.problem.explanation) },
    }),
    repeat: elsewhere(results.repro, setting),
    ...(outcome !== 'held' && { evidence: relative(setting.out, folder) }),
  };
}

interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** It was stopped, since it had no end. */
  readonly isHung: boolean;
}

function runToEnd(
  [program, ...args]: readonly [string, ...string[]],
  { signal, built, hangsAfterMs = usuallyHangsAfterMs }: TrialSetting,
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
    let isHung = false;
    const deadline = setTimeout(() => {
      isHung = true;
      stop();
    }, hangsAfterMs);
    signal.addEventListener('abort', stop);
    child.on('error', reject);
    child.on('close', (code) => {
      clearTimeout(deadline);
      clearTimeout(force);
      signal.removeEventListener('abort', stop);
      resolve({ code: code ?? exitCodes.harness, ...texts, isHung });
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

/** What happened and what to try, in every language: who reads it may be somebody else than who grades. */
function explained(history: readonly Op[], results: Results): Partial<Pick<Trial, 'why' | 'advice'>> {
  const told = Object.entries(languages).flatMap(([language, sentences]) => {
    const explanation = explainRun(sentences, history, results);
    return explanation === undefined ? [] : [[language, explanation] as const];
  });
  if (told.length === 0) return {};
  return {
    why: Object.fromEntries(told.map(([language, { what }]) => [language, what])),
    advice: Object.fromEntries(told.map(([language, { rows }]) => [language, rows])),
  };
}

/** No results at all: the command could not run, which is not the fault of who wrote the program. */
function unanswered(code: number, stderr: string, isHung: boolean): Pick<Trial, 'outcome' | 'why'> {
  if (isHung) return { outcome: 'disturbed', why: 'the run had no end, and was stopped' };
  const why = /^error: (.*)/ms.exec(stderr)?.[1]?.trim() ?? `the run ended with ${code}, and told nothing`;
  return { outcome: code === exitCodes.usage ? 'undecided' : 'disturbed', why };
}

/**
 * The line as its author can type it: the submission lies in another place, which has the same name as a rule, and needs no
 * sandbox there.
 */
function elsewhere(line: string, { program: [, folder = ''] }: TrialSetting): string {
  return line.replace(folder, basename(folder)).replace(/ --(network netns|sandbox)\b/g, '');
}

/** As `results.repro` has it, for a run that has none. */
function repeatLine([command = '', ...flags]: readonly string[]): string {
  const own = flags.slice(0, flags.indexOf('--out'));
  return [
    'npm run',
    command,
    '--',
    ...own.map((word) => (/^[\w.,:=/+-]+$/.test(word) ? word : JSON.stringify(word))),
  ].join(' ');
}

/** Where the runs of a submission are kept. */
export function runsOf(out: string, name: string): string {
  return join(out, 'submissions', name, 'runs');
}
