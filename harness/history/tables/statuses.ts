/** The words for event types and outcomes. A word that only says that something went wrong means `info`, not `fail`. */
import type { Json, JsonObject } from '../../base/json.ts';
import type { OpType } from '../../contract/event.ts';
import { keyText } from '../../specs/describe.ts';
import { opTypes } from '../columns/events.ts';
import { inEnglish } from '../inEnglish.ts';
import { isObserver } from './cells.ts';
import { columnsOf } from './roles.ts';

export type CompletionType = Exclude<OpType, 'invoke'>;
/** `absent` is a successful read of null, and `info` for other operations. */
export type Status = CompletionType | 'absent';

const statusWords: readonly (readonly [Status, RegExp])[] = [
  ['ok', /^(?:ok|success(?:ful)?|succeeded|true|yes|1|commit(?:ted)?|done|completed?|finished|2\d\d)$/],
  ['fail', /^(?:fail(?:ed|ure)?|abort(?:ed)?|rejected|rolledback)$/],
  ['absent', /^(?:404|empty|miss|(?:err)?(?:no(?:such)?key|(?:key)?notfound))$/],
  // A redirected request may still have been applied.
  ['info', /^(?:info|unknown|indeterminate|error|timed?out|crashed|false|no|0|pending|open|[345]\d\d)$/],
];

export function statusNamed(cell: Json): Status | undefined {
  const word = inEnglish(keyText(cell));
  return statusWords.find(([, words]) => words.test(word))?.[0];
}

/** Whether a response only says how the operation ended. */
export const isOutcome = (response: Json): boolean =>
  typeof response === 'string' && /^(?:ok|success|fail|failed|info|error|timeout)$/i.test(response);

export const isNoError = (error: Json): boolean =>
  error === null || /^(?:|[-–—]+|0|2\d\d|false|no|ok|success|no[ _]?error)$/i.test(keyText(error));

/** The boolean in an `unknown` or `swapped` cell; undefined if it is empty. PostgreSQL writes true as `t`. */
export const flagIn = (cell: Json): boolean | undefined =>
  cell === null || cell === '' ? undefined : statusNamed(cell) === 'ok' || /^[ty]$/i.test(keyText(cell));

/** Typical error messages. */
export const failureWords =
  /^(?:false|err\b|[345]\d\d$)|fail|error|exception|refused|reset|time(?:d ?)?out|deadline|unavailable|reject|denied|abort|cancel|conflict|redirect|duplicate|exists|violat|invalid|mismatch|exceeded|busy|overload|no (?:leader|quorum|response)|\bnot[ _-]/i;

/** Operations without a result in any spec, so that `false` or a negative number is an error. */
const writes = /^(?:write|put|set|insert|update|upsert|append|enqueue)$/;

function isErrorResponse(f: string, output: Json): boolean {
  if (typeof output === 'number') return output < 0 && writes.test(f);
  const text = typeof output === 'string' || output === false ? String(output) : '';
  return (
    /^(?:error|time(?:d ?)?out|unknown|crashed|info)$/i.test(text) ||
    (writes.test(f) && failureWords.test(text))
  );
}

/** The cells that say how an operation ended. `output` is null if it only repeats the input. */
export interface OutcomeCells {
  readonly status: Json;
  readonly error: Json;
  readonly output: Json;
}

/** How an operation ended; undefined for a status that is not in the mapping. */
export function statusOf(
  f: string,
  { status, error, output }: OutcomeCells,
  statuses: Readonly<Record<string, Status>>,
): Status | undefined {
  if (status === null) {
    if (isNoError(error)) return isObserver(f) || !isErrorResponse(f, output) ? 'ok' : 'info';
    return isObserver(f) && statusNamed(error) === 'absent' ? 'absent' : 'info';
  }
  const text = keyText(status);
  const meaning = Object.hasOwn(statuses, text) ? statuses[text] : undefined;
  if (meaning !== 'absent') return meaning;
  // After a miss, a cache may have fetched the value elsewhere.
  return isObserver(f) && !(/^miss$/i.test(text) && output !== null && output !== '') ? 'absent' : 'info';
}

export const unknownStatus = (status: Json, column = 'status'): string =>
  `expected ok, fail or info in ${column}, found ${JSON.stringify(status)}; ` +
  'map it to one of these under "statuses" in --mapping';

/** An event type in any letter case, with or without a colon. */
export function typeOf(cell: unknown): OpType | undefined {
  const type = typeof cell === 'string' ? cell.trim().replace(/^:/, '').toLowerCase() : '';
  return opTypes.find((one) => one === type);
}

export const isCallWord = (cell: Json): boolean =>
  typeof cell === 'string' && /^\s*(?:call|invocation|request|begin|start)\s*$/i.test(cell);

export const isReturnWord = (cell: Json): boolean =>
  typeof cell === 'string' && /^\s*(?:return|response|reply|end)\s*$/i.test(cell);

/** The field that marks a row as an invocation, if it is one. */
export function invocationField(fields: JsonObject): string | undefined {
  const names = Object.keys(fields);
  const isCall = (name: string): boolean => {
    if (!/^(?:type|event|event[ _]?type|kind|phase|stage)$/i.test(name) || !isCallWord(fields[name] ?? null))
      return false;
    const { f, start, end } = columnsOf(names.filter((other) => other !== name));
    return f !== undefined && (start === undefined || end === undefined);
  };
  return names.find((name) => typeOf(fields[name]) === 'invoke') ?? names.find(isCall);
}
