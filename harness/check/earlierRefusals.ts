/**
 * Marks the refusals that release 1.1.0 may only have assumed. Its histories do not tell those from an error code 20 or 22, so every
 * refusal of a submission is marked, unless the manifest declares it or an adapter threw it. So is the `false` of a user's test.
 */
import { dirname } from 'node:path';
import type { Json } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import { attemptOutcome } from '../client/outcome.ts';
import { keyValueProfile } from '../client/profiles/keyValue.ts';
import { patternOf } from '../client/responseShape.ts';
import type { Action } from '../contract/action.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Op } from '../contract/event.ts';
import { returnedFalse } from '../contract/operationError.ts';
import type { Manifest } from '../contract/submission.ts';
import { History } from '../history/columns/history.ts';
import { marksAssumed } from '../store/recorded.ts';

/** `file` is the history of a run folder. */
export function withEarlierRefusalsMarked(
  history: History,
  file: string,
  { submission }: RunConfig,
): History {
  const { refusals, assumed } = history.events;
  if (refusals === undefined || assumed !== undefined) return history;
  if (marksAssumed(dirname(file))) return history;
  const ops = Array.from(history.ops(), (op) => marked(op, submission?.manifest));
  return History.of(ops).readAs(history.reading);
}

function marked(op: Op, manifest: Manifest | undefined): Op {
  const { f, key, refusal, error = '' } = op;
  if (manifest === undefined)
    return refusal && error === returnedFalse(f) ? { ...op, assumed: { refusal, otherwise: 'fail' } } : op;
  const { api, client } = manifest;
  const [, status, said] = /^(\d{3}) ?([^]*)/.exec(error) ?? [];
  if (refusal === undefined || said === undefined) return op;
  if (said === returnedFalse(f))
    return { ...op, assumed: { refusal, response: { body: { error: said } }, otherwise: 'fail' } };
  if (client !== undefined || (typeof api === 'object' && api.operations?.[f]?.refusals)) return op;
  // The history quotes the field `error`, or else the whole body.
  const body = said.startsWith('{')
    ? orElse(() => JSON.parse(said) as Json, {})
    : said === ''
      ? {}
      : { error: said };
  const answer = { kind: 'answer', status: Number(status), body } as const;
  const action = { kind: f, key } as Action;
  const { kind } = attemptOutcome({ ...keyValueProfile, isForeign: true }, action, answer);
  const otherwise = kind === 'unclear' ? 'info' : kind === 'ok' ? op.type : 'fail';
  return { ...op, assumed: { refusal, response: patternOf(action, answer), otherwise } };
}
