/** `jepsen PATH`, `sim PATH` and `bench PATH`: a bare path stands for the flag that selects such a program or test. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Command } from 'commander';
import { closest } from '../base/closest.ts';
import { orElse } from '../base/orElse.ts';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { pointToPackagedExample } from '../targets/packagedExample.ts';
import { manifestName } from '../targets/submission/manifestFile.ts';
import { flagArgs } from '../text/flags.ts';
import { shellQuote } from '../text/shellQuote.ts';
import { historyFile } from './guesses.ts';

type Selection = Pick<
  RunSettings,
  'model' | 'submission' | 'system' | 'maelstrom' | 'bin' | 'challenge' | 'args'
>;

/** The settings that the command's bare arguments stand for. Throws UsageError if they stand for nothing. */
export function argumentSettings(
  command: Command,
): Pick<Selection, 'submission' | 'system' | 'maelstrom' | 'args'> {
  const flags = command.opts<Selection>();
  const [path, ...args] = command.args;
  if (path === undefined) return {};
  rejectPastedDashes(command);
  // The target rejects arguments unless it is a Maelstrom program.
  if ((flags.maelstrom ?? flags.bin ?? flags.submission) !== undefined) return { args: command.args };
  const selected = { [kindOf(path, command)]: path };
  rejectSecondChoice(path, command, ['model', 'system']);
  return args.length === 0 ? selected : { ...selected, args };
}

/** For `bench`, where a program may stand beside reference models. Throws UsageError. */
export function comparedSettings(command: Command): Pick<Selection, 'submission' | 'system'> {
  const [path] = command.args;
  if (path === undefined) return {};
  const kind = kindOf(path, command);
  rejectSecondChoice(path, command, ['submission', 'system']);
  return { [kind]: path };
}

/** Web pages and word processors turn a flag's hyphens into other dashes. Words after `--` are the program's own. */
function rejectPastedDashes(command: Command): void {
  const { rawArgs } = command as Command & { readonly rawArgs: readonly string[] };
  const ownWords = rawArgs.includes('--') ? rawArgs.slice(0, rawArgs.indexOf('--')) : rawArgs;
  for (const word of command.args) {
    const name = /^[\p{Dash}\u00ad]+(\p{L}.*)/u.exec(word)?.[1];
    // A flag of ours may be one of the program's too.
    const isTyped = /^[\w=-]+$/.test(word);
    if (name === undefined || isTyped || !ownWords.includes(word) || existsSync(word)) continue;
    const flag = name.length === 1 ? `-${name}` : `--${name.replaceAll(/\p{Dash}/gu, '-')}`;
    throw new UsageError(message('cli.pasted-dash', { word, flag }));
  }
}

function rejectSecondChoice(path: string, command: Command, names: readonly (keyof Selection)[]): void {
  const other = flagArgs(command.opts<Selection>(), names).join(' ');
  if (other !== '') throw new UsageError(message('cli.two-targets', { path, other }));
}

function kindOf(path: string, command: Command): 'submission' | 'system' | 'maelstrom' {
  pointToPackagedExample(path);
  const found = orElse(() => statSync(path), undefined);
  if (found === undefined) throw strayWord(path, command);
  if (isSimulatedRun(path))
    throw new UsageError(
      message('cli.stored-run', { path, command: `npm run sim -- --replay ${shellQuote(path)}` }),
    );
  if (found.isDirectory() || basename(path).toLowerCase() === manifestName) return 'submission';
  if (command.opts<Selection>().challenge !== undefined) return 'maelstrom';
  // Loading a test runs its file, which must not happen to a server's.
  if (
    /\.[cm]?[jt]s$/.test(path) &&
    /\bexport\b[^;]*\bdefault\b|\bmodule\.exports\b/.test(readFileSync(path, 'utf8'))
  )
    return 'system';
  if (historyFile.test(path))
    throw new UsageError(
      message('cli.history-as-target', { path, command: `npm run check -- ${shellQuote(path)}` }),
    );
  const takesMaelstrom = command.options.some(({ long }) => long === '--maelstrom');
  throw new UsageError(message(takesMaelstrom ? 'cli.not-a-target' : 'cli.needs-manifest', { path }));
}

function isSimulatedRun(path: string): boolean {
  return (
    ['scenario.json', 'history.jsonl'].every((file) => existsSync(join(path, file))) &&
    !existsSync(join(path, manifestName))
  );
}

/** A bare word is a misspelled path or subcommand, or a value whose flag is missing. */
function strayWord(word: string, { commands }: Command): UsageError {
  const names = commands.map((command) => command.name());
  return new UsageError(message('cli.stray-word', { word, nearest: closest(word, names) }));
}
