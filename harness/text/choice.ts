/** Looks up a name that the user chose. Errors list the valid names and suggest the nearest one. */
import { closest } from '../base/closest.ts';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';

/** The names as a list for help and error messages: `raft, quorum`. */
export function namesOf(items: readonly { readonly name: string }[]): string {
  return items.map(({ name }) => name).join(', ');
}

/** The item called `name`, or a usage error that lists the names and suggests the nearest. */
export function choose<T extends { readonly name: string }>(
  kind: string,
  items: readonly T[],
  name: string,
): T {
  const found = items.find((item) => item.name === name);
  if (found) return found;
  throw unknownName(
    kind,
    items.map((item) => item.name),
    name,
  );
}

/** The error for a name that is not in `names`. */
export function unknownName(kind: string, names: readonly string[], name: string): UsageError {
  const nearest = closest(name, names);
  return new UsageError(message('cli.unknown-name', { kind, name, nearest, names: names.join(', ') }));
}
