/** JSON schemas for the operations and snapshots of all machines, as they appear in peer messages. */
import { errorKinds } from '../../harness/contract/errors.ts';
import type { JsonSchema } from '../kernel/model.ts';
import {
  anyJson,
  choice,
  count,
  flag,
  listOf,
  objectOf,
  oneOfTypes,
  text,
  tuple,
  typed,
} from '../kernel/schemas.ts';

const startsWith = (kind: string): JsonSchema => ({ items: [{ const: kind }] });
const number: JsonSchema = { type: 'number' };

/** Covers both requests and results. In a request, the value of a read or a pop is ignored. */
const microOperation = choice(
  startsWith('add'),
  tuple({ const: 'add' }, text, number, number),
  choice(
    startsWith('cas'),
    tuple({ const: 'cas' }, text, tuple(anyJson, anyJson)),
    tuple({ enum: ['r', 'w', 'append', 'pop'] }, text, anyJson),
  ),
);
const txn = listOf(microOperation);

const scalar: JsonSchema = { type: ['null', 'boolean', 'number', 'string'] };
const params = choice({ type: 'array' }, { items: scalar }, { type: 'object', additionalProperties: scalar });

/** An operation of any machine. */
export const operation = oneOfTypes(
  typed('put', { key: text, value: anyJson }),
  typed('delete', { key: text }),
  typed('cas', { key: text, from: anyJson, to: anyJson }),
  typed('txn', { txn }),
  typed('sql', { statements: listOf(objectOf({ sql: text }, { params, changes: count })), isSingle: flag }),
);

export const serial = objectOf({ client: text, number: count });

const result = oneOfTypes(
  typed('value', { key: text, value: anyJson }),
  typed('written', { key: text, value: anyJson }),
  typed('txn', { txn }),
  typed('sql', {
    results: listOf(objectOf({ columns: listOf(text), rows: listOf(listOf(anyJson)), changes: count })),
    isSingle: flag,
  }),
  typed('refused', { error: { enum: errorKinds.map(({ name }) => name) }, why: text }, { key: text }),
);

export const savedSessions = listOf(tuple(text, count, result));

/** Key–value pairs, or a database file. */
export const machineState = choice(
  { type: 'array' },
  { items: tuple(text, anyJson) },
  objectOf({ database: text }),
);
