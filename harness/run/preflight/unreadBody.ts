/**
 * A program that looks for other members of the body than those it is sent may acknowledge every write all the same, and keep
 * nothing. That looks like a store that loses all data; but a source that never names a member cannot have read it. Pure.
 */
import type { JsonObject } from '../../../nodes/kernel/wire.ts';
import { isObject } from '../../../nodes/kernel/wire.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Op } from '../../contract/event.ts';
import type { Problem } from '../../contract/results.ts';
import { bodyWithFields } from './guesses.ts';

/** `datos.get("clave")`, `body['valor']` */
const lookedUp = /(?:\.get\(|\[)\s*["'](\w+)["']/g;

/** Null where something was read that had been written, or the source names what it is sent, or nothing like it. */
export function unreadBody(
  name: string,
  { operations }: ApiProfile,
  history: readonly Op[],
  sources: readonly string[],
): Problem | null {
  const body = operations.write?.body;
  const succeeded = history.filter(({ process, type }) => process !== 'nemesis' && type === 'ok');
  const reads = succeeded.filter(({ f }) => f === 'read');
  const writes = succeeded.filter(({ f }) => f === 'write').length;
  if (!isObject(body) || writes === 0 || reads.length === 0 || reads.some(({ value }) => value !== null))
    return null;
  const unnamed = Object.keys(body).filter(
    (member) =>
      ['{key}', '{value}'].some((template) => template === body[member]) &&
      /^\w+$/.test(member) &&
      // Go and C# find members in any letter case.
      !sources.some((source) => new RegExp(`\\b${member}\\b`, 'i').test(source)),
  );
  if (sources.length === 0 || unnamed.length === 0) return null;
  const found = sources.flatMap((source) => [...source.matchAll(lookedUp)].map(([, member = '']) => member));
  const likely = bodyWithFields(body, found);
  if (JSON.stringify(likely) === JSON.stringify(bodyWithFields(body, []))) return null;
  const suggestion: JsonObject = { api: { operations: { write: { body: likely } } } };
  return {
    kind: 'api',
    explanation: [
      `${name} acknowledged ${writes} writes, and no read found any of them`,
      `  its source never names ${unnamed.map((member) => `'${member}'`).join(' and ')}, which the body of a write has`,
      'this in submission.json may mend it:',
      `  ${JSON.stringify(suggestion).slice(1, -1)}`,
    ].join('\n'),
    suggestion,
  };
}
