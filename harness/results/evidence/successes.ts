/** The evidence that the operations on which a guarantee depends succeeded at least once. */
import type { Checker } from '../../checkers/checker.ts';
import { conclude } from '../../checkers/conclude.ts';
import { idsOf } from '../../checkers/objects/rows.ts';
import { outcomesByF, type Outcomes } from '../../checkers/stats.ts';
import { listOf, message, phraseOf, withCoded } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import { okType } from '../../history/columns/events.ts';
import type { History } from '../../history/columns/history.ts';
import { failOutcome, noEvent, okOutcome, openOutcome } from '../../history/columns/operations.ts';
import { canonicalName } from '../../history/operationNames.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';
import { causeOf, quoted } from './errors.ts';
import { transactionGap } from './transactions.ts';

/** Reports the outcomes of each kind of operation in a run's results. It is unknown if there is a `kindGap`. */
export function statsExcusing(rejected: readonly string[]): Checker {
  return {
    name: 'stats',
    ...withCoded({ meaning: message('checks-successes') }),
    evidence: ['success', 'final-read'],
    check: (history) => {
      const counts = [...outcomesByF(history)].flatMap(([f, outcomes]) =>
        Object.entries(outcomes).map(([outcome, count]) => [`${f} ${outcome}`, count as number] as const),
      );
      const gap = kindGap(history, rejected);
      return conclude([], Object.fromEntries(counts), gap && phraseOf(gap, gap.text));
    },
  };
}

export const stats = statsExcusing([]);

/** The gap of a history in which some kind of operation never succeeded, unless it is meant to be `rejected`. O(operations). */
export function kindGap(history: History, rejected: readonly string[] = []): Gap | undefined {
  const counts = [...outcomesByF(history)];
  if (counts.length === 0) return withCoded({ code: 'no-success', text: message('empty-history') });
  const unsuccessful = counts.filter(([f, { ok }]) => ok === 0 && !rejected.includes(f));
  return gapOf(history, unsuccessful) ?? transactionGap(history);
}

/** Operations that neither store data nor show it. */
const incidental: readonly string[] = ['commit', 'committed', 'release', 'grant', 'revoke'];
/** Operations that show data, although a spec may not list them as observers. */
const showing: readonly string[] = ['read', 'get', 'dequeue', 'pop'];

/** Whether operations of this kind show the stored data. */
export function showsData(f: string, observers: readonly string[]): boolean {
  return observers.includes(f) || showing.includes(canonicalName(f) ?? '');
}

/**
 * The gap of a history that tried to read and never could, or tried to write and never could. One kind of each is
 * enough: a register is tested by its writes even if every cas lost. O(operations).
 */
export function roleGap(
  history: History,
  { observers, holdsIfAllFailed }: Pick<CheckPlan, 'observers' | 'holdsIfAllFailed'>,
): Gap | undefined {
  const { operations, events } = history;
  if (holdsIfAllFailed === true && operations.outcome.every((one) => one === failOutcome)) return undefined;
  const kinds = [...outcomesByF(history)].filter(([f]) => !incidental.includes(f));
  const reads = kinds.filter(([f]) => showsData(f, observers));
  const writes = kinds.filter(([f]) => !showsData(f, observers));
  // A nil read may be treated as carrying no information, but it did succeed.
  const isOk = (row: number): boolean =>
    operations.outcome[row] === okOutcome || events.type[operations.completion[row] ?? noEvent] === okType;
  const [readRows, writeRows] = [rowsOf(history, namesOf(reads)), rowsOf(history, namesOf(writes))];
  // A write with an unknown outcome is tested by a read that returns data.
  const isWritten =
    writeRows.some(isOk) ||
    (writeRows.some((row) => operations.outcome[row] === openOutcome) &&
      readRows.some((row) => returnsData(history, row)));
  return (
    gapOf(history, [...(readRows.some(isOk) ? [] : reads), ...(isWritten ? [] : writes)]) ??
    transactionGap(history)
  );
}

type Kinds = readonly (readonly [f: string, outcomes: Outcomes])[];

function gapOf(history: History, kinds: Kinds): Gap | undefined {
  if (kinds.length === 0) return undefined;
  const tried = kinds.map(([f, { fail, info }]) => message('operation-counts', { f, fail, info }));
  const cause = causeOf(history, rowsOf(history, namesOf(kinds)));
  return withCoded({
    code: 'no-success',
    text: message('no-success', { tried: listOf(tried, 'or'), cause: quoted(cause) }),
    operations: namesOf(kinds),
    ...cause,
  });
}

const namesOf = (kinds: Kinds): readonly string[] => kinds.map(([f]) => f);

/** The operations with these names. */
export function rowsOf(history: History, names: readonly string[]): readonly number[] {
  const ids = idsOf(history, names);
  const rows: number[] = [];
  history.operations.f.forEach((id, row) => {
    if (ids.has(id)) rows.push(row);
  });
  return rows;
}

/** What reads return before any write, as JSON. */
const emptyValues: readonly string[] = ['null', '0', '""', '[]', '{}'];

/** Whether this read succeeded with anything but an empty value. */
export function returnsData({ operations, events }: History, row: number): boolean {
  return (
    operations.outcome[row] === okOutcome &&
    !emptyValues.includes(JSON.stringify(events.values.get(operations.output[row] ?? 0)))
  );
}
