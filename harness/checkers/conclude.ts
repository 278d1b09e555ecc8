/** Builds verdicts from a checker's findings, and defines the reasons for `unknown` that several checkers share. */
import { isPhrase, message, withCoded, type Phrase } from '../contract/messages/index.ts';
import { unknownVerdict, type Verdict, type Anomaly } from '../contract/verdict.ts';
import { describeValue } from '../specs/describe.ts';
import { operationPhrase, valueSeenBy } from './describe.ts';
import { none, type ReadsFrom } from './readsFrom.ts';

/** Invalid if there are anomalies. Otherwise unknown if `reason` is given, and valid if not. */
export function conclude(anomalies: readonly Anomaly[], stats: Verdict['stats'], reason?: Phrase): Verdict {
  if (anomalies.length === 0 && reason !== undefined)
    return withCoded({ valid: 'unknown', anomalies, reason, stats });
  return { valid: anomalies.length === 0, anomalies, stats };
}

/** The verdict of a check on the reads-from relation. `find` returns the anomalies, or the reason why it gave up. */
export function checkReadsFrom(
  readsFrom: ReadsFrom | undefined,
  find: (readsFrom: ReadsFrom) => readonly Anomaly[] | Phrase,
): Verdict {
  if (!readsFrom) return unknownVerdict(notAccesses);
  const stats = { operations: readsFrom.length, sessions: readsFrom.sessionCount, keys: readsFrom.keyCount };
  const found = find(readsFrom);
  return isPhrase(found) ? conclude([], stats, found) : conclude(found, stats, setAsideReason(readsFrom));
}

/** Explains which operations were set aside, or returns undefined if none were. */
export function setAsideReason({ history, setAside }: ReadsFrom): Phrase | undefined {
  const { ambiguousReads, ambiguous, mismatches } = setAside;
  if (ambiguous) {
    const [read, first, second] = ambiguous;
    const seen = valueSeenBy(history.operation(read));
    const writer = operationPhrase(history.operation(first));
    const other = second === none ? message('initial-value') : operationPhrase(history.operation(second));
    const more = ambiguousReads > 1 ? message('more-ambiguous', { count: ambiguousReads - 1 }) : '';
    return message('ambiguous-read', {
      history: operationPhrase(history.operation(read)),
      seen: describeValue(seen),
      writer,
      other,
      more,
    });
  }
  if (mismatches > 0) return message('failed-comparisons', { count: mismatches });
  return undefined;
}

/** The reason given for a history with operations other than register accesses. */
export const notAccesses = message('not-accesses');

export const budgetUsedUp = message('out-of-budget');

export const memoryUsedUp = message('out-of-memory');
