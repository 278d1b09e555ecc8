/** JSON schemas for the messages in messages.ts. */
import type { JsonSchema, MessageSchemas } from '../kernel/model.ts';
import { anyJson, count, listOf, objectOf, text, tuple, typed } from '../kernel/schemas.ts';
import type { Message } from './messages.ts';

/** A node number, as a string. */
const numberPattern = '^[1-9][0-9]*$';
const origin: JsonSchema = { type: 'string', pattern: numberPattern };
const vector: JsonSchema = {
  type: 'object',
  patternProperties: { [numberPattern]: count },
  additionalProperties: false,
};
const version = { value: anyJson, lamport: count, origin };
const write = objectOf({ ...version, key: text, sequence: count, dependencies: vector });

export const messageSchemas: MessageSchemas<Message> = {
  writes: typed('writes', { writes: listOf(write) }),
  have: typed('have', { applied: vector }),
  state: typed('state', {
    state: objectOf({ applied: vector, lamport: count, entries: listOf(tuple(text, objectOf(version))) }),
  }),
};
