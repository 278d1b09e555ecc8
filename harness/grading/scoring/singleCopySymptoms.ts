/**
 * Says how registers that must behave as one copy have gone wrong. A checker reports only that they have, but a write that is gone
 * and one that a read has missed are different mistakes, and cost different items.
 */
import { workloadNamed } from '../../../workloads/index.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import { operationsOf, type Op, type Operation } from '../../contract/event.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { History } from '../../history/columns/history.ts';
import { isRead, isSuccess, sourceOf, type Success } from './operations.ts';
import { searchNodesMax } from './ownChecks.ts';

/** How to read a test's history. */
interface Reading {
  /** The test asked every node within reach after a miss, so a write that returns after the next fault was still lost. */
  readonly looksAgain: boolean;
  /** Reads have to be linearizable, and not only regular. */
  readonly isAtomic: boolean;
}

/** The symptoms in a history that is known to be wrong. O(operations²). */
export function singleCopySymptoms(recorded: readonly Op[], reading: Reading): readonly Symptom[] {
  const aborted = abortedWritesIn(recorded);
  // Their outcomes should have been unknown. What is wrong even then is a second mistake.
  const history = recorded.map((op): Op => (aborted.has(op) ? { ...op, type: 'info' } : op));
  const operations = operationsOf(history);
  if (operations.some(({ invocation: { f } }) => f !== 'read' && f !== 'write')) return ['wrong-result'];
  const possible = operations.filter(mayHaveWritten);
  const symptoms = new Set<Symptom>(aborted.size > 0 ? ['aborted-read'] : []);
  const explained = new Set<Op>();
  for (const read of operations.filter(isSuccess).filter(isRead)) {
    if (read.completion.value !== null && sourceOf(read, possible) === undefined) {
      symptoms.add('wrong-result');
      explained.add(read.completion);
    } else if (isStale(read, possible)) {
      const isFound = witnessesOf(read, history, reading).some(
        (other) => !isStale(other, possible, read.invocation.index),
      );
      symptoms.add(isFound ? 'stale-read' : 'lost-write');
      explained.add(read.completion);
    }
  }
  if (reading.isAtomic && !isLinearizableWithout(explained, history)) symptoms.add('unstable-read');
  return symptoms.size === 0 ? ['wrong-result'] : [...symptoms];
}

/** The completions of the failed writes that reads returned. */
function abortedWritesIn(history: readonly Op[]): ReadonlySet<Op> {
  const operations = operationsOf(history);
  const attempts = operations.filter((each) => !isRead(each));
  const possible = operations.filter(mayHaveWritten);
  const unexplained = operations
    .filter(isSuccess)
    .filter((each) => isRead(each) && sourceOf(each, possible) === undefined);
  return new Set(unexplained.flatMap((read) => sourceOf(read, attempts)?.completion ?? []));
}

/** The reads that tell whether a missed write still exists: the last of each node, among those under the same faults. */
function witnessesOf(miss: Success, history: readonly Op[], reading: Reading): readonly Success[] {
  const { key, index } = miss.invocation;
  const ofKey = operationsOf(history).filter(({ invocation }) => invocation.key === key);
  // A later write would hide the loss.
  const overwrite = ofKey.findIndex((each) => !isRead(each) && each.invocation.index > index);
  const reads = (overwrite < 0 ? ofKey : ofKey.slice(0, overwrite)).filter(isSuccess).filter(isRead);
  const changes = faultEventsIn(history).filter(({ kind }) => ['start', 'stop', 'heal'].includes(kind));
  const phaseOf = ({ invocation }: Success): number =>
    changes.findLastIndex((change) => change.index < invocation.index);
  const phase = phaseOf(reading.looksAgain ? miss : reads.at(-1)!);
  // The final reads of a key may all go to one node, so they are joined by the steps' last reads after a fault.
  const isFinal = changes[phase]?.kind === 'heal';
  const joined = isFinal ? reads.map(phaseOf).findLast((each) => each >= 0 && each < phase) : undefined;
  const inPhase = reads.filter((read) => [phase, joined].includes(phaseOf(read)));
  return [...new Map(inPhase.map((read) => [read.completion.node, read])).values()];
}

/** Whether an acknowledged write had replaced the read's value by the event `atIndex`. */
function isStale(read: Success, writes: readonly Operation[], atIndex = read.invocation.index): boolean {
  const source = sourceOf(read, writes);
  // A write with an unknown outcome may take effect at any later time.
  if (source !== undefined && !isSuccess(source)) return false;
  const writtenAt = source?.completion.index ?? -1;
  return writes
    .filter(isSuccess)
    .some(
      ({ invocation, completion }) =>
        invocation.key === read.invocation.key && invocation.index > writtenAt && completion.index < atIndex,
    );
}

function isLinearizableWithout(completions: ReadonlySet<Op>, history: readonly Op[]): boolean {
  const rest = history.map((op): Op => (completions.has(op) ? { ...op, type: 'fail', value: null } : op));
  const checker = workloadNamed('register')!.checker('linearizable')!;
  return checker.check(History.of(rest), nodeBudget(searchNodesMax)).valid === true;
}

function mayHaveWritten(operation: Operation): boolean {
  return !isRead(operation) && operation.completion?.type !== 'fail';
}
