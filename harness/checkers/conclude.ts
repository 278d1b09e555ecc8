/** Builds verdicts from a checker's findings, and defines the reasons for `unknown` that several checkers share. */
import { unknownVerdict, type Verdict, type Anomaly } from '../contract/verdict.ts';
import { describeValue } from '../specs/describe.ts';
import { describeOperation, valueSeenBy, counted } from './describe.ts';
import { none, type ReadsFrom } from './readsFrom.ts';

/** Invalid if there are anomalies. Otherwise unknown if `reason` is given, and valid if not. */
export function conclude(anomalies: readonly Anomaly[], stats: Verdict['stats'], reason?: string): Verdict {
  if (anomalies.length === 0 && reason !== undefined) return { valid: 'unknown', anomalies, reason, stats };
  return { valid: anomalies.length === 0, anomalies, stats };
}

/** The verdict of a check on the reads-from relation. `find` returns the anomalies, or the reason why it gave up. */
export function checkReadsFrom(
  readsFrom: ReadsFrom | undefined,
  find: (readsFrom: ReadsFrom) => readonly Anomaly[] | string,
): Verdict {
  if (!readsFrom) return unknownVerdict(notAccesses);
  const stats = { operations: readsFrom.length, sessions: readsFrom.sessionCount, keys: readsFrom.keyCount };
  const found = find(readsFrom);
  return typeof found === 'string'
    ? conclude([], stats, found)
    : conclude(found, stats, setAsideReason(readsFrom));
}

/** Explains which operations were set aside, or returns undefined if none were. */
export function setAsideReason({ history, setAside }: ReadsFrom): string | undefined {
  const { ambiguousReads, ambiguous, mismatches } = setAside;
  if (ambiguous) {
    const [read, first, second] = ambiguous;
    const seen = valueSeenBy(history.operation(read));
    const writer = describeOperation(history.operation(first));
    const other = second === none ? 'the initial value' : describeOperation(history.operation(second));
    const more =
      ambiguousReads > 1
        ? `; ${counted(ambiguousReads - 1, 'other read')} ${ambiguousReads === 2 ? 'is' : 'are'} ambiguous too`
        : '';
    return (
      `reads cannot be matched to writes: ${describeOperation(history.operation(read))} saw ` +
      `${describeValue(seen)}, which may come from ${writer} or from ${other}${more}`
    );
  }
  if (mismatches > 0)
    return `this check cannot handle the ${counted(mismatches, 'cas operation')} whose comparison failed: a failed comparison does not reveal the current value`;
  return undefined;
}

/** The reason given for a history with operations other than register accesses. */
export const notAccesses =
  'this check supports only read, write and cas on single values, and the history has other operations';

export const budgetUsedUp = 'the check ran out of budget';

export const memoryUsedUp =
  'the search reached its memory limit, so more time will not help (try unique values, or fewer concurrent clients per key)';
