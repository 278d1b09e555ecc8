/** The value of `--profile`: a profile's name and a revision of the simulator, as in `rounds@2`. */
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { firstRevision, newestRevision } from '../../contract/revisions.ts';

/** Stands for the profile of a directed test, which brings its own faults. */
export const directedProfile = 'directed';

export interface ChosenProfile {
  /** Undefined if none was named. */
  readonly name: string | undefined;
  readonly revision: number;
}

/** The options that decide which revision a profile's name stands for. */
interface SeededProfile {
  readonly profile?: string | undefined;
  readonly seed?: number | undefined;
}

/**
 * A name alone stands for the first revision, as in the commands that earlier releases printed. Does not check the name.
 * Throws UsageError.
 */
export function parseProfile(given: string | undefined): ChosenProfile {
  if (given === undefined) return { name: undefined, revision: newestRevision };
  const at = given.indexOf('@');
  if (at < 0) return { name: given, revision: firstRevision };
  const digits = given.slice(at + 1);
  const revision = Number(digits);
  if (!/^\d+$/.test(digits) || revision < firstRevision || revision > newestRevision)
    throw new UsageError(message('unknown-revision', { given, newest: newestRevision }));
  return { name: given.slice(0, at), revision };
}

/** A revision before the first cannot be named, so the first stands in for it. */
export function formatProfile(name: string, revision: number = firstRevision): string {
  return revision > firstRevision ? `${name}@${revision}` : name;
}

/**
 * Without a seed there is no earlier run to keep, so a profile that names no revision gets the newest. Call it before a seed
 * is drawn. The revision is then part of every command that is printed and every option that is stored.
 */
export function withNewestUnlessSeeded<Options extends SeededProfile>(options: Options): Options {
  const { profile, seed } = options;
  if (seed !== undefined || !lacksRevision(profile)) return options;
  return { ...options, profile: formatProfile(profile, newestRevision) };
}

function lacksRevision(profile: string | undefined): profile is string {
  return profile !== undefined && !profile.includes('@');
}
