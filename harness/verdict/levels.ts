/**
 * The consistency levels: what each implies, and which checker decides it for histories of a given sequential spec. A
 * history that holds a level holds everything that follows from it, so a person only wants to see the strongest ones that
 * held.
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
 * Causal consistency includes the order of sessions, so levels of transactions that promise nothing of that do not imply it.
 * The drawing is true of the procedures that decide the levels, and a test fuzzes it: what a level accepts, no level below it
 * refuses. Causal consistency (cc) does not imply monotonic reads: it lets a session order concurrent writes anew for
 * each of its reads, so it may read 1, 2, and 1 again; convergence (ccv) and PRAM forbid that. A regular register shows
 * a session its own writes, but nobody asks it what a cas without an answer has seen.
 *
 * Sources: Jepsen's hierarchy of consistency models; Bouajjani et al. (POPL 2017) for cc, ccv and cm; Brzezinski et al.
 * (2004) for the session guarantees, which together are less than causality as these procedures decide them: they look
 * at what can be seen from outside.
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
  /** What follows from it directly. */
  readonly implies: readonly Guarantee[];
  /** The checker that decides it, or null where it says nothing about these objects (mutual exclusion of a register). */
  checker(subject: Subject): Checker | null;
}

/**
 * All levels, in the order in which they are asked: linear scans and polynomial procedures before searches, a level before
 * those that are refuted with it. Linearizability comes first: of most histories it is decided in near-linear time, and
 * when it holds nothing else need be asked.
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
    // Polls begin anywhere and end anywhere: that two of them differ says nothing.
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

/** Whether whatever holds `stronger` holds `weaker`; a level implies itself. */
export function implies(stronger: Guarantee, weaker: Guarantee): boolean {
  return implied.get(stronger)?.has(weaker) === true;
}

/** Each level with all that it implies. */
const implied = new Map(levelsByCost.map((level) => [level, impliedBy(level)]));

function impliedBy(level: Guarantee): ReadonlySet<Guarantee> {
  return new Set([level, ...levels[level].implies.flatMap((weaker) => [...impliedBy(weaker)])]);
}

/** The maximal ones of the levels that held, in the order given. */
export function strongest(held: readonly Guarantee[]): Guarantee[] {
  return held.filter((level) => !held.some((other) => other !== level && implies(other, level)));
}

/** The checker of a level for histories of this spec, or null when the level says nothing about them. */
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

/** Names of specs whose units can be sold, and of those that are held by one at a time. */
const counted: ReadonlySet<string> = new Set(['inventory', 'bounded-counter']);
const locks: ReadonlySet<string> = new Set(['lock', 'owner-lock', 'reentrant-lock', 'fenced-lock']);

/** Checkers take what was there at first as an option. */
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

/** A level that says nothing about transactions over several objects. */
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

/** The part of the budget for sequential consistency, where a level that follows from it could not be decided. */
const sequentialPart = 0.2;

/**
 * Levels that follow reads to their writes are undecided where values were written again. But who explains every answer
 * by one order, which keeps those of all sessions, holds them all.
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

/** Lists that begin with elements, or in which one was appended twice, are left to a search. */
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
 * Operations on one key each are transactions of one operation, and then strict serializability of the whole store is
 * linearizability of every key (Herlihy & Wing 1990, §3.3: locality).
 */
function strictSerializable(subject: Subject): Checker | null {
  const { spec, initial } = subject;
  if (holdsTransactions(spec))
    return fromNothing(orReplayed(isolation('strict-serializable', spec), spec), initial);
  const checker = levels.linearizable.checker(subject);
  return checker && { ...checker, name: 'strict-serializable', sameAs: 'linearizable' };
}

/** What is worth measuring in a history that does not hold what it should: how stale its reads were. */
export function measuresOf(subject: Subject): readonly Checker[] {
  return subject.spec.accesses ? [staleness(subject.spec, startOf(subject))] : [];
}

/**
 * The levels that a history should have held if nobody says more: one, the strongest that has a checker. Logs need not
 * show what was just sent.
 */
export function defaultLevels(spec: SequentialSpec): readonly Guarantee[] {
  if (spec.name === log.name) return ['no-lost-writes'];
  return [holdsTransactions(spec) ? 'strict-serializable' : 'linearizable'];
}

/**
 * The checkers that judge objects of this spec whatever level is asked; of transactions none that finds what the asked
 * levels allow: a store that promises read committed alone may show long forks.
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
