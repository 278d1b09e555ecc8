/**
 * The consistency levels: what each implies, and which checker decides it for a given sequential spec. A history that
 * satisfies a level also satisfies every level that it implies, so users only need to see the strongest ones.
 *
 *     strict-serializable ─┬─ strong-session-serializable ─┬─ serializable ── snapshot-isolation
 *                          │                               └─ strong-session-snapshot-isolation
 *                          ├─ strong-snapshot-isolation ── strong-session-snapshot-isolation ─┬─ snapshot-isolation
 *                          │                                                                  └─ transactional-causal
 *                          └─ linearizable ─┬─ regular ── no-lost-writes
 *                                           ├─ convergence, mutual-exclusion, never-oversold
 *                                           └─ sequential ─┬─ ccv ─┬─ monotonic-reads
 *                                                          │       └─ cc
 *                                                          └─ cm ──┬─ cc ─── writes-follow-reads, read-your-writes,
 *                                                                  │         monotonic-writes
 *                                                                  └─ pram ─ monotonic-reads, read-your-writes,
 *                                                                            monotonic-writes
 *
 *     snapshot-isolation and transactional-causal ── read-atomic ── read-committed ── read-uncommitted
 *
 * The diagram holds for the checkers as implemented, and a fuzz test verifies that no checker rejects a history that
 * a stronger one accepts. Some edges are absent on purpose:
 * - Causal consistency includes session order, so isolation levels that ignore sessions do not imply it.
 * - cc does not imply monotonic reads. It lets a session reorder concurrent writes for each read, so the session may
 *   read 1, 2 and then 1 again. ccv and PRAM forbid that.
 * - A regular register shows a session its own writes, but its checker ignores the value that an open cas matched.
 *
 * Sources: Jepsen's hierarchy of consistency models; Bouajjani et al. (POPL 2017) for cc, ccv and cm; Brzezinski et
 * al. (2004) for the session guarantees. These checkers test only what clients can observe, so here the four session
 * guarantees together are weaker than causal consistency.
 */
import type { Guarantee } from '../contract/guarantee.ts';
import { shareOf } from '../checkers/budget.ts';
import { causal, type CausalLevel } from '../checkers/causal/causal.ts';
import type { Checker } from '../checkers/checker.ts';
import { linearizable } from '../checkers/linearizable/linearizable.ts';
import { isListLevel, listLevel } from '../checkers/lists/listLevel.ts';
import * as objects from '../checkers/objects/index.ts';
import { earlierValidVerdict } from '../checkers/sequential/bySpec.ts';
import { sequential } from '../checkers/sequential/sequential.ts';
import { sessionGuarantee, type SessionLevel } from '../checkers/sessions/sessionGuarantee.ts';
import { regular } from '../checkers/staleness/regular.ts';
import { staleness } from '../checkers/staleness/staleness.ts';
import { isolation, isTransactional, type IsolationLevel } from '../checkers/transactions/isolation.ts';
import {
  hasVisibility,
  visibility,
  type VisibilityLevel,
} from '../checkers/transactions/visibility/index.ts';
import { partitioned } from '../history/partitioned.ts';
import { linearizableFirst, remembered } from './linearizableFirst.ts';
import { orReplayed } from './repeatedValues.ts';
import { append } from '../specs/kv.ts';
import { log } from '../specs/log.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { withInitialState, requiringEmptyStart, type Subject } from './initialState.ts';

export type { Subject } from './initialState.ts';

interface Level {
  /** The levels that this level directly implies. */
  readonly implies: readonly Guarantee[];
  /** The level's checker, or null if the level does not apply to this spec (e.g. mutual exclusion for a register). */
  checker(subject: Subject): Checker | null;
}

/**
 * All levels, in the order in which they are checked: linear and polynomial checks before searches, and a level
 * before those that its violation would refute. Linearizability comes first, because it usually takes near-linear
 * time, and if it holds, no other level needs checking.
 */
