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
import type { Guarantee } from '../../nodes/kernel/model.ts';
import { shareOf } from '../checkers/budget.ts';
import { causal, type CausalLevel } from '../checkers/causal/causal.ts';
import type { Checker } from '../checkers/checker.ts';
import { linearizable } from '../checkers/linearizable/linearizable.ts';
import { isListLevel, listLevel } from '../checkers/lists/listLevel.ts';
import * as objects from '../checkers/objects/index.ts';
import { heldBefore } from '../checkers/sequential/bySpec.ts';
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
import { fromItsStart, fromNothing, type Subject } from './startingState.ts';

export type { Subject } from './startingState.ts';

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
    checker: ofOneObject(linearizableOf),
  },
  'strict-serializable': {
    implies: ['strong-session-serializable', 'strong-snapshot-isolation', 'linearizable'],
    checker: strictSerializable,
  },
  'mutual-exclusion': {
    implies: [],
    checker: (subject) =>
      locks.has(subject.spec.name) ? objects.mutualExclusion(subject.spec, startOf(subject)) : null,
  },
  'never-oversold': {
    implies: [],
    checker: (subject) =>
      counted.has(subject.spec.name) ? objects.neverOversold(subject.spec, startOf(subject)) : null,
  },
  convergence: {
    implies: [],
    // Polls can start and end at any offset, so a difference between two of them proves nothing.
    checker: (subject) =>
      subject.spec.name === log.name ? null : ofOneObject(({ spec }) => objects.convergence(spec))(subject),
  },
  'no-lost-writes': {
    implies: [],
    checker: ofOneObject((subject) => objects.noLostWrites(subject.spec, startOf(subject))),
  },
  'read-your-writes': { implies: [], checker: ofSessions('read-your-writes') },
  'monotonic-reads': { implies: [], checker: ofSessions('monotonic-reads') },
  'monotonic-writes': { implies: [], checker: ofSessions('monotonic-writes') },
  'writes-follow-reads': { implies: [], checker: ofSessions('writes-follow-reads') },
  pram: { implies: ['read-your-writes', 'monotonic-reads', 'monotonic-writes'], checker: ofCauses('pram') },
  cc: { implies: ['read-your-writes', 'monotonic-writes', 'writes-follow-reads'], checker: ofCauses('cc') },
  ccv: { implies: ['cc', 'monotonic-reads'], checker: ofCauses('ccv') },
  regular: {
    implies: ['no-lost-writes'],
    checker: (subject) => (subject.spec.accesses ? regular(subject.spec, startOf(subject)) : null),
  },
  'read-uncommitted': { implies: [], checker: ofTransactions('read-uncommitted') },
  'read-committed': { implies: ['read-uncommitted'], checker: ofTransactions('read-committed') },
  'read-atomic': { implies: ['read-committed'], checker: ofVisibility('read-atomic') },
  'transactional-causal': { implies: ['read-atomic'], checker: ofVisibility('transactional-causal') },
  'snapshot-isolation': { implies: ['read-atomic'], checker: ofTransactions('snapshot-isolation') },
  'strong-snapshot-isolation': {
    implies: ['strong-session-snapshot-isolation'],
    checker: ofTransactions('strong-snapshot-isolation'),
  },
  'strong-session-snapshot-isolation': {
    implies: ['snapshot-isolation', 'transactional-causal'],
    checker: ofTransactions('strong-session-snapshot-isolation'),
  },
  'strong-session-serializable': {
    implies: ['serializable', 'strong-session-snapshot-isolation'],
    checker: ofTransactions('strong-session-serializable'),
  },
  serializable: { implies: ['snapshot-isolation'], checker: ofTransactions('serializable') },
  cm: { implies: ['cc', 'pram'], checker: ofCauses('cm') },
  sequential: {
    implies: ['ccv', 'cm'],
    checker: ofOneObject((subject) => fromItsStart((spec) => sequential(spec, startOf(subject)), subject)),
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
  const ofLists = fromNothing(listLevel(level), initial);
  return level === 'sequential' ? elseSearched(ofLists, sequential(spec, startOf(subject))) : ofLists;
}

/** A spec with a `partition` hook describes one partition, so no checker may see the history unsplit. */
function byPartition(checker: Checker | null, spec: SequentialSpec): Checker | null {
  if (checker === null || spec.partition === undefined) return checker;
  return { ...checker, check: (history, budget) => checker.check(partitioned(history, spec), budget) };
}

/** The levels that linearizability implies and that can take much longer to decide. */
const costly: ReadonlySet<Guarantee> = new Set(['sequential', 'cm', 'pram', 'ccv', 'cc']);

