/**
 * Outcomes that say too much: whoever writes `fail` for a timeout says that something certainly did not happen, and whoever
 * writes `ok` where an addition answered false, or a read an error, that it did. What is wrong only because of that is undecided.
 */
import { failType, infoType, okType } from '../../../history/columns/events.ts';
import { History } from '../../../history/columns/history.ts';
import { falseId, nullId } from '../../../history/columns/interner.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { retireProcesses } from '../../../history/formats/retiredProcesses.ts';
import { describeValue, withoutMiddle } from '../../../specs/describe.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { suspectResponses } from './responses.ts';

/** After these words nobody knows whether a request was carried out. */
const unclear =
  /time[-_ ]?out|timed[-_ ]?out|deadline|reset|broken pipe|hang ?up|hung up|\beof\b|closed|aborted connection|\b50[0234]\b/i;

/** What always succeeds by its spec: false is no answer to it, or says that nothing had to be done. */
const alwaysSucceed = ['write', 'put', 'add', 'append', 'enqueue', 'push', 'send'];

export interface RelaxedHistory {
  readonly history: History;
  readonly reason: string;
}

/** The same history with these outcomes open; undefined where there are none. O(events). */
export function withIndeterminateOutcomes(
  { operations, events, reading }: History,
  { observers, accesses }: SequentialSpec,
): RelaxedHistory | undefined {
  const { f, outcome, input, output, completion } = operations;
  const { fNames, errors } = events;
  const reads = new Set([...observers, 'dequeue', 'pop'].map((name) => fNames.find(name)));
  const whyNoValue = suspectResponses({ operations, events }, reads, accesses !== undefined);
  const puts = new Set(alwaysSucceed.map((name) => fNames.find(name)));
  const type = Uint8Array.from(events.type);
  let reason: string | undefined;
  for (let row = 0; row < operations.length; row++) {
    const at = completion[row] ?? 0;
    if (type[at] !== failType && type[at] !== okType) continue;
    const name = fNames.get(f[row] ?? 0);
    const error = errors.of(at) ?? '';
    if (reads.has(f[row] ?? 0)) {
      const why = outcome[row] === okOutcome ? whyNoValue(output[row] ?? nullId) : undefined;
      if (why === undefined) continue;
      reason ??= `${name} answered ${describeValue(events.values.get(output[row] ?? nullId))} (op ${at}), which nothing wrote; ${why}`;
    } else if (unclear.test(error))
      reason ??=
        `${name} ${type[at] === okType ? 'is ok' : 'failed'} with '${withoutMiddle(error)}' (op ${at}), which leaves open whether it was carried out; ` +
        `such outcomes are info, and only what certainly did not happen is fail`;
    else if (
      outcome[row] === okOutcome &&
      output[row] === falseId &&
      input[row] !== falseId &&
      puts.has(f[row] ?? 0)
    )
      reason ??= `${name} answered false (op ${at}), which may say that it failed; then its outcome is fail, or info if nobody knows`;
    else continue;
    type[at] = infoType;
  }
  return reason === undefined
    ? undefined
    : { history: new History(retireProcesses({ ...events, type }).events, reading), reason };
}
