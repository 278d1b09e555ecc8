/** Learns how a program says "no such key", from reads of keys that were never written. Pure. */
import { isObject, type Json } from '../base/json.ts';
import { mayReportFailure } from '../client/foreignResponses.ts';
import { successStatuses } from '../client/outcome.ts';
import { meaningOfText } from '../client/plainResponses.ts';
import { wholeBodyOf } from '../client/responses.ts';
import { leavesOf } from '../run/preflight/guesses.ts';
import type { Probe } from './prober.ts';

const keyPlaceholder = '{key}';

/**
 * The body that all these reads got, with `{key}` for their key. Undefined if they differ, or if the body only says that the
 * request failed. A node that is cut off could say the same, and its read would then look like a lost write.
 */
export function missingKeyBody(probes: readonly Probe[]): Json | undefined {
  const [template, ...others] = probes.map(templateOf);
  if (template === undefined || others.some((other) => other !== template)) return undefined;
  const body = JSON.parse(template) as Json;
  const values = isObject(body) ? leavesOf(body).map(({ value }) => value) : [body];
  return values.some(speaksOfKey) || !looksFailed(body) ? body : undefined;
}

/** Whether this stands in the place of a value to say that there is none. Clients write only numbers. */
export function standsForNoValue(result: Json, key: string): boolean {
  return result === false || (speaksOfKey(result) && !JSON.stringify(result).includes(key));
}

function templateOf({ action, response }: Probe): string | undefined {
  if (action.kind !== 'read' || response.kind !== 'answer' || !successStatuses.has(response.status))
    return undefined;
  return JSON.stringify(wholeBodyOf(response)).replaceAll(action.key, keyPlaceholder);
}

/** A field that only repeats the key says nothing about it. */
function speaksOfKey(value: Json): boolean {
  return typeof value === 'string' && value !== keyPlaceholder && /key|clave|llave/i.test(value);
}

function looksFailed(body: Json): boolean {
  return typeof body === 'string' ? meaningOfText('write', body) === 'info' : mayReportFailure(body);
}