/** The names of the specs that count sellable units, and of the lock specs. */
const counted: ReadonlySet<string> = new Set(['inventory', 'bounded-counter']);
const locks: ReadonlySet<string> = new Set(['lock', 'owner-lock', 'reentrant-lock', 'fenced-lock']);

/** The initial state as a checker option. */
function startOf({ initial }: Subject): Pick<Subject, 'initial'> {
  return initial === undefined ? {} : { initial };
}

/** Whether operations are transactions of several micro-operations. */
function holdsTransactions({ operations }: SequentialSpec): boolean {
  return operations.length > 0 && operations.every(({ f }) => f === 'txn');
}

function linearizableOf(subject: Subject): Checker {
  return remembered(
    fromItsStart((spec) => linearizable(spec, startOf(subject)), subject),
    subject,
  );
}

/** For a level that does not apply to multi-key transactions. */
function ofOneObject(make: (subject: Subject) => Checker): Level['checker'] {
  return (subject) => (holdsTransactions(subject.spec) ? null : make(subject));
}

function ofTransactions(level: IsolationLevel & Guarantee): Level['checker'] {
  return ({ spec, initial }) =>
    isTransactional(spec) ? fromNothing(orReplayed(isolation(level, spec), spec), initial) : null;
}

function ofVisibility(level: VisibilityLevel): Level['checker'] {
  return ({ spec, initial }) =>
    hasVisibility(spec) ? fromNothing(orReplayed(visibility(level, spec), spec), initial) : null;
}

function ofCauses(level: CausalLevel): Level['checker'] {
  return (subject) =>
    subject.spec.accesses ? orSequential(causal(level, subject.spec, startOf(subject)), subject) : null;
}

function ofSessions(level: SessionLevel): Level['checker'] {
  return (subject) =>
    subject.spec.accesses
      ? orSequential(sessionGuarantee(level, subject.spec, startOf(subject)), subject)
      : null;
}

/** The share of the budget for trying sequential consistency when a level that it implies is unknown. */
const sequentialPart = 0.2;

/**
 * Levels that match reads to writes are unknown if values repeat. Sequential consistency implies all of them, so the
 * returned checker falls back on it.
 */
function orSequential(checker: Checker, subject: Subject): Checker {
  const stronger = sequential(subject.spec, startOf(subject));
  return {
    ...checker,
    check: (history, budget) => {
      const known = heldBefore(history, subject.spec, subject.initial);
      if (known) return known;
      const verdict = checker.check(history, budget);
      if (verdict.valid !== 'unknown') return verdict;
      const { valid, stats } = stronger.check(history, shareOf(budget, sequentialPart));
      return valid === true ? { valid, anomalies: [], stats } : verdict;
    },
  };
}

/** Falls back on a search for lists that do not start empty or that have duplicate elements. */
function elseSearched(quick: Checker, search: Checker): Checker {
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
  if (holdsTransactions(spec))
    return fromNothing(orReplayed(isolation('strict-serializable', spec), spec), initial);
  const checker = levels.linearizable.checker(subject);
  return checker && { ...checker, name: 'strict-serializable', sameAs: 'linearizable' };
}

/** The measurements that are useful when a guarantee is violated: currently the staleness of reads. */
export function measuresOf(subject: Subject): readonly Checker[] {
  return subject.spec.accesses ? [staleness(subject.spec, startOf(subject))] : [];
}

/**
 * The level to check by default: the strongest one that has a checker. Logs are an exception, because a poll need not
 * return a message that was just sent.
 */
export function defaultLevels(spec: SequentialSpec): readonly Guarantee[] {
  if (spec.name === log.name) return ['no-lost-writes'];
  return [holdsTransactions(spec) ? 'strict-serializable' : 'linearizable'];
}

/**
 * The checkers that always apply to this spec. For transactions, omits checkers of anomalies that the requested
 * levels allow: a store that promises only read committed may show long forks.
 */
export function objectCheckers(
  subject: Subject,
  asked: readonly Guarantee[] = defaultLevels(subject.spec),
): readonly Checker[] {
  const isOneCopy = asked.some((level) => implies(level, 'linearizable'));
  const mayRollBack =
    asked.length > 0 && asked.every((level) => ['no-lost-writes', 'convergence'].includes(level));
  const checkers = objects.objectCheckers(subject.spec, { ...startOf(subject), isOneCopy, mayRollBack });
  if (!holdsTransactions(subject.spec)) return checkers;
  const isForkForbidden = asked.some((level) => implies(level, 'snapshot-isolation'));
  return checkers
    .filter(({ name }) => isForkForbidden || name !== 'long-fork')
    .map((checker) => fromNothing(checker, subject.initial));
}