const levels: Readonly<Record<Guarantee, Level>> = {
  linearizable: {
    implies: ['regular', 'sequential', 'convergence', 'mutual-exclusion', 'never-oversold'],
    checker: singleObjectLevel(linearizableOf),
  },
  'strict-serializable': {
    implies: ['strong-session-serializable', 'strong-snapshot-isolation', 'linearizable'],
    checker: strictSerializable,
  },
  'mutual-exclusion': {
    implies: [],
    checker: (subject) =>
      lockSpecs.has(subject.spec.name) ? objects.mutualExclusion(subject.spec, initialOption(subject)) : null,
  },
  'never-oversold': {
    implies: [],
    checker: (subject) =>
      stockSpecs.has(subject.spec.name) ? objects.neverOversold(subject.spec, initialOption(subject)) : null,
  },
  convergence: {
    implies: [],
    // Polls can start and end at any offset, so a difference between two of them proves nothing.
    checker: (subject) =>
      subject.spec.name === log.name
        ? null
        : singleObjectLevel(({ spec }) => objects.convergence(spec))(subject),
  },
  'no-lost-writes': {
    implies: [],
    checker: singleObjectLevel((subject) => objects.noLostWrites(subject.spec, subject)),
  },
  'read-your-writes': { implies: [], checker: sessionLevel('read-your-writes') },
  'monotonic-reads': { implies: [], checker: sessionLevel('monotonic-reads') },
  'monotonic-writes': { implies: [], checker: sessionLevel('monotonic-writes') },
  'writes-follow-reads': { implies: [], checker: sessionLevel('writes-follow-reads') },
  pram: {
    implies: ['read-your-writes', 'monotonic-reads', 'monotonic-writes'],
    checker: causalLevel('pram'),
  },
  cc: {
    implies: ['read-your-writes', 'monotonic-writes', 'writes-follow-reads'],
    checker: causalLevel('cc'),
  },
  ccv: { implies: ['cc', 'monotonic-reads'], checker: causalLevel('ccv') },
  regular: {
    implies: ['no-lost-writes'],
    checker: (subject) => (subject.spec.accesses ? regular(subject.spec, initialOption(subject)) : null),
  },
  'read-uncommitted': { implies: [], checker: isolationLevel('read-uncommitted') },
  'read-committed': { implies: ['read-uncommitted'], checker: isolationLevel('read-committed') },
  'read-atomic': { implies: ['read-committed'], checker: visibilityLevel('read-atomic') },
  'transactional-causal': { implies: ['read-atomic'], checker: visibilityLevel('transactional-causal') },
  'snapshot-isolation': { implies: ['read-atomic'], checker: isolationLevel('snapshot-isolation') },
  'strong-snapshot-isolation': {
    implies: ['strong-session-snapshot-isolation'],
    checker: isolationLevel('strong-snapshot-isolation'),
  },
  'strong-session-snapshot-isolation': {
    implies: ['snapshot-isolation', 'transactional-causal'],
    checker: isolationLevel('strong-session-snapshot-isolation'),
  },
  'strong-session-serializable': {
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    checker: isolationLevel('strong-session-serializable'),
  },
  serializable: { implies: ['snapshot-isolation'], checker: isolationLevel('serializable') },
  cm: { implies: ['cc', 'pram'], checker: causalLevel('cm') },
  sequential: {
    implies: ['ccv', 'cm'],
    checker: singleObjectLevel((subject) =>
      withInitialState((spec) => sequential(spec, initialOption(subject)), subject),
    ),
  },
};

export const levelsByCost = Object.keys(levels) as readonly Guarantee[];

/** Whether every history that satisfies `stronger` also satisfies `weaker`. A level implies itself. */
export function implies(stronger: Guarantee, weaker: Guarantee): boolean {
  return implied.get(stronger)?.has(weaker) === true;
}

/** The transitive closure of the implications. */
const implied = new Map(levelsByCost.map((level) => [level, impliedBy(level)]));

function impliedBy(level: Guarantee): ReadonlySet<Guarantee> {
  return new Set([level, ...levels[level].implies.flatMap((weaker) => [...impliedBy(weaker)])]);
}

const realTimeLevels: ReadonlySet<Guarantee> = new Set([
  'strict-serializable',
  'strong-snapshot-isolation',
  'linearizable',
  'regular',
  'convergence',
  'no-lost-writes',
  'never-oversold',
  'mutual-exclusion',
]);

/** Whether a level compares the times of different processes. */
export function comparesTimes(level: Guarantee): boolean {
  return realTimeLevels.has(level);
}

/** Whether there are levels, and all of them allow the operations of different processes to be reordered freely. */
export function ignoreRealTime(requested: readonly Guarantee[]): boolean {
  return requested.length > 0 && !requested.some(comparesTimes);
}

/** The levels of `held` that no other level in it implies, in their original order. */
export function strongest(held: readonly Guarantee[]): Guarantee[] {
  return held.filter((level) => !held.some((other) => other !== level && implies(other, level)));
}

/** The checker of a level for this spec, or null if the level does not apply to it. */
export function checkerOf(level: Guarantee, subject: Subject): Checker | null {
  const { spec, initial } = subject;
  if (spec.name !== append.name || !isListLevel(level)) {
    const checker = levels[level].checker(subject);
    const isCostly = checker !== null && costly.has(level);
    return byPartition(
      isCostly ? linearizableFirst(checker, linearizableOf(subject), subject) : checker,
      spec,
    );
  }
  const listChecker = requiringEmptyStart(listLevel(level), initial);
  return level === 'sequential'
    ? orSearch(listChecker, sequential(spec, initialOption(subject)))
    : listChecker;
}

/** A spec with a `partition` hook describes one partition, so no checker may see the history unsplit. */
function byPartition(checker: Checker | null, spec: SequentialSpec): Checker | null {
  if (checker === null || spec.partition === undefined) return checker;
  return { ...checker, check: (history, budget) => checker.check(partitioned(history, spec), budget) };
}

/** The levels that linearizability implies and that can take much longer to decide. */
const costly: ReadonlySet<Guarantee> = new Set(['sequential', 'cm', 'pram', 'ccv', 'cc']);

