/**
 * Assembles compound values from named parts. For example, `{old: 1, new: 2}`, or a column for each, is the `[1, 2]`
 * of a cas.
 */
import type { Json, JsonObject } from '../base/json.ts';

type Parts = Readonly<Record<string, string>>;

/** The accepted names for each part of each operation, in lowercase letters only, most likely first. */
const cas = {
  from: 'from expected expectedvalue expect old oldvalue compare current previous',
  to: 'to new newvalue desired update next value input',
};
const partsOf: Readonly<Record<string, Parts>> = {
  cas,
  compareandset: cas,
  compareandswap: cas,
  transfer: {
    from: 'from source src sender fromaccount accountfrom',
    to: 'to destination dest dst target receiver recipient toaccount accountto',
    amount: 'amount value sum quantity input',
  },
  leader: { leader: 'leader leaderid leadername', term: 'term epoch view ballot' },
};

export const hasParts = (f: string): boolean => Object.hasOwn(partsOf, plain(f));

/**
 * Assembles an object's fields into the value that the specs expect. Undefined if a part is missing, or `f` has no
 * parts.
 */
export function joinedParts(f: string, object: JsonObject): Json | undefined {
  const operation = plain(f);
  const parts = Object.hasOwn(partsOf, operation) ? partsOf[operation] : undefined;
  if (parts === undefined) return undefined;
  const named = new Map(Object.entries(object).map(([name, value]) => [plain(name), value]));
  const found: (readonly [string, Json])[] = [];
  for (const [part, names] of Object.entries(parts)) {
    const name = names.split(' ').find((one) => named.has(one));
    if (name === undefined) return undefined;
    found.push([part, named.get(name) ?? null]);
  }
  return parts === cas ? found.map(([, value]) => value) : Object.fromEntries(found);
}

/** Those of the names from which `joinedParts` would assemble the operation's value. */
export function partNames(f: string, names: readonly string[]): string[] {
  const joined = joinedParts(f, Object.fromEntries(names.map((name) => [name, name])));
  return Object.values(joined ?? {}) as string[];
}

/** Whether these names hold all the parts of some operation's value. */
export function namesParts(names: readonly string[]): boolean {
  return Object.keys(partsOf).some((f) => partNames(f, names).length > 0);
}

/** The value of an operation, assembled from separate columns or fields if necessary. */
export function wholeValue(f: string, given: Json, fields: JsonObject): Json {
  const isWhole = (typeof given === 'object' && given !== null) || typeof given === 'boolean';
  return (isWhole ? undefined : joinedParts(f, fields)) ?? given;
}

const plain = (name: string): string => name.toLowerCase().replace(/[^a-z]/g, '');
