/**
 * Write order (Jepsen's `comments` and `causal-reverse`): a read that sees a write must see every write acknowledged
 * before that write started. Values are never removed, so each read is checked on its own: its latest value
 * determines which others it must contain.
 */
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { failOutcome, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker } from '../checker.ts';
import { budgetUsedUp } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { readGroupsOf, describeBriefly, asList, notAList } from './responses.ts';
import { Elements } from './elements.ts';
import type { Findings } from './findings.ts';
import { objectChecker } from './objectChecker.ts';
import { inOrderOfEnd, rowsByKey } from './rows.ts';

/** Checks `write-order`. O(writes) per distinct response. */
export function writeOrder(spec: SequentialSpec): Checker {
  return objectChecker(
    {
      name: 'write-order',
      evidence: storedData,
      meaning: message('checks-write-order'),
      requires: spec,
    },
    (history, findings, budget) => {
      let results = 0;
      for (const rows of rowsByKey(history, spec)) {
        const writes = writesOf(history, rows);
        for (const { id, firstRow } of readGroupsOf(history, rows, false)) {
          const list = asList(history.events.values.get(id));
          if (!list) findings.markUnknown(notAList(history, firstRow));
          else if (!budget.spend(list.length + writes.acknowledged.length)) return budgetUsedUp;
          else {
            results++;
            const shown = new Set(list.map((value) => writes.values.idOf(value)));
            reportMissing(history, findings, writes, shown, firstRow);
          }
        }
      }
      if (results === 0) findings.markUnknown(message('nothing-read'));
      return { answers: results, missing: findings.count('missing-write') };
    },
  );
}

interface Writes {
  readonly values: Elements;
  /** Per value: its first write. */
  readonly first: readonly number[];
  /** Rows of the acknowledged writes, in completion order. */
  readonly acknowledged: readonly number[];
}

function writesOf({ operations, events }: History, rows: Int32Array): Writes {
  const write = events.fNames.find('write');
  const tried = [...rows].filter(
    (row) => operations.f[row] === write && operations.outcome[row] !== failOutcome,
  );
  const values = new Elements();
  const first: number[] = [];
  // Rows are in invocation order.
  for (const row of tried) first[values.idOf(events.values.get(operations.input[row] ?? 0))] ??= row;
  const acknowledged = tried.filter((row) => operations.outcome[row] === okOutcome);
  return {
    values,
    first,
    acknowledged: [...inOrderOfEnd(operations, acknowledged)].map((at) => acknowledged[at] ?? 0),
  };
}

/** Reports the first write that a read misses even though it contains a later one. */
function reportMissing(
  history: History,
  findings: Findings,
  { values, first, acknowledged }: Writes,
  shown: ReadonlySet<number>,
  read: number,
): void {
  const { start, end, input } = history.operations;
  const startOf = (row: number | undefined): number => (row === undefined ? -1 : (start[row] ?? 0));
  let latest: number | undefined;
  for (const value of shown) if (startOf(first[value]) > startOf(latest)) latest = first[value];
  if (latest === undefined) return;
  const valueOf = (row: number): number => values.idOf(history.events.values.get(input[row] ?? 0));
  const before = acknowledged.findIndex((row) => (end[row] ?? 0) >= startOf(latest));
  const missed = acknowledged
    .slice(0, before === -1 ? undefined : before)
    .find((row) => !shown.has(valueOf(row)));
  if (missed === undefined) return;
  const [missing, seen] = [missed, latest].map((row) => describeBriefly(values.get(valueOf(row))));
  findings.add(
    'missing-write',
    [read, missed, latest],
    (reading, earlier, later) =>
      `${reading} contains ${seen} but not ${missing}, although ${earlier} was acknowledged before ${later} started`,
  );
}