/** The names of the specs that count sellable units, and of the lock specs. */
const stockSpecs: ReadonlySet<string> = new Set(['inventory', 'bounded-counter']);
const lockSpecs: ReadonlySet<string> = new Set(['lock', 'owner-lock', 'reentrant-lock', 'fenced-lock']);

/** The initial state as a checker option. */
function initialOption({ initial }: Subject): Pick<Subject, 'initial'> {
  return initial === undefined ? {} : { initial };
}

/** Whether operations are transactions of several micro-operations. */
function hasTransactions({ operations }: SequentialSpec): boolean {
  return operations.length > 0 && operations.every(({ f }) => f === 'txn');
}

function linearizableOf(subject: Subject): Checker {
  return remembered(
    withInitialState((spec) => linearizable(spec, initialOption(subject)), subject),
    subject,
  );
}

/** For a level that does not apply to multi-key transactions. */
function singleObjectLevel(make: (subject: Subject) => Checker): Level['checker'] {
  return (subject) => (hasTransactions(subject.spec) ? null : make(subject));
}

function isolationLevel(level: IsolationLevel & Guarantee): Level['checker'] {
  return ({ spec, initial }) =>
    isTransactional(spec) ? orReplayed(isolation(level, spec, initial), spec, initial) : null;
}

function visibilityLevel(level: VisibilityLevel): Level['checker'] {
  return ({ spec, initial }) =>
    hasVisibility(spec) ? orReplayed(visibility(level, spec, initial), spec, initial) : null;
}

function causalLevel(level: CausalLevel): Level['checker'] {
  return (subject) =>
    subject.spec.accesses ? orSequential(causal(level, subject.spec, initialOption(subject)), subject) : null;
}

function sessionLevel(level: SessionLevel): Level['checker'] {
  return (subject) =>
    subject.spec.accesses
      ? orSequential(sessionGuarantee(level, subject.spec, initialOption(subject)), subject)
      : null;
}

/** The share of the budget for trying sequential consistency when a level that it implies is unknown. */
const sequentialShare = 0.2;

/**
 * Levels that match reads to writes are unknown if values repeat. Sequential consistency implies all of them, so the
 * returned checker falls back on it.
 */
function orSequential(checker: Checker, subject: Subject): Checker {
  const stronger = sequential(subject.spec, initialOption(subject));
  return {
    ...checker,
    check: (history, budget) => {
      const known = earlierValidVerdict(history, subject.spec, subject.initial);
      if (known) return known;
      const verdict = checker.check(history, budget);
      if (verdict.valid !== 'unknown') return verdict;
      const { valid, stats } = stronger.check(history, shareOf(budget, sequentialShare));
      return valid === true ? { valid, anomalies: [], stats } : verdict;
    },
  };
}

/** Falls back on a search for lists that do not start empty or that have duplicate elements. */
function orSearch(quick: Checker, search: Checker): Checker {
  return {
    ...quick,
    check: (history, budget) => {
      const verdict = quick.check(history, budget);
      return verdict.valid === 'unknown' ? search.check(history, budget) : verdict;
    },
  };
}

/**
 * A single-key operation is a one-operation transaction. For such histories, strict serializability of the whole
 * store is linearizability of every key (Herlihy & Wing 1990, §3.3: locality).
 */
function strictSerializable(subject: Subject): Checker | null {
  const { spec, initial } = subject;
  if (hasTransactions(spec))
    return orReplayed(isolation('strict-serializable', spec, initial), spec, initial);
  const checker = levels.linearizable.checker(subject);
  return checker && { ...checker, name: 'strict-serializable', sameAs: 'linearizable' };
}

/** The measurements that are useful when a guarantee is violated: currently the staleness of reads. */
export function measuresOf(subject: Subject): readonly Checker[] {
  return subject.spec.accesses ? [staleness(subject.spec, initialOption(subject))] : [];
}

/**
 * The level to check by default: the strongest one that has a checker. Logs are an exception, because a poll need not
 * return a message that was just sent.
 */
export function defaultLevels(spec: SequentialSpec): readonly Guarantee[] {
  if (spec.name === log.name) return ['no-lost-writes'];
  return [hasTransactions(spec) ? 'strict-serializable' : 'linearizable'];
}

/**
 * The checkers that always apply to this spec. For transactions, omits checkers of anomalies that the requested
 * levels allow: a store that promises only read committed may show long forks.
 */
export function objectCheckers(
  subject: Subject,
  requested: readonly Guarantee[] = defaultLevels(subject.spec),
): readonly Checker[] {
  const isOneCopy = requested.some((level) => implies(level, 'linearizable'));
  const mayRollBack =
    requested.length > 0 && requested.every((level) => ['no-lost-writes', 'convergence'].includes(level));
  const checkers = objects.objectCheckers(subject.spec, {
    ...initialOption(subject),
    isOneCopy,
    mayRollBack,
    ignoresRealTime: ignoreRealTime(requested),
  });
  if (!hasTransactions(subject.spec)) return checkers;
  const isForkForbidden = requested.some((level) => implies(level, 'snapshot-isolation'));
  return checkers.filter(({ name }) => isForkForbidden || name !== 'long-fork');
}
