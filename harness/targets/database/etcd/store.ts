/**
 * Keys and values, read together at one moment, and changed together if nobody changed them since. Values are kept as JSON.
 * The gateway takes and gives them in base64, and numbers of 64 bits as text.
 */
import type { OptionValues } from '../../../../nodes/kernel/model.ts';
import { fieldsOf, type Json, type JsonObject } from '../../../../nodes/kernel/wire.ts';
import { NotApplied, Rejected } from '../definiteErrors.ts';
import { ask, type Connection } from './connection.ts';

interface Found {
  /** Null when the key is not there. */
  readonly value: Json;
  /** Of its last change; 0 when the key is not there. */
  readonly revision: string;
}

/** Ends before whoever asks gives up: then it is known that nothing was changed after it. */
const readMs = 500;

const encoded = (text: string): string => Buffer.from(text).toString('base64');
const textOf = (value: Json): string => encoded(JSON.stringify(value));

/** With `reads=serializable` a node answers from what it has itself. Where this fails, nothing happened. */
export async function look(
  connection: Connection,
  keys: readonly string[],
  options: OptionValues = {},
): Promise<ReadonlyMap<string, Found>> {
  const serializable = options['reads'] === 'serializable';
  const reads = keys.map((key) => ({ request_range: { key: encoded(key), serializable } }));
  const { responses } = await ask(connection, 'kv/txn', { success: reads }, readMs).catch((error: Error) => {
    throw new NotApplied(error.message);
  });
  return new Map(keys.map((key, at) => [key, found((responses as readonly JsonObject[])[at])]));
}

function found(response: JsonObject | undefined): Found {
  const { kvs = [] } = fieldsOf(response?.['response_range']);
  const [pair] = kvs as readonly JsonObject[];
  if (pair === undefined) return { value: null, revision: '0' };
  const value = JSON.parse(Buffer.from(pair['value'] as string, 'base64').toString()) as Json;
  return { value, revision: pair['mod_revision'] as string };
}

export const put = (key: string, value: Json, lease = '0'): JsonObject => ({
  request_put: { key: encoded(key), value: textOf(value), lease },
});
export const remove = (key: string): JsonObject => ({ request_delete_range: { key: encoded(key) } });

export const holds = (key: string, value: Json): JsonObject =>
  value === null ? isUnchanged(key, '0') : { key: encoded(key), target: 'VALUE', value: textOf(value) };
export const isUnchanged = (key: string, revision: string): JsonObject => ({
  key: encoded(key),
  target: 'MOD',
  mod_revision: revision,
});

/**
 * Does all of it at one moment if all conditions hold then, and refuses with `otherwise` if not. Answers the revision of the
 * store afterwards.
 */
export async function commit(
  connection: Connection,
  changes: readonly JsonObject[],
  conditions: readonly JsonObject[] = [],
  otherwise = '',
): Promise<number> {
  const { succeeded, header } = await ask(connection, 'kv/txn', { compare: conditions, success: changes });
  if (succeeded !== true) throw new Rejected(otherwise);
  return Number(fieldsOf(header)['revision']);
}

/** Reads keys, and changes what `next` puts into `changes`, unless somebody else has changed one of them since. */
export async function update<Result>(
  connection: Connection,
  options: OptionValues,
  keys: readonly string[],
  next: (values: ReadonlyMap<string, Json>, changes: Map<string, Json>) => Result,
): Promise<Result> {
  const seen = await look(connection, keys, options);
  const changes = new Map<string, Json>();
  const result = next(new Map([...seen].map(([key, { value }]) => [key, value])), changes);
  if (changes.size === 0) return result;
  const puts = [...changes].map(([key, value]) => put(key, value));
  const conditions = [...seen].map(([key, { revision }]) => isUnchanged(key, revision));
  await commit(connection, puts, conditions, 'somebody else was faster');
  return result;
}
