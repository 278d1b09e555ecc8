/**
 * Treats a protobuf map as what it is on the wire: a repeated message with a key and a value
 * (https://protobuf.dev/programming-guides/encoding/#maps). Its keys and values are then checked like any other field.
 * The maps of protobufjs turn a key or value of another type into the default, and decode a 64-bit key as raw bytes.
 */
import protobuf, { type Field, type MapField, type Type } from 'protobufjs';

/** The two fields of a map's entry. */
export interface MapEntry {
  readonly key: Field;
  readonly value: Field;
}

const entries = new WeakMap<Field, MapEntry>();

/** Turns the maps among the type's own fields into lists of entries. Call it before types are resolved. */
export function expandMaps(type: Type): void {
  for (const field of type.fieldsArray) if (field instanceof protobuf.MapField) expand(type, field);
}

/** Undefined if the field was not declared as a map. */
export function entryOf(field: Field): MapEntry | undefined {
  return entries.get(field);
}

/** The field is changed in place, which keeps the order of the fields. */
function expand(owner: Type, field: Field & MapField): void {
  // A map and its values have a length, whatever the file's edition says about other messages.
  field.setOption('features.message_encoding', 'LENGTH_PREFIXED');
  const key = new protobuf.Field('key', 1, field.keyType, structuredClone(field.options));
  const value = new protobuf.Field('value', 2, field.type, structuredClone(field.options));
  // No declared type can start with a digit, so the entry hides none.
  const name = `${field.id}_${field.name}`;
  owner.add(new protobuf.Type(name).add(key).add(value));
  Object.assign(field, { map: false, repeated: true, type: name });
  entries.set(field, { key, value });
}
