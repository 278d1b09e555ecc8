/** The value of `--profile`: a profile's name, and perhaps the release that a seed belongs to, as in `NAME@RELEASE`. */
import { release } from '../../build/release.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

/** Does not check the name. */
export function profileNameIn(given: string | undefined): string | undefined {
  return given?.split('@')[0];
}

/** The profile as a printed command names it. Any release in `given` is replaced. */
export function withRelease(given: string, ranBy: string = release()): string {
  return `${profileNameIn(given)}@${ranBy}`;
}

/** Undefined if the profile names no release, or this one. */
export function otherReleaseWarning(given: string | undefined): Phrase | undefined {
  if (given === undefined || given === profileNameIn(given) || given === withRelease(given)) return undefined;
  return message('seed-of-other-release', { given, running: release() });
}
