/**
 * The `read`, `write` and `cas` requests that all stores share. Keys and values are any JSON, compared
 * structurally and ignoring field order.
 */
import { isObject, type Json, type JsonObject } from '../../../../nodes/kernel/wire.ts';
import { errorBody } from './service.ts';

export interface Step {
  readonly answer: JsonObject;
  /** Absent if the value is unchanged. */
  readonly written?: Json;
}

/** Applies a request to the key's current value. `held` is undefined if the key was never written. */
export function step(request: JsonObject, held: Json | undefined): Step {
  const { type, value = null, from = null, to = null } = request;
  switch (type) {
    case 'read':
      return { answer: held === undefined ? missing(request) : { type: 'read_ok', value: held } };
    case 'write':
      return { answer: { type: 'write_ok' }, ...changed(held, value) };
    case 'cas': {
      if (held === undefined && request['create_if_not_exists'] !== true) return { answer: missing(request) };
      if (held !== undefined && nameOf(held) !== nameOf(from))
        return {
          answer: errorBody('precondition-failed', `current value ${nameOf(held)} is not ${nameOf(from)}`),
        };
      return { answer: { type: 'cas_ok' }, ...changed(held, to) };
    }
    default:
      return { answer: errorBody('not-supported', `unsupported request type ${nameOf(type ?? null)}`) };
  }
}

/** A canonical encoding: equal values produce equal strings. */
export function nameOf(value: Json): string {
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(nameOf).join()}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const members = Object.keys(value).sort();
  return `{${members.map((name) => `${JSON.stringify(name)}:${nameOf(value[name] ?? null)}`).join()}}`;
}

function missing({ key = null }: JsonObject): JsonObject {
  return errorBody('key-does-not-exist', `key ${nameOf(key)} does not exist`);
}

function changed(held: Json | undefined, value: Json): Pick<Step, 'written'> {
  return held !== undefined && nameOf(held) === nameOf(value) ? {} : { written: value };
}
