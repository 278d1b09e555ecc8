/** Options of functions: a misspelled one would be left out, and another question answered. */
import { closest } from '../../nodes/kernel/options.ts';

/** What is wrong with these options, in a sentence; undefined if there are only such as are known. */
export function unknownOption(options: object, names: readonly string[]): string | undefined {
  const unknown = Object.entries(options).find(
    ([name, value]) => value !== undefined && !names.includes(name),
  );
  if (unknown === undefined) return undefined;
  const nearest = closest(unknown[0], names);
  const hint = nearest === null ? '' : `did you mean ${nearest}? `;
  return `unknown option '${unknown[0]}'; ${hint}the options are ${names.join(', ')}`;
}
