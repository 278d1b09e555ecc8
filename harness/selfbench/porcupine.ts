/**
 * Times `check` against Porcupine on the same Jepsen histories of a CAS register, or etcd reports, as whole processes that alternate. The user supplies
 * the peer: an executable that takes log paths as arguments and prints one line for each, `true` or `false`.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { HarnessError, UsageError } from '../contract/exit.ts';
import { clientFilesIn } from '../history/formats/etcdReport.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { isExecutable } from '../runtime/netns/systemPath.ts';
import { median } from '../base/median.ts';
import { timedProcess, type Times } from './timedProcess.ts';

/** One process that checked all logs. */
export interface TimedCheck extends Times {
  /** `true`, `false` or `unknown` for each log. */
  readonly verdicts: readonly string[];
}

export interface PorcupineRound {
  readonly ordeal: TimedCheck;
  readonly porcupine: TimedCheck;
}

export interface PorcupineSettings {
  /** The command that starts `check`. */
  readonly check: readonly string[];
  readonly peer: string;
  /** Files, etcd reports, or other folders, whose *.log and *.edn files are used. */
  readonly logs: readonly string[];
  readonly rounds: number;
  /** Whether `check` explains the violations. Otherwise it runs with `--brief`. */
  readonly explain?: boolean;
  readonly signal: AbortSignal;
  readonly onRound: (round: PorcupineRound) => void;
}

/** The output of `--json`; see benchPorcupine.schema.json. */
export interface PorcupineSummary {
  readonly logs: number;
  /** Empty logs, which neither program was given. */
  readonly skipped: readonly string[];
  readonly rounds: number;
  readonly ordeal: Times;
  readonly porcupine: Times;
  /** The medians of `check` divided by those of the peer. */
  readonly ratio: { readonly wall: number; readonly cpu: number };
  readonly agree: boolean;
  /** Logs on which the verdicts differ. */
  readonly disputed: readonly { readonly log: string; readonly ordeal: string; readonly porcupine: string }[];
}

/** Throws UsageError if the peer or the logs are unusable, and HarnessError if a program fails. */
export async function benchPorcupine(settings: PorcupineSettings): Promise<PorcupineSummary> {
  const { check, signal, onRound } = settings;
  const peer = executableAt(settings.peer);
  const files = logFiles(settings.logs);
  // `check` rejects an empty file, and Porcupine's test data has one (etcd_095.log).
  const empty = files.filter((file) => !isReport(file) && readFileSync(file, 'latin1').trim() === '');
  const logs = files.filter((file) => !empty.includes(file));
  if (logs.length === 0) throw new UsageError('all logs are empty');
  const run = async (name: string, command: readonly string[], parse: Parser): Promise<TimedCheck> => {
    const { code, stdout, stderr, wallMs, cpuMs } = await timedProcess([...command, ...logs], signal);
    // `check` exits with 1 for a violation and with 2 for an unknown verdict.
    if (code > 2 || stdout === '')
      throw new HarnessError(`${name} failed with exit code ${code}: ${stderr.trim() || 'no output'}`);
    const verdicts = parse(stdout);
    if (verdicts.length !== logs.length)
      throw new HarnessError(`expected ${logs.length} verdicts from ${name}, but got ${verdicts.length}`);
    return { wallMs, cpuMs, verdicts };
  };
  const rounds: PorcupineRound[] = [];
  while (rounds.length < settings.rounds) {
    const command = logs.some(isReport) ? check : [...check, '--spec', 'cas-register'];
    const ordeal = await (settings.explain
      ? run('check', command, parseExplained)
      : run('check', [...command, '--brief'], parseCheck));
    const round = { ordeal, porcupine: await run('the peer', [peer], parsePeer) };
    onRound(round);
    rounds.push(round);
  }
  return summaryOf(logs, rounds, empty);
}

const peerContract =
  'The checker to compare with (PEER) must be an executable that takes log paths as arguments and prints one line for each: true if it is linearizable, false if not';

function executableAt(path: string): string {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`${path} does not exist. ${peerContract}`);
  if (stat.isDirectory())
    throw new UsageError(
      `${path} is a folder, and Ordeal does not build Porcupine from a checkout. ${peerContract}. Build such an executable, then run:\n` +
        `  npm run bench:porcupine -- PEER ${shellQuote(join(path, 'test_data', 'jepsen'))}`,
    );
  if (!isExecutable(path)) throw new UsageError(`${path} is not executable. ${peerContract}`);
  return resolve(path);
}

const isReport = (path: string): boolean => statSync(path).isDirectory() && clientFilesIn(path).length > 0;

function logFiles(paths: readonly string[]): readonly string[] {
  if (paths.length === 0)
    throw new UsageError(
      "no logs given. After the executable, pass log files or a folder, such as Porcupine's test_data/jepsen",
    );
  return paths.flatMap((path) => {
    const stat = statSync(path, { throwIfNoEntry: false });
    if (stat === undefined) throw new UsageError(`${path} does not exist`);
    if (!stat.isDirectory() || isReport(path)) return [resolve(path)];
    const names = readdirSync(path).filter((name) => /\.(?:log|edn)$/.test(name));
    if (names.length === 0)
      throw new UsageError(`${path} contains no *.log files, no *.edn files and no etcd report`);
    return names.sort().map((name) => resolve(path, name));
  });
}

type Parser = (stdout: string) => readonly string[];

function parseCheck(stdout: string): readonly string[] {
  const lines = stdout.trim().split('\n');
  return lines.map((line) =>
    line.endsWith(': valid') ? 'true' : line.endsWith(': violated') ? 'false' : 'unknown',
  );
}

/** The text about each file starts with a mark, and its other lines are indented. */
function parseExplained(stdout: string): readonly string[] {
  const headlines = stripVTControlCharacters(stdout).match(/^\S/gmu) ?? [];
  return headlines.map((mark) => (mark === '✓' ? 'true' : mark === '✗' ? 'false' : 'unknown'));
}

function parsePeer(stdout: string): readonly string[] {
  const lines = stdout.trim().split(/\r?\n/);
  const other = lines.find((line) => line !== 'true' && line !== 'false');
  if (other !== undefined) throw new HarnessError(`the peer printed '${other}'. ${peerContract}`);
  return lines;
}

export function summaryOf(
  logs: readonly string[],
  rounds: readonly PorcupineRound[],
  skipped: readonly string[] = [],
): PorcupineSummary {
  const mediansOf = (program: keyof PorcupineRound): Times => ({
    wallMs: median(rounds.map((round) => round[program].wallMs)),
    cpuMs: median(rounds.map((round) => round[program].cpuMs)),
  });
  const [ordeal, porcupine] = [mediansOf('ordeal'), mediansOf('porcupine')];
  const disputed = logs.flatMap((log, at) => {
    const verdicts = rounds.map((round) => ({
      log: basename(log),
      ordeal: round.ordeal.verdicts[at] ?? '',
      porcupine: round.porcupine.verdicts[at] ?? '',
    }));
    return verdicts.find((one) => one.ordeal !== one.porcupine) ?? [];
  });
  return {
    logs: logs.length,
    skipped: skipped.map((log) => basename(log)),
    rounds: rounds.length,
    ordeal,
    porcupine,
    ratio: { wall: ordeal.wallMs / porcupine.wallMs, cpu: ordeal.cpuMs / porcupine.cpuMs },
    agree: disputed.length === 0,
    disputed,
  };
}
