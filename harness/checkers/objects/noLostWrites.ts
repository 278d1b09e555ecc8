/**
 * Nothing acknowledged is lost. A key is judged by its final reads, those that began after the last operation that may
 * have changed it had ended, and after the last act of the nemesis (quiescence.ts); whoever records histories of replicated
 * stores lets them converge before. If the last final reads of all nodes miss a write that was acknowledged, and that
 * nothing can have replaced, it was lost. Where a node gave no answer in the end, it may still have it (silence.ts); and
 * where every final read of a key was refused, nobody knows (unreadKeys.ts).
 *
 * What that is depends on the object: `lostValues` of registers, `lostMembers` of lists and sets, `lostMessages` of
 * logs, `lostAmounts` of
 * counters and inventories, the lost elements of queues. Each is implied by regularity, hence by linearizability: one
 * final read that misses an acknowledged write violates both.
 */
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { log as logSpec } from '../../specs/log.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { budgetUsedUp } from '../undecided.ts';
import { Findings, type Judged } from './findings.ts';
import { findLostAmounts } from './lostAmounts.ts';
import { findLostMembers, holdsMembers } from './lostMembers.ts';
import { findLostMessages } from './lostMessages.ts';
import { findLostValues, lostIn, type Caveats } from './lostValues.ts';
import { hasStocks } from './stocks.ts';
import { goneNodes, silenceReason } from './silence.ts';
import { isQueue, queueChecker } from './totalQueue.ts';
import { reportUnread } from './unreadKeys.ts';
import { type Verdict, undecided } from '../../contract/verdict.ts';

export interface LostOptions {
  /** The state of every key before the first operation. */
  readonly initial?: Json;
}

/** Decides whether acknowledged writes were lost. Near-linear in operations, but for the search of lost values. */
export function noLostWrites(spec: SequentialSpec, options: LostOptions = {}): Checker {
  return {
    name: 'no-lost-writes',
    meaning: 'every acknowledged write survives to the end, unless it was overwritten',
    check: (history, budget) => check(history, budget, spec, options),
  };
}

/**
 * `no-lost-writes` as additional information in a run that checks a single-copy guarantee. Such a run reads each key at
 * one node only, and its user expects writes to apply in real-time order. Either caveat implies a stale read, so the run's
 * verdict does not depend on this.
 */
export function forSingleCopy(checker: Checker): Checker {
  return {
    ...checker,
    check: (history, budget) => {
      const verdict = checker.check(history, budget);
      const { lost, stillServed, reordered, neverWritten } = verdict.stats;
      if (verdict.valid === true && reordered !== undefined)
        return undecided('an acknowledged write was overwritten by an older one');
      if (verdict.valid === false && stillServed === lost && neverWritten === 0)
        return undecided('a final read missed an acknowledged write, but another node may still have it');
      return verdict;
    },
  };
}

function check(history: History, budget: Budget, spec: SequentialSpec, options: LostOptions): Verdict {
  if (isQueue(spec)) return checkQueue(history, budget, spec, options);
  if (!budget.spend(history.operations.length)) return undecided(budgetUsedUp);
  const findings = new Findings(history);
  const caveats: Caveats = {};
  const judged = find(history, budget, spec, options, findings, caveats);
  const unread = reportUnread(history, spec, findings);
  if (typeof judged === 'string') findings.leaveOpen(judged);
  else if (judged === 0)
    findings.leaveOpen(
      'nothing to check: no key was read after its last update and the end of the last fault',
    );
  return findings.verdict({
    judged: typeof judged === 'number' ? judged : 0,
    lost: lostIn(findings),
    neverWritten: findings.count('never-written'),
    unread,
    ...caveats,
  });
}

function find(
  history: History,
  budget: Budget,
  spec: SequentialSpec,
  { initial }: LostOptions,
  findings: Findings,
  caveats: Caveats,
): Judged {
  if (hasStocks(spec)) return findLostAmounts(history, spec, initial, findings);
  if (spec.name === logSpec.name) return findLostMessages(history, budget, spec, findings);
  if (holdsMembers(spec)) return findLostMembers(history, budget, spec, findings);
  return findLostValues(history, budget, spec, initial, findings, caveats);
}

/** A queue loses elements that were acknowledged, never came out, and were not there when it was found empty. */
function checkQueue(history: History, budget: Budget, spec: SequentialSpec, options: LostOptions): Verdict {
  const { anomalies, ...verdict } = queueChecker(spec, options).check(history, budget);
  const gone = anomalies.length === 0 ? [] : goneNodes(history);
  if (gone.length > 0) return undecided(silenceReason(gone));
  return { ...verdict, anomalies: anomalies.map((anomaly) => ({ ...anomaly, kind: 'lost-write' })) };
}
