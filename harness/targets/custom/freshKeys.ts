/**
 * Prefixes the keys of all operations. An already running cluster still holds data from earlier runs, which a checker
 * would report as values that were never written. The history records the unprefixed keys.
 */
import { isObject, type Json, type JsonObject } from '../../base/json.ts';

type Operation = (connection: unknown, action: JsonObject, node: unknown) => Promise<unknown>;

export function withFreshKeys<Operations extends object>(operations: Operations, prefix: string): Operations {
  const entries = Object.entries(operations as Readonly<Record<string, Operation>>).map(
    ([kind, operation]) => {
      const prefixing: Operation = async (connection, action, node) =>
        restored(action, await operation(connection, prefixed(action, prefix), node), prefix);
      return [kind, prefixing];
    },
  );
  return Object.fromEntries(entries) as Operations;
}

function prefixed(action: JsonObject, prefix: string): JsonObject {
  const fresh = (key: Json | undefined): string => `${prefix}${key as string}`;
  const { kind, key, accounts, from, to, txn } = action;
  return {
    ...action,
    ...(key !== undefined && { key: fresh(key) }),
    ...(Array.isArray(accounts) && { accounts: accounts.map(fresh) }),
    ...(kind === 'transfer' && { from: fresh(from), to: fresh(to) }),
    ...(Array.isArray(txn) && { txn: (txn as Json[][]).map((micro) => micro.with(1, fresh(micro[1]))) }),
  };
}

/** Only the results of `txn` and `balances` contain keys. */
function restored({ kind, txn }: JsonObject, result: unknown, prefix: string): unknown {
  if (kind !== 'txn' && kind !== 'balances') return result;
  // Look up the original key instead of stripping the prefix, because transaction keys may be numbers.
  const keys = new Map(((txn ?? []) as Json[][]).map(([, key]) => [`${prefix}${key as string}`, key]));
  const unprefixed = (key: unknown): unknown =>
    typeof key === 'string' && key.startsWith(prefix) ? (keys.get(key) ?? key.slice(prefix.length)) : key;
  if (Array.isArray(result))
    return result.map((row: unknown) => (Array.isArray(row) ? row.map(unprefixed) : row));
  if (!isObject(result)) return result;
  return Object.fromEntries(Object.entries(result).map(([key, value]) => [unprefixed(key), value]));
}
