/**
 * Isolation levels of transactions, each as what it forbids; a history is refused when it shows something forbidden.
 * A refusal is a proof, and `true` means that the level held: what reads do not tell, a search decides (`search/`).
 *
 *     strict-serializable ── strong-session-serializable ── serializable ─┬─ repeatable-read ────┬─ read-committed ── read-uncommitted
 *     (realtime)             (process)                                    └─ snapshot-isolation ─┘
 *
 * strong-snapshot-isolation and strong-session-snapshot-isolation stand between them in the same way.
 * Sources: Adya, "Weak Consistency" (1999), §4; Cerone & Gotsman (PODC 2016); Elle (VLDB 2020), §6.
 */
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { corruption, dependent, dirt, judge, orUndecided, phenomenaIn, type Phenomena } from './phenomena.ts';
import { type AnomalyKind, type CycleClass, splitKind } from './findings.ts';
import { leavesOpen, searched } from './search/index.ts';
import type { Promised } from './search/points.ts';
import type { OrderKind } from './successors.ts';
import type { Dialect } from './transactions.ts';
import { undecided, type Verdict } from '../../contract/verdict.ts';
import { type Analysis, analysisOf } from './analysis.ts';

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
  /** What an order of all transactions has to keep, for levels that promise one. */
  readonly promise?: Promised;
}

const nonAdjacent: readonly CycleClass[] = [...dependent, 'G-single', 'G-nonadjacent'];
const any: readonly CycleClass[] = [...nonAdjacent, 'G2-item'];

const snapshots = (order: OrderKind, meaning: string): Level => ({
  meaning,
  promise: { isSnapshot: true, order },
  anomalies: [...dirt, 'internal', 'lost-update'],
  classes: nonAdjacent,
  order,
});
const serial = (order: OrderKind, meaning: string): Level => ({
  meaning,
  promise: { isSnapshot: false, order },
  anomalies: [...dirt, 'internal', 'lost-update'],
  classes: any,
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
    anomalies: dirt,
    classes: dependent,
    order: 'none',
  },
  'repeatable-read': {
    meaning: 'data that a transaction has read is not overwritten until it commits (PL-2.99)',
    promise: { isSnapshot: false, order: 'none' },
    anomalies: [...dirt, 'lost-update'],
    classes: any,
    order: 'none',
  },
  'snapshot-isolation': snapshots(
    'none',
    'transactions read from a snapshot, and concurrent transactions never write the same key',
  ),
  serializable: serial('none', 'transactions appear to execute one at a time'),
  'strong-session-snapshot-isolation': snapshots(
    'process',
    'snapshot isolation, and every snapshot includes the session’s earlier transactions',
  ),
  'strong-session-serializable': serial(
    'process',
    'serializable in an order that respects each session’s order',
  ),
  'strong-snapshot-isolation': snapshots(
    'realtime',
    'snapshot isolation, and every snapshot includes all transactions that had completed',
  ),
  'strict-serializable': serial('realtime', 'serializable in an order that respects real time'),
};

/** The specs of which histories are judged, and how those are recorded. */
const dialects: Readonly<Record<string, Dialect>> = {
  'list-append': 'lists',
  'rw-register': 'registers',
  'long-fork': 'registers',
  append: 'single-lists',
};

/** Whether `isolation` judges histories of this spec. */
export function isTransactional(spec: SequentialSpec): boolean {
  return Object.hasOwn(dialects, spec.name);
}

/** The levels that a history with such an anomaly does not hold, the weakest first. */
export function levelsRefutedBy(kind: AnomalyKind): IsolationLevel[] {
  const [base, suffix] = splitKind(kind);
  return isolationLevels.filter((name) => {
    const { anomalies, classes, order } = levels[name];
    const counts = suffix === '' || order === 'realtime' || (order === 'process' && suffix === '-process');
    return counts && [...anomalies, ...classes].some((forbidden) => forbidden === base);
  });
}

/** The checker of a level for histories of `list-append`, `rw-register` or `append`. Near-linear in the history. */
export function isolation(level: IsolationLevel, spec: SequentialSpec): Checker {
  const dialect = dialects[spec.name];
  const { meaning } = levels[level];
  return {
    name: level,
    meaning,
    check: (history, budget) =>
      dialect === undefined
        ? undecided(`${spec.name} histories have no transactions`)
        : judge(history, dialect, budget, (analysis) => decided(levels[level], analysis, budget)),
  };
}

/** What the reads tell, in linear time; where that leaves something open, a search decides. */
function decided(level: Level, analysis: Analysis, budget: Budget): Verdict {
  const inferred = phenomenaIn(level, analysis, budget);
  const { promise, order } = level;
  if (inferred.valid !== true || !promise) return inferred;
  const isOpen = leavesOpen(analysis, promise);
  const verdict = isOpen ? searched(analysis, promise, inferred, budget) : inferred;
  const isHeld = isOpen && verdict.valid === true;
  if (isHeld || analysis.txns.dialect !== 'registers' || order === 'none') return verdict;
  // A key that contradicts an order by itself explains more than several together.
  const timed = orUndecided(() => timedVerdict(level, order, analysis.txns.history, budget));
  return timed.valid === false || verdict.valid === true ? timed : verdict;
}

/**
 * What a level promises of sessions, or of real time, it promises of every register, too: a transaction finds what the
 * last one had left, or something later. That tells more of the order of their values (`keyOrder.ts`), and whatever only
 * shows then has its kind from there.
 */
function timedVerdict(
  level: Level,
  order: 'process' | 'realtime',
  history: History,
  budget: Budget,
): Verdict {
  const keys = order === 'process' ? 'sequential' : 'linearizable';
  const { anomalies, ...verdict } = phenomenaIn(
    level,
    analysisOf(history, 'registers', budget, keys),
    budget,
  );
  const named = (kind: string): string => `${splitKind(kind)[0]}-${order}`;
  return { ...verdict, anomalies: anomalies.map((anomaly) => ({ ...anomaly, kind: named(anomaly.kind) })) };
}
