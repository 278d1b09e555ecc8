/** JSON schemas for the messages in messages.ts. */
import type { JsonSchema, MessageSchemas } from '../kernel/model.ts';
import {
  anyJson,
  below,
  choice,
  count,
  listOf,
  objectOf,
  node,
  orNull,
  text,
  tuple,
  typed,
} from '../kernel/schemas.ts';
import { fanOut, leafLevel } from './merkle.ts';
import type { Message } from './messages.ts';

const timestamp = choice({ type: 'number' }, anyJson, tuple(count, count));
const version = objectOf({ value: anyJson, timestamp });
const status: JsonSchema = { enum: ['success', 'outdated'] };
/** Bounded by the size of the widest level, the leaves. */
const position = below(fanOut ** leafLevel);

export const messageSchemas: MessageSchemas<Message> = {
  read: typed('read', { operation: count, key: text }),
  version: typed('version', { operation: count, key: text, version: orNull(version) }),
  write: typed('write', { key: text, version }, { standsFor: node, isHandoff: { const: true } }),
  written: typed('written', { key: text, timestamp, status }),
  compare: typed('compare', { level: below(leafLevel + 1), digests: listOf(tuple(position, count)) }),
  summaries: typed('summaries', {
    leaves: listOf(position),
    summaries: listOf(tuple(text, timestamp, count)),
  }),
  versions: typed('versions', { versions: listOf(tuple(text, version)), wanted: listOf(text) }),
};
