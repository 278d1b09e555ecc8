/**
 * Converts between JSON and protobuf messages so that values round-trip. A non-string value in a string field
 * is encoded as JSON, and integers keep all their digits. Pure.
 */
import type { Long } from '@grpc/proto-loader';
import protobuf, { type Field, type Type } from 'protobufjs';
import type { Json } from '../base/json.ts';
import { HarnessError } from '../contract/exit.ts';
import { isPhrase, joined, message, type Phrase } from '../contract/messages/index.ts';
import { exactNumber, exactString, exactText, parseResponse, plainText } from '../text/exactJson.ts';
import { closest } from '../base/closest.ts';
import { entryOf, type MapEntry } from './protoMaps.ts';

type Fields = Readonly<Record<string, Json>>;

/** A body does not match its message type. */
export class EncodingError extends HarnessError {
  override name = 'EncodingError';
  readonly problems: readonly Phrase[];

  constructor(problems: readonly Phrase[]) {
    super(joined(problems, '; '));
    this.problems = problems;
  }
}

/** Encodes a body. Throws EncodingError. */
export function encodeMessage(type: Type, body: Json): Buffer {
  const problems: Phrase[] = [];
  const message = messageOf(type, body, '', problems);
  if (problems.length > 0) throw new EncodingError(problems);
  return Buffer.from(type.encode(type.fromObject(message as Record<string, unknown>)).finish());
}

/** Decodes a message. Absent fields get their default values. Throws if it is malformed. */
export function decodeMessage(type: Type, bytes: Uint8Array): Fields {
  const reader = protobuf.Reader.create(bytes);
  reader.discardUnknown = false;
  return fieldsOf(type, type.decode(reader), []);
}

/** The named field, or an error message that lists the valid field names. */
export function fieldNamed(type: Type, name: string): Field | Phrase {
  const fields = type.fieldsArray.map((field) => field.name);
  const field = Object.hasOwn(type.fields, name) ? type.fields[name] : undefined;
  if (field !== undefined) return field;
  const nearest = closest(name, fields);
  const hint = nearest === null ? '' : message('nearest-name', { nearest });
  return message('no-field', {
    type: type.name,
    name,
    hint,
    fields: fields.length === 0 ? message('none') : fields.join(', '),
  });
}

function messageOf(type: Type, body: Json, where: string, problems: Phrase[]): unknown {
  if (body === null || typeof body !== 'object' || Array.isArray(body)) {
    problems.push(message('needs-message', { where: where || message('the-body'), type: type.name }));
    return {};
  }
  return Object.fromEntries(
    Object.entries(body as Fields).flatMap(([name, value]) => {
      const field = fieldNamed(type, name);
      if (isPhrase(field)) problems.push(field);
      if (isPhrase(field) || value === null) return [];
      return [[name, fieldOf(field, value, where === '' ? name : `${where}.${name}`, problems)]];
    }),
  );
}

function fieldOf(field: Field, value: Json, where: string, problems: Phrase[]): unknown {
  const entry = entryOf(field);
  if (entry !== undefined) {
    if (typeof value === 'object' && !Array.isArray(value))
      return Object.entries(value as Fields).map(([key, item]) => ({
        key: keyOf(entry.key, key, where, problems),
        value: singleValue(entry.value, item, where, problems),
      }));
    problems.push(message('needs-map', { where }));
    return [];
  }
  if (!field.repeated) return singleValue(field, value, where, problems);
  if (Array.isArray(value))
    return (value as readonly Json[]).map((item) => singleValue(field, item, where, problems));
  problems.push(message('needs-list', { where }));
  return [];
}

/** JSON has only text for the key of an object, whatever the map's type of key. */
function keyOf(field: Field, key: string, where: string, problems: Phrase[]): unknown {
  if (field.type === 'string') return key;
  return singleValue(field, valueOf(key), `${where}.key`, problems);
}

/** Converts a single value: a plain field, or one element of a repeated or map field. */
function singleValue({ type, resolvedType }: Field, value: Json, where: string, problems: Phrase[]): unknown {
  if (resolvedType instanceof protobuf.Type) return messageOf(resolvedType, value, where, problems);
  const isEnum = resolvedType instanceof protobuf.Enum;
  const converted = isEnum ? nameOf(resolvedType, value) : scalarOf(type, value);
  const expected = isEnum
    ? message('one-of', { choices: Object.keys(resolvedType.values).join(', ') })
    : type;
  if (converted === undefined)
    problems.push(message('cannot-hold', { where, expected, value: plainText(value) }));
  return converted;
}

