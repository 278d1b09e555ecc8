/**
 * Detects statuses recorded with too much certainty: `fail` after a timeout, a refusal that only a status shows, or `ok` with a
 * response that may be an error.
 */
import { isObject, type Json } from '../../base/json.ts';
import { decodeError, returnedFalse } from '../../contract/operationError.ts';
import { failType, infoType, okType } from '../../history/columns/events.ts';
import { History } from '../../history/columns/history.ts';
import { falseId, nullId, trueId } from '../../history/columns/interner.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { retireProcesses } from '../../history/formats/retiredProcesses.ts';
import { infallible } from '../../history/tables/flags.ts';
import { failureWords } from '../../history/tables/statuses.ts';
import { describeValue, elideMiddle } from '../../specs/describe.ts';
import type { CheckInput } from '../input.ts';
import { distinct, isNumber } from '../shapes.ts';
import { isNullToken, kindsOf, valueFlow } from '../valueFlow.ts';
import type { Alternative } from './alternatives.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

/** Errors after which a request may or may not have taken effect. */
const indefinite =
  /time[-_ ]?out|timed[-_ ]?out|deadline|reset|broken pipe|hang ?up|hung up|\beof\b|closed|aborted connection|\b50[0234]\b/i;
/** Responses to an acquire that could mean either granted or still waiting. */
const waiting = /held|taken|lock|wait|queue|pending|already/i;

/** The same history with all such outcomes changed to `info`. O(events). */
export function* uncertainOutcomes(input: CheckInput, valid: boolean): Iterable<Alternative> {
  if (valid) return;
  const { operations, events, reading } = input.history;
  const whyUncertain = uncertaintyExplainer(input);
  const type = Uint8Array.from(events.type);
  let choice: Phrase | undefined;
  for (const [row, at] of operations.completion.entries()) {
    const reason = type[at] === okType || type[at] === failType ? whyUncertain(row, at) : undefined;
    if (reason !== undefined) type[at] = infoType;
    choice ??= reason;
  }
  if (choice === undefined) return;
  yield {
    choice,
    apply: () => ({ ...input, history: new History(retireProcesses({ ...events, type }).events, reading) }),
  };
}

/** Returns a function that explains why the outcome of operation `row`, completed at event `at`, is uncertain. */
function uncertaintyExplainer(input: CheckInput): (row: number, at: number) => Phrase | undefined {
  const { history, spec, options } = input;
  const { operations, events } = history;
  const kinds = kindsOf(history, spec);
  const suspects = suspectValues(input);
  const isLock = spec.name === 'lock' && options.mapping.spec === undefined;
  const isGrant = (row: number): boolean =>
    operations.outcome[row] === okOutcome && operations.output[row] !== operations.input[row];
  const hasGrants = distinct(history, 'acquire', 'output', isGrant).some(
    (id) => id !== nullId && id !== falseId,
  );
  return (row, at) => {
    const [f, error = ''] = [events.fNames.get(operations.f[row] ?? 0), events.errors.of(at)];
    const [given, result = nullId, isOk] = [
      operations.input[row],
      operations.output[row],
      events.type[at] === okType,
    ];
    const returned = (): Phrase =>
      message('check.returned', { f, value: describeValue(events.values.get(result)), at });
    if (kinds[operations.f[row] ?? 0] === 'read')
      return isOk && suspects.has(result)
        ? message('check.suspect-value', { returned: returned(), advice: suspects.get(result)! })
        : undefined;
    if (indefinite.test(error))
      return message('check.indefinite-error', {
        f,
        type: isOk ? 'ok' : 'fail',
        error: elideMiddle(error),
        at,
      });
    // A run that marks what it assumed has stated the rest. Otherwise, only the run's folder tells.
    const mayBeAssumed = events.assumed === undefined && events.refusals?.has(at) === true;
    if (mayBeAssumed && (decodeError(error).code === 'status' || error === returnedFalse(f)))
      return message('check.unstated-refusal', { f, error: elideMiddle(error), at });
    if (
      isOk &&
      result === falseId &&
      given !== falseId &&
      infallible.test(f) &&
      spec.name !== 'bounded-counter'
    )
      return message('check.false-result', { returned: returned() });
    if (!isOk || !isLock || f !== 'acquire') return undefined;
    const response = events.values.get(result);
    const isAmbiguous =
      response === null
        ? hasGrants
        : result !== given && typeof response === 'string' && waiting.test(response);
    return isAmbiguous ? message('check.unclear-grant', { returned: returned() }) : undefined;
  };
}

/**
 * Advice, by value id, for values that were never written and either look like errors or were returned by a write.
 */
function suspectValues({ history, spec }: CheckInput): Map<number, Phrase> {
  const { values } = history.events;
  const { written, unwritten } = valueFlow(history, spec);
  const scalars =
    unwritten.size === 0
      ? []
      : [...written].flatMap((id) => values.get(id)).filter((value) => typeof value !== 'object');
  const areNumbers = scalars.length > 0 && scalars.every(isNumber);
  // If the written values are numbers, 500 is a plausible value and any text is an error.
  const isError = (value: Json): boolean => {
    if (typeof value === 'object')
      return isObject(value) && Object.keys(value).some((name) => /^err/i.test(name));
    return (
      typeof value !== 'boolean' &&
      !isNullToken(value) &&
      (areNumbers ? !isNumber(value) : failureWords.test(String(value)))
    );
  };
  const echoed = new Set(
    spec.accesses ? ['write', 'put'].flatMap((f) => distinct(history, f, 'output')) : [],
  );
  const suspects = new Map<number, Phrase>();
  for (const id of unwritten.keys())
    if (isError(values.get(id))) suspects.set(id, message('check.record-as-fail'));
    else if (id > trueId && echoed.has(id)) suspects.set(id, message('check.record-in-invocation'));
  return suspects;
}
