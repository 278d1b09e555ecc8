/**
 * Outcomes recorded with too much certainty: `fail` for a timeout, or `ok` for an update that returned false or a read
 * that returned an error. A violation that depends on one of these makes the verdict unknown.
 */
import { failType, infoType, okType } from '../../../history/columns/events.ts';
import { History } from '../../../history/columns/history.ts';
import { falseId, nullId } from '../../../history/columns/interner.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { retireProcesses } from '../../../history/formats/retiredProcesses.ts';
import { describeValue, withoutMiddle } from '../../../specs/describe.ts';
import type { SequentialSpec } from '../../../specs/spec.ts';
import { suspectResponses } from './responses.ts';

/** Errors after which a request may or may not have taken effect. */
const unclear =
  /time[-_ ]?out|timed[-_ ]?out|deadline|reset|broken pipe|hang ?up|hung up|\beof\b|closed|aborted connection|\b50[0234]\b/i;

/** Operations that cannot fail in their spec, so `false` means either an error or that nothing changed. */
const alwaysSucceed = ['write', 'put', 'add', 'append', 'enqueue', 'push', 'send'];

export interface RelaxedHistory {
  readonly history: History;
  readonly reason: string;
}

/** The same history with these outcomes changed to `info`; undefined if there are none. O(events). */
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
      reason ??=
        `${name} returned ` +
        `${describeValue(events.values.get(output[row] ?? nullId))} (op ${at}), which was never written; ${why}`;
    } else if (unclear.test(error))
      reason ??=
        `${name} is recorded as ${type[at] === okType ? 'ok' : 'fail'} with error ` +
        `'${withoutMiddle(error)}' (op ${at}), so it may or may not have taken effect; record ` +
        'such outcomes as info, and use fail only for operations that definitely had no effect';
    else if (
      outcome[row] === okOutcome &&
      output[row] === falseId &&
      input[row] !== falseId &&
      puts.has(f[row] ?? 0)
    )
      reason ??=
        `${name} returned false (op ${at}); if that means it failed, ` +
        'record it as fail, or as info if the outcome is unknown';
    else continue;
    type[at] = infoType;
  }
  return reason === undefined
    ? undefined
    : { history: new History(retireProcesses({ ...events, type }).events, reading), reason };
}