function nameOf({ values }: protobuf.Enum, value: Json): Json | undefined {
  return Object.entries(values)
    .flat()
    .includes(value as string | number)
    ? value
    : undefined;
}

/** Returns undefined if a field of this type cannot hold the value. */
function scalarOf(type: string, value: Json): unknown {
  switch (type) {
    case 'string':
      return textOf(value);
    case 'bytes':
      return Buffer.from(textOf(value));
    case 'bool':
      return typeof value === 'boolean' ? value : undefined;
    case 'double':
    case 'float':
      return typeof value === 'number' ? value : undefined;
    default: {
      const digits = exactText(value);
      return /^-?\d+$/.test(digits) && isWithin(type, BigInt(digits)) ? digits : undefined;
    }
  }
}

function isWithin(type: string, value: bigint): boolean {
  const bits = type.endsWith('64') ? 64 : 32;
  const isUnsigned = type.startsWith('u') || type.startsWith('fixed');
  return value === (isUnsigned ? BigInt.asUintN(bits, value) : BigInt.asIntN(bits, value));
}

/** Encodes a value for a string field. A string stays as it is unless it would decode as something else. */
function textOf(value: Json): string {
  const text = plainText(value);
  return typeof value === 'string' && valueOf(text) !== value ? JSON.stringify(text) : text;
}

/** Every JSON value starts with one of these characters. */
const mayBeJson = /^[-\d"[{tfn]/;

function valueOf(text: string): Json {
  if (mayBeJson.test(text)) {
    try {
      return parseResponse(text);
    } catch {
      // Not JSON, so a plain string.
    }
  }
  return exactString(text);
}

function fieldsOf(type: Type, message: Record<string, unknown>, outer: readonly Type[]): Fields {
  requireKnownTypes(type.name, type, message);
  const types = [...outer, type];
  return Object.fromEntries(
    type.fieldsArray.map((field): [string, Json] => {
      const value = message[field.name];
      const entry = entryOf(field);
      if (entry !== undefined)
        return [field.name, mapOf(field.name, entry, value as Record<string, unknown>[], types)];
      if (field.repeated) return [field.name, (value as unknown[]).map((item) => read(field, item, types))];
      return [field.name, read(field, value, types)];
    }),
  );
}

/** A field that was sent with another type is set aside as unknown. Its default would be a value that the program never gave. */
function requireKnownTypes(
  name: string,
  type: Type,
  { $unknowns = [] }: { readonly $unknowns?: readonly Uint8Array[] },
): void {
  for (const unknown of $unknowns) {
    const field = type.fieldsById[protobuf.Reader.create(unknown).uint32() >>> 3];
    if (field === undefined) continue;
    throw new RangeError(`${name}.${field.name} is no ${entryOf(field) === undefined ? field.type : 'map'}`);
  }
}

/** Of entries with the same key, the last one counts. */
function mapOf(
  name: string,
  { key, value }: MapEntry,
  entries: readonly Record<string, unknown>[],
  outer: readonly Type[],
): Fields {
  const absent = value.resolvedType instanceof protobuf.Type ? value.resolvedType.create() : null;
  return Object.fromEntries(
    entries.map((entry): [string, Json] => {
      requireKnownTypes(name, key.parent as Type, entry);
      return [String(entry['key']), read(value, entry['value'] ?? absent, outer)];
    }),
  );
}

function read({ type, resolvedType }: Field, value: unknown, outer: readonly Type[]): Json {
  if (resolvedType instanceof protobuf.Type) {
    // Expanding the defaults of a recursive message type would never terminate.
    if (value === null && outer.includes(resolvedType)) return null;
    return fieldsOf(resolvedType, (value ?? resolvedType.create()) as Record<string, unknown>, outer);
  }
  if (value === null || value === undefined) return null;
  if (resolvedType instanceof protobuf.Enum)
    return resolvedType.valuesById[value as number] ?? (value as number);
  if (type === 'string' || type === 'bytes')
    return valueOf(String(Buffer.from(value as Uint8Array | string)));
  if (typeof value === 'boolean') return value;
  return typeof value === 'number' ? value : exactNumber((value as Long).toString());
}
