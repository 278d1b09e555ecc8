/** Which checker decides each consistency level, for a given sequential spec. */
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
import { implies } from './implications.ts';
import { linearizableFirst, remembered } from './linearizableFirst.ts';
import { orReplayed } from './repeatedValues.ts';
import { append } from '../specs/kv.ts';
import { log } from '../specs/log.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { withInitialState, requiringEmptyStart, type Subject } from './initialState.ts';

export { implies };
export type { Subject } from './initialState.ts';

/** A level's checker, or null if the level does not apply to this spec (e.g. mutual exclusion for a register). */
type CheckerOf = (subject: Subject) => Checker | null;

/**
 * All levels, in the order in which they are checked: linear and polynomial checks before searches, and a level
 * before those that its violation would refute. Linearizability comes first, because it usually takes near-linear
 * time, and if it holds, no other level needs checking.
 */
const levels: Readonly<Record<Guarantee, CheckerOf>> = {
  linearizable: singleObjectLevel(linearizableOf),
  'strict-serializable': strictSerializable,
  'mutual-exclusion': (subject) =>
    lockSpecs.has(subject.spec.name) ? objects.mutualExclusion(subject.spec, initialOption(subject)) : null,
  'never-oversold': (subject) =>
    stockSpecs.has(subject.spec.name) ? objects.neverOversold(subject.spec, initialOption(subject)) : null,
  // Polls can start and end at any offset, so a difference between two of them proves nothing.
  convergence: (subject) =>
    subject.spec.name === log.name
      ? null
      : singleObjectLevel(({ spec }) => objects.convergence(spec))(subject),
  'no-lost-writes': singleObjectLevel((subject) => objects.noLostWrites(subject.spec, subject)),
  'read-your-writes': sessionLevel('read-your-writes'),
  'monotonic-reads': sessionLevel('monotonic-reads'),
  'monotonic-writes': sessionLevel('monotonic-writes'),
  'writes-follow-reads': sessionLevel('writes-follow-reads'),
  pram: causalLevel('pram'),
  cc: causalLevel('cc'),
  ccv: causalLevel('ccv'),
  regular: (subject) => (subject.spec.accesses ? regular(subject.spec, initialOption(subject)) : null),
  'read-uncommitted': isolationLevel('read-uncommitted'),
  'read-committed': isolationLevel('read-committed'),
  'read-atomic': visibilityLevel('read-atomic'),
  'transactional-causal': visibilityLevel('transactional-causal'),
  'snapshot-isolation': isolationLevel('snapshot-isolation'),
  'strong-snapshot-isolation': isolationLevel('strong-snapshot-isolation'),
  'strong-session-snapshot-isolation': isolationLevel('strong-session-snapshot-isolation'),
  'strong-session-serializable': isolationLevel('strong-session-serializable'),
  serializable: isolationLevel('serializable'),
  cm: causalLevel('cm'),
  sequential: singleObjectLevel((subject) =>
    withInitialState((spec) => sequential(spec, initialOption(subject)), subject),
  ),
};

export const levelsByCost = Object.keys(levels) as readonly Guarantee[];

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
    const checker = levels[level](subject);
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
function singleObjectLevel(make: (subject: Subject) => Checker): CheckerOf {
  return (subject) => (hasTransactions(subject.spec) ? null : make(subject));
}

function isolationLevel(level: IsolationLevel & Guarantee): CheckerOf {
  return ({ spec, initial }) =>
    isTransactional(spec) ? orReplayed(isolation(level, spec, initial), spec, initial) : null;
}

function visibilityLevel(level: VisibilityLevel): CheckerOf {
  return ({ spec, initial }) =>
    hasVisibility(spec) ? orReplayed(visibility(level, spec, initial), spec, initial) : null;
}

function causalLevel(level: CausalLevel): CheckerOf {
  return (subject) =>
    subject.spec.accesses ? orSequential(causal(level, subject.spec, initialOption(subject)), subject) : null;
}

function sessionLevel(level: SessionLevel): CheckerOf {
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
  const checker = levels.linearizable(subject);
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
