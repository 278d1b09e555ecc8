/** What a successful answer means by its members: as the API profile says, else by words that programs of others use. */
import type { Json } from '../../nodes/kernel/wire.ts';
import type { ActionKind } from '../contract/action.ts';
import type { AnswerMeaning, ApiProfile } from '../contract/apiProfile.ts';
import {
  defersToLeader,
  flagsFailure,
  isFailureFlag,
  meaningOfDone,
  meaningOfFound,
  saysNothing,
} from './foreignAnswers.ts';
import { at } from './profile.ts';

/** These look something up, or take it out: where nothing is, that is what they find. */
export const finds: ReadonlySet<ActionKind> = new Set([
  'read',
  'elements',
  'count',
  'dequeue',
  'balances',
  'stock',
  'poll',
  'committed',
]);

/** null: its members say nothing special; `mismatch`: a condition did not hold, which only carrying it out can tell. */
export function meaningOf(
  { operations, isOwnProto = false, isForeign = false }: ApiProfile,
  kind: ActionKind,
  body: Json,
): AnswerMeaning | 'mismatch' | null {
  const { answers, result } = operations[kind] ?? {};
  if (answers === undefined && isOwnProto) return meaningOfMessage(kind, body, result);
  // Rules about failures say nothing about missing keys, so an empty result still means one.
  const isMissing = isOwnProto && answers?.nothing === undefined && isEmptyResult(kind, body, result);
  const said = (['nothing', 'fail', 'info', 'ok'] as const).find((meaning) =>
    holds(body, answers?.[meaning]),
  );
  if (said !== undefined) return said === 'ok' && isMissing ? 'nothing' : said;
  if (answers?.ok !== undefined) return 'info';
  if (isMissing) return flagsFailure(body) || defersToLeader(body) ? 'info' : 'nothing';
  if (!isForeign || isOwnProto) return null;
  return finds.has(kind)
    ? meaningOfFound(kind, body, (result === undefined ? null : at(body, result)) ?? null)
    : meaningOfDone(body);
}

function holds(body: Json, members: Readonly<Record<string, Json>> | undefined): boolean {
  if (members === undefined) return false;
  return Object.entries(members).every(([path, value]) => at(body, path) === value);
}

/**
 * The first bool of a response usually says whether the request succeeded, unless its name says the opposite, as with
 * `wrongLeader`. After a failure the outcome is unknown: a leader that was deposed may have replicated the write.
 */
function meaningOfMessage(kind: ActionKind, body: Json, result: string | undefined): AnswerMeaning | null {
  if (flagsFailure(body) || defersToLeader(body)) return 'info';
  if (finds.has(kind)) return isEmptyResult(kind, body, result) ? 'nothing' : null;
  const [, first] =
    Object.entries(body ?? {}).find(([name, value]) => typeof value === 'boolean' && !isFailureFlag(name)) ??
    [];
  return first === false ? 'info' : null;
}

/** A protobuf message has all its fields, so a missing key shows as an empty one. Clients write neither "" nor 0. */
function isEmptyResult(kind: ActionKind, body: Json, result: string | undefined): boolean {
  const found = result === undefined || !finds.has(kind) ? null : at(body, result);
  return found === 0 || (typeof found === 'string' && saysNothing.test(found));
}
