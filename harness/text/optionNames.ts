/**
 * Validates the option names passed to library functions. Ignoring a misspelled option would silently change the
 * result.
 */
import { closest } from '../base/closest.ts';

/** An error message for the first unknown option, or undefined if all are known. */
export function unknownOption(options: object, names: readonly string[]): string | undefined {
  const unknown = Object.entries(options).find(
    ([name, value]) => value !== undefined && !names.includes(name),
  );
  if (unknown === undefined) return undefined;
  const nearest = closest(unknown[0], names);
  const hint = nearest === null ? '' : `did you mean ${nearest}? `;
  return `unknown option '${unknown[0]}'; ${hint}the options are ${names.join(', ')}`;
}
