/**
 * Transaction isolation levels, each defined by the anomalies it forbids. Both results are exact: `false` comes with
 * a proof, and `true` means that the level held. A search (`search/`) decides whatever the reads leave undetermined.
 *
 *     strict-serializable ── strong-session-serializable ── serializable ─┬─ repeatable-read ────┬─ read-committed ── read-uncommitted
 *     (realtime)             (process)                                    └─ snapshot-isolation ─┘
 *
 * strong-snapshot-isolation and strong-session-snapshot-isolation strengthen snapshot-isolation in the same way.
 * Sources: Adya, "Weak Consistency" (1999), §4; Cerone & Gotsman (PODC 2016); Elle (VLDB 2020), §6.
 */
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import {
  corruption,
  g1Classes,
  dirtyReads,
  checkTransactions,
  orUnknown,
  phenomenaIn,
  type Phenomena,
} from './phenomena.ts';
import { type AnomalyKind, type CycleClass, splitKind } from './findings.ts';
import { needsSearch, searchVerdict } from './search/index.ts';
import type { PromisedOrder } from './search/points.ts';
import type { OrderKind } from './successors.ts';
import type { Dialect, Transactions } from './transactions.ts';
import { unknownVerdict, type Verdict } from '../../contract/verdict.ts';
import { type Analysis, analysisOf, withOpenAborted } from './analysis.ts';

export const isolationLevels = [
  'read-uncommitted',
  'read-committed',
  'repeatable-read',
  'snapshot-isolation',
  'serializable',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
  'strong-snapshot-isolation',
  'strict-serializable',
] as const;
export type IsolationLevel = (typeof isolationLevels)[number];

interface Level extends Phenomena {
  readonly meaning: string;
  /** Constraints on the total order of transactions, for levels that guarantee one. */
  readonly promise?: PromisedOrder;
}

const nonAdjacent: readonly CycleClass[] = [...g1Classes, 'G-single', 'G-nonadjacent'];
const allClasses: readonly CycleClass[] = [...nonAdjacent, 'G2-item'];

const snapshotLevel = (order: OrderKind, meaning: string): Level => ({
  meaning,
  promise: { isSnapshot: true, order },
  anomalies: [...dirtyReads, 'internal', 'lost-update'],
  classes: nonAdjacent,
  order,
});
const serialLevel = (order: OrderKind, meaning: string): Level => ({
  meaning,
  promise: { isSnapshot: false, order },
  anomalies: [...dirtyReads, 'internal', 'lost-update'],
  classes: allClasses,
  order,
});

const levels: Readonly<Record<IsolationLevel, Level>> = {
  'read-uncommitted': {
    meaning: 'the writes of two transactions do not interleave (PL-1)',
    anomalies: corruption,
    classes: ['G0'],
    order: 'none',
  },
  'read-committed': {
    meaning: 'transactions read only committed data (PL-2)',
    anomalies: dirtyReads,
    classes: g1Classes,
    order: 'none',
  },
  'repeatable-read': {
    meaning: 'until a transaction commits, no other overwrites the data it has read (PL-2.99)',
    promise: { isSnapshot: false, order: 'none' },
    anomalies: [...dirtyReads, 'lost-update'],
    classes: allClasses,
    order: 'none',
  },
  'snapshot-isolation': snapshotLevel(
    'none',
    'transactions read from a snapshot, and concurrent transactions never write the same key',
  ),
  serializable: serialLevel('none', 'transactions appear to execute one at a time'),
  'strong-session-snapshot-isolation': snapshotLevel(
    'process',
    'snapshot isolation, and every snapshot includes the session’s earlier transactions',
  ),
  'strong-session-serializable': serialLevel(
    'process',
    'serializable in an order that respects each session’s order',
  ),
  'strong-snapshot-isolation': snapshotLevel(
    'realtime',
    'snapshot isolation, and every snapshot includes all transactions that had completed',
  ),
  'strict-serializable': serialLevel('realtime', 'serializable in an order that respects real time'),
};

/** The supported specs and the dialect of each. */
const dialects: Readonly<Record<string, Dialect>> = {
  'list-append': 'lists',
  'rw-register': 'registers',
  'long-fork': 'registers',
  append: 'single-lists',
};

/** Whether `isolation` can check histories of this spec. */
export function isTransactional(spec: SequentialSpec): boolean {
  return Object.hasOwn(dialects, spec.name);
}

/** The levels that an anomaly of this kind violates, weakest first. */
export function levelsRefutedBy(kind: AnomalyKind): IsolationLevel[] {
  const [base, suffix] = splitKind(kind);
  return isolationLevels.filter((name) => {
    const { anomalies, classes, order } = levels[name];
    const counts = suffix === '' || order === 'realtime' || (order === 'process' && suffix === '-process');
    return counts && [...anomalies, ...classes].some((forbidden) => forbidden === base);
  });
}

/** The checker for one level, on `list-append`, `rw-register` or `append` histories. Near-linear in the history. */
export function isolation(level: IsolationLevel, spec: SequentialSpec, initial: Json = null): Checker {
  const dialect = dialects[spec.name];
  const { meaning } = levels[level];
  return {
    name: level,
    meaning,
    evidence: storedData,
    check: (history, budget) =>
      dialect === undefined
        ? unknownVerdict(message('no-transactions', { name: spec.name }))
        : checkTransactions(history, { dialect, initial }, budget, (analysis) =>
            decide(levels[level], analysis, budget),
          ),
  };
}

/** Runs linear-time inference, then searches if the result is inconclusive. */
function decide(level: Level, analysis: Analysis, budget: Budget): Verdict {
  const inferred = phenomenaIn(level, analysis, budget);
  const { promise, order } = level;
  if (inferred.valid === false && !level.anomalies.includes('G1a'))
    return phenomenaIn(level, withOpenAborted(analysis, budget), budget);
  if (inferred.valid !== true || !promise) return inferred;
  const isOpen = needsSearch(analysis, promise);
  const verdict = isOpen ? searchVerdict(analysis, promise, inferred, budget) : inferred;
  const isHeld = isOpen && verdict.valid === true;
  if (isHeld || analysis.txns.dialect !== 'registers' || order === 'none') return verdict;
  // A violation on a single key is easier to understand than one that spans several.
  const byKey = orUnknown(() => checkKeyOrder(level, order, analysis.txns, budget));
  return byKey.valid === false || verdict.valid === true ? byKey : verdict;
}

/**
 * A level's session or real-time guarantee also holds for each register: a transaction sees the value left by its
 * predecessor, or a later one. This constrains the version order further (`keyOrder.ts`). Anomalies found this way
 * get the suffix `-process` or `-realtime`.
 */
function checkKeyOrder(
  level: Level,
  order: 'process' | 'realtime',
  { history, initial }: Transactions,
  budget: Budget,
): Verdict {
  const keys = order === 'process' ? 'sequential' : 'linearizable';
  const { anomalies, ...verdict } = phenomenaIn(
    level,
    analysisOf(history, 'registers', budget, keys, initial),
    budget,
  );
  const withSuffix = (kind: string): string => `${splitKind(kind)[0]}-${order}`;
  return {
    ...verdict,
    anomalies: anomalies.map((anomaly) => ({ ...anomaly, kind: withSuffix(anomaly.kind) })),
  };
}
