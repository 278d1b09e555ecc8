/** What a user probably meant by a command or a flag that does not exist. */
import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { models } from '../../nodes/index.ts';
import { shellCommand } from '../text/shellQuote.ts';

export const historyFile = /\.(edn|jsonl|csv|log)$/;

/** Each command, and the words that other tools have for it. */
const commandSynonyms: Readonly<Record<string, readonly string[]>> = {
  jepsen: ['test', 'run', 'verify', 'chaos'],
  sim: ['test', 'run', 'simulate', 'fuzz'],
  'sim --replay': ['replay'],
  check: ['verify', 'analyze', 'analyse', 'validate'],
  init: ['new', 'create', 'setup'],
  open: ['report', 'show', 'show-report', 'view', 'serve'],
  list: ['ls', 'models', 'faults', 'workloads', 'tests'],
  bench: ['benchmark', 'perf'],
  cluster: ['start', 'up'],
  'grade calibrate': ['calibrate'],
};

/** Each flag, and other words for it. */
const flagSynonyms: Readonly<Record<string, readonly string[]>> = {
  '--seeds': ['repeat', 'runs', 'iterations', 'count'],
  '--budget': ['time-limit', 'timeout'],
  '--time-limit': ['duration', 'time', 'seconds', 'timeout'],
  '--nodes': ['n', 'replicas'],
  '--guarantee': ['consistency'],
  '--language': ['lang', 'locale', 'idioma'],
  '--out': ['output'],
  '--jobs': ['workers', 'parallel'],
  '--concurrency': ['clients'],
};

/** `node` takes these as flags. */
const quorumOptions = new Map([
  ['read-quorum', 'r'],
  ['write-quorum', 'w'],
]);

/** Whole command lines. `name` may also be the path of a program. */
export function intendedCommands(name: string, args: readonly string[]): readonly string[] {
  const lineOf = ([script, ...rest]: readonly string[]): string =>
    rest.length === 0 ? `npm run ${script}` : `npm run ${script} -- ${shellCommand(rest)}`;
  const meant = Object.keys(commandSynonyms).filter((command) => commandSynonyms[command]!.includes(name));
  if (meant.length > 0) return meant.map((command) => lineOf([...command.split(' '), ...args]));
  if (!existsSync(name)) return [];
  return [lineOf([historyFile.test(name) ? 'check' : 'jepsen', name, ...args])];
}

/** The right spelling of an unknown flag, such as `--set r=1` for `--r 1`. */
export function intendedFlag(typed: string, command: Command): string | undefined {
  const [, name = '', attached] = /^-+([^=]*)(?:=(.*))?$/.exec(typed) ?? [];
  const has = (flag: string): boolean => command.options.some(({ long }) => long === flag);
  const option = has('--set') && typed !== '-n' ? modelOption(name, command.opts()) : undefined;
  const next = command.args[command.args.indexOf(typed) + 1];
  const value = attached ?? (next === undefined || next.startsWith('-') ? 'VALUE' : next);
  if (option !== undefined) return shellCommand(['--set', `${option}=${value}`]);
  if (/^quorums?$/.test(name) && has('--set')) {
    const [read = '', write = read] = value.split(',');
    return shellCommand(['--set', `r=${read}`, '--set', `w=${write}`]);
  }
  return Object.keys(flagSynonyms).find((flag) => has(flag) && flagSynonyms[flag]!.includes(name));
}

/** Without `--model`, the program may implement any of them. */
function modelOption(typed: string, { model }: { readonly model?: string }): string | undefined {
  const wanted = quorumOptions.get(typed) ?? typed.replaceAll('-', '').toLowerCase();
  return models
    .filter(({ name }) => model === undefined || name === model)
    .flatMap(({ options }) => options)
    .find(({ name }) => name.toLowerCase() === wanted)?.name;
}
