/**
 * Converts kv.proto messages to and from JSON, for requests and responses, in both nodes and clients. Values are JSON
 * strings. A micro-operation such as `["add", "k1", 2, 0]` becomes its kind, its key, and its arguments as JSON
 * strings. Empty fields are treated as absent.
 */
import type { Json } from '../../../harness/base/json.ts';

/** Keyed by the field names in kv.proto. */
export type Fields = Readonly<Record<string, Json>>;

interface MicroMessage {
  readonly kind: string;
  readonly key: string;
  readonly arguments: readonly string[];
}

type MicroJson = readonly [kind: string, key: string, ...more: Json[]];

/** Thrown if a field that must contain JSON does not. The message names the field. */
export class NotJson extends Error {
  override name = 'NotJson';
}

/** The JSON parser and serializer to use. */
export interface JsonCodec {
  readonly parse: (text: string) => Json;
  readonly stringify: (value: Json) => string;
}

const defaultCodec: JsonCodec = { parse: (text) => JSON.parse(text) as Json, stringify: JSON.stringify };

/** The message as JSON. Throws `NotJson`. */
export function fieldsOf(
  message: Readonly<Record<string, unknown>>,
  { parse }: JsonCodec = defaultCodec,
): Fields {
  const parseField = (field: string, text: string): Json => {
    try {
      return parse(text);
    } catch {
      throw new NotJson(`"${field}" is not JSON`);
    }
  };
  const fields: Record<string, Json> = {};
  for (const [name, value] of Object.entries(message)) {
    const read = decodeField(name, value, parseField);
    if (read !== undefined) fields[name] = read;
  }
  return fields;
}

type ParseField = (field: string, text: string) => Json;

function decodeField(name: string, value: unknown, parseField: ParseField): Json | undefined {
  switch (name) {
    case 'txn':
      return (value as readonly MicroMessage[]).map((micro) => fromMicro(micro, parseField));
    case 'values': {
      const texts = value as readonly string[];
      return texts.length === 0 ? undefined : texts.map((text) => parseField(name, text));
    }
    case 'value':
    case 'from':
    case 'to':
      return value === '' ? undefined : parseField(name, value as string);
    case 'leader':
      return value === '' ? null : (value as string);
    default:
      return value === '' ? undefined : (value as Json);
  }
}

/** Converts JSON fields to a message. The protobuf encoder drops fields that the message type lacks. */
export function messageOf(fields: Fields, { stringify }: JsonCodec = defaultCodec): Record<string, unknown> {
  const message: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(fields)) message[name] = encodeField(name, value, stringify);
  return message;
}

function encodeField(name: string, value: Json, stringify: JsonCodec['stringify']): unknown {
  switch (name) {
    case 'txn':
      return (value as readonly MicroJson[]).map((micro) => toMicro(micro, stringify));
    case 'values':
      return (value as readonly Json[]).map((item) => stringify(item));
    case 'value':
    case 'from':
    case 'to':
      return stringify(value);
    case 'leader':
      return value ?? '';
    default:
      return value;
  }
}

/** A micro-operation without arguments gets a null placeholder: `["r", "k1", null]`. */
function fromMicro({ kind, key, arguments: texts }: MicroMessage, parseField: ParseField): Json {
  return [kind, key, ...(texts.length === 0 ? [null] : texts.map((text) => parseField('arguments', text)))];
}

function toMicro([kind, key, ...more]: MicroJson, stringify: JsonCodec['stringify']): MicroMessage {
  return { kind, key, arguments: more.map((item) => stringify(item)) };
}
