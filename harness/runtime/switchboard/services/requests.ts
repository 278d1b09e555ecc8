/**
 * The `read`, `write` and `cas` requests that all stores share. Keys and values are any JSON, compared
 * structurally and ignoring field order.
 */
import { isObject, type Json, type JsonObject } from '../../../base/json.ts';
import { errorBody } from './service.ts';

export interface Step {
  readonly response: JsonObject;
  /** Absent if the value is unchanged. */
  readonly written?: Json;
}

/** Applies a request to the key's current value. `current` is undefined if the key was never written. */
export function step(request: JsonObject, current: Json | undefined): Step {
  const { type, value = null, from = null, to = null } = request;
  switch (type) {
    case 'read':
      return { response: current === undefined ? missing(request) : { type: 'read_ok', value: current } };
    case 'write':
      return { response: { type: 'write_ok' }, ...changed(current, value) };
    case 'cas': {
      if (current === undefined && request['create_if_not_exists'] !== true)
        return { response: missing(request) };
      if (current !== undefined && canonicalText(current) !== canonicalText(from))
        return {
          response: errorBody(
            'precondition-failed',
            `current value ${canonicalText(current)} is not ${canonicalText(from)}`,
          ),
        };
      return { response: { type: 'cas_ok' }, ...changed(current, to) };
    }
    default:
      return {
        response: errorBody('not-supported', `unsupported request type ${canonicalText(type ?? null)}`),
      };
  }
}

/** A canonical encoding: equal values produce equal strings. */
export function canonicalText(value: Json): string {
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(canonicalText).join()}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const fields = Object.keys(value).sort();
  return `{${fields.map((name) => `${JSON.stringify(name)}:${canonicalText(value[name] ?? null)}`).join()}}`;
}

function missing({ key = null }: JsonObject): JsonObject {
  return errorBody('key-does-not-exist', `key ${canonicalText(key)} does not exist`);
}

function changed(current: Json | undefined, value: Json): Pick<Step, 'written'> {
  return current !== undefined && canonicalText(current) === canonicalText(value) ? {} : { written: value };
}
