/**
 * Detects a program that expects different request fields from those we send. It may acknowledge every write and
 * store nothing, which looks like total data loss. The evidence is that a field that the source code never mentions
 * cannot have been read. Pure.
 */
import type { JsonObject } from '../../base/json.ts';
import { isObject } from '../../base/json.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import { joined, message, phrase, withCoded } from '../../contract/messages/index.ts';
import type { Problem } from '../../contract/results.ts';
import type { Manifest } from '../../contract/submission.ts';
import { bodyWithFields } from './guesses.ts';
import { withOperations } from './problem.ts';

/** `datos.get("clave")`, `body['valor']` */
const fieldLookup = /(?:\.get\(|\[)\s*["'](\w+)["']/g;

/** Null if any read returned a value, or the source mentions our fields, or it mentions no similar ones. */
export function unreadBody(
  name: string,
  { operations }: ApiProfile,
  history: readonly Op[],
  sources: readonly string[],
  api?: Manifest['api'],
): Problem | null {
  const body = operations.write?.body;
  const succeeded = history.filter(({ process, type }) => process !== 'nemesis' && type === 'ok');
  const reads = succeeded.filter(({ f }) => f === 'read');
  const writes = succeeded.filter(({ f }) => f === 'write').length;
  if (!isObject(body) || writes === 0 || reads.length === 0 || reads.some(({ value }) => value !== null))
    return null;
  const unmentioned = Object.keys(body).filter(
    (field) =>
      ['{key}', '{value}'].some((template) => template === body[field]) &&
      /^\w+$/.test(field) &&
      // Go and C# match field names case-insensitively.
      !sources.some((source) => new RegExp(`\\b${field}\\b`, 'i').test(source)),
  );
  if (sources.length === 0 || unmentioned.length === 0) return null;
  const found = sources.flatMap((source) => [...source.matchAll(fieldLookup)].map(([, field = '']) => field));
  const likely = bodyWithFields(body, found);
  if (JSON.stringify(likely) === JSON.stringify(bodyWithFields(body, []))) return null;
  const suggestion: JsonObject = { api: withOperations(api, [['write', { body: likely }]]) };
  return withCoded({
    kind: 'api',
    explanation: joined(
      [
        message('writes-unread', { name, writes }),
        phrase`  ${message('unmentioned-fields', { fields: message('and', { parts: unmentioned.map((field) => `'${field}'`) }) })}`,
        message('suggested-fix'),
        `  ${JSON.stringify(suggestion).slice(1, -1)}`,
      ],
      '\n',
    ),
    suggestion,
  });
}
