/** A program that is given beside `--replay` takes the place of the stored one. */
import { existsSync } from 'node:fs';
import { basename, dirname, isAbsolute, resolve } from 'node:path';
import { isObject } from '../../base/json.ts';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { replayLine } from '../../store/runFolder.ts';
import { parseHandwritten } from '../../targets/submission/handwrittenJson.ts';
import { manifestName } from '../../targets/submission/manifestFile.ts';
import { flagArgs } from '../../text/flags.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { selectsProgram, type CampaignOptions } from '../campaign.ts';
import { pathOptions, withPathsMoved } from '../stored/origin.ts';
import type { OpenedScenario } from '../stored/scenarioFile.ts';

/** `rules` overrides the stored rules field by field, such as `build` or `env`. */
export type Replacement = Pick<CampaignOptions, (typeof pathOptions)[number] | 'rules' | 'args'>;

/** Throws UsageError if the replacement is of another kind, or if a stored path is gone and has not been replaced. */
export function withReplacement(stored: CampaignOptions, given: Replacement): CampaignOptions {
  requireSameKind(stored, given);
  const options = { ...withOwnFiles(stored, given) };
  for (const name of pathOptions) {
    const path = given[name] ?? options[name];
    if (path === undefined) continue;
    if (given[name] === undefined && isAbsolute(path) && !existsSync(path))
      throw new UsageError(message('cli.replay-lost-program', { path, flag: `--${name}` }));
    options[name] = path;
  }
  if (given.args !== undefined) options.args = given.args;
  if (given.rules !== undefined) options.rules = mergedRules(options.rules, given.rules);
  return options;
}

/** Throws UsageError, with the command for each, if the scenario could mean several programs and none is given. */
export function requireOneProgram(
  path: string,
  { options: stored, candidates }: Pick<OpenedScenario, 'options' | 'candidates'>,
  given: Replacement & Pick<CampaignOptions, 'isolation'>,
): void {
  if (candidates === undefined || programPathOf(given) !== undefined) return;
  const commands = candidates.map(({ rules, ...paths }) => {
    const moved = rules !== undefined &&
      rules !== stored.rules && { rules: mergedRules(rules, given.rules ?? '{}') };
    const chosen = given.manifest !== undefined && { manifest: given.manifest };
    return `\n  ${replayCommand(path, { ...given, ...paths, ...moved, ...chosen })}`;
  });
  throw new UsageError(message('cli.replay-which-program', { commands: [...new Set(commands)].join('') }));
}

/** The command that repeats a replay. */
export function replayCommand(path: string, given: Replacement & Pick<CampaignOptions, 'isolation'>): string {
  const sandbox = given.isolation === 'sandbox' ? ['--sandbox'] : [];
  const words = [...sandbox, ...argumentsOf(given, [...pathOptions, 'rules'])];
  return words.length === 0 ? replayLine(path) : `${replayLine(path)} ${shellCommand(words)}`;
}

/** For a Maelstrom program that an interpreter runs, it is the script. */
export function programPathOf({ submission, system, maelstrom, args = [] }: Replacement): string | undefined {
  if (maelstrom !== undefined && basename(maelstrom) === maelstrom) return args.find(isAbsolute) ?? maelstrom;
  return submission ?? system ?? maelstrom;
}

function argumentsOf(given: Replacement, names: readonly Exclude<keyof Replacement, 'args'>[]): string[] {
  const { args = [] } = given;
  return [...flagArgs(given, names), ...(args.length === 0 ? [] : ['--', ...args])];
}

function requireSameKind(stored: CampaignOptions, given: Replacement): void {
  const isSubmission = (stored.submission ?? stored.manifest) !== undefined;
  const misplaced = [
    ...(isSubmission ? [] : flagArgs(given, ['submission', 'manifest', 'rules'])),
    ...(stored.system === undefined ? flagArgs(given, ['system']) : []),
    ...(stored.maelstrom === undefined ? flagArgs(given, ['maelstrom']) : []),
    ...(selectsProgram(stored) ? [] : (given.args ?? [])),
  ];
  if (misplaced.length === 0) return;
  const kind = shellCommand(flagArgs(stored, ['model', ...pathOptions]));
  throw new UsageError(message('cli.replay-other-kind', { stored: kind, given: shellCommand(misplaced) }));
}

/**
 * A manifest, an adapter or a test function inside the stored submission is taken from the given one. They act with the user's
 * privileges, so a sandboxed program never supplies them.
 */
function withOwnFiles(stored: CampaignOptions, { submission }: Replacement): CampaignOptions {
  if (submission === undefined || stored.submission === undefined) return stored;
  if (stored.isolation !== undefined) return stored;
  return withPathsMoved(stored, folderOf(stored.submission), folderOf(submission));
}

/** A submission may be named by its manifest. */
function folderOf(submission: string): string {
  return resolve(basename(submission) === manifestName ? dirname(submission) : submission);
}

/** Malformed rules are passed on, and reported when they are applied. */
export function mergedRules(stored: string | undefined, given: string): string {
  const merged = {};
  for (const text of [stored ?? '{}', given]) {
    const { value, syntaxErrors } = parseHandwritten(text);
    if (!isObject(value) || syntaxErrors.length > 0) return text;
    Object.assign(merged, value);
  }
  return JSON.stringify(merged);
}
