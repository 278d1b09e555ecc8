/** Reads the symptoms of a directed test's violation from its history. Whatever is not recognized is a `wrong-result`. */
import { workloadNamed } from '../../../workloads/index.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import { expectations } from '../../checkers/expectations.ts';
import { operationsOf, type Op, type Operation } from '../../contract/event.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Results } from '../../contract/results.ts';
import type { Symptom } from '../../contract/symptom.ts';
import { looksAgain, type DirectedTest } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { History } from '../../history/columns/history.ts';
import { isUnreadUpdate } from '../../results/evidence/updates.ts';
import { decidingVerdicts } from '../../results/standing.ts';
import { meetsOwnChecks, searchNodesMax } from './ownChecks.ts';

type Success = Required<Operation>;

const symptomOfExpectation: Readonly<Record<string, Symptom>> = {
  'not-refused': 'not-refused',
  'not-repaired': 'diverged',
  unanswered: 'incomplete',
};
/** What the checkers report of a replica that an update never reached. */
const anomaliesOfLag: readonly string[] = ['diverged', 'lost-write', 'lost', 'missing-write', 'resurrected'];
const causalLevels: ReadonlySet<string> = new Set<Guarantee>(['cc', 'ccv', 'cm']);

/** What went wrong in the directed test `name`. Empty if it has passed, or something failed inside the cluster. */
export function symptomEvidence(
  name: string | undefined,
  results: Results,
  history: readonly Op[],
): Pick<GradedTrial, 'symptoms' | 'meetsOwnChecks' | 'failedStepOf'> {
  const test = directedTestNamed(name ?? '');
  if (test === undefined || results.valid === true || results.internalFailure !== undefined) return {};
  const symptoms = results.valid === false ? symptomsOf(test, results, history) : [];
  const isMet =
    !symptoms.some((symptom) => isNamedBy(test, symptom)) &&
    !isOwnDivergence(test, results, history) &&
    meetsOwnChecks(test, results, history);
  const failedStepOf = testOfFailedPreparation(test, results, history);
  return {
    ...(results.valid === false && { symptoms }),
    ...(isMet && { meetsOwnChecks: true }),
    ...(failedStepOf !== undefined && { failedStepOf }),
  };
}

/** If the first step that failed only prepared the test: the name of the test that asks for such steps. */
function testOfFailedPreparation(
  test: DirectedTest,
  results: Results,
  history: readonly Op[],
): string | undefined {
  const [first] = results.checkers[expectations.name]?.anomalies ?? [];
  if (test.reliesOn === undefined || first === undefined) return undefined;
  const step = operationsOf(history).find(({ invocation }) => first.ops.includes(invocation.index));
  if (step === undefined) return undefined;
  if (first.kind === 'unanswered') return isRead(step) ? undefined : test.reliesOn.updates;
  if (first.kind !== 'not-repaired') return undefined;
  const { key, index } = step.invocation;
  const earlier = operationsOf(history).filter(
    ({ invocation }) => invocation.key === key && invocation.index < index,
  );
  // An update that was not acknowledged need not arrive.
  if (earlier.filter(isSuccess).every(isRead)) return undefined;
  // A node that shows some other value may have merged wrongly, which the test may be about.
  const hasNothing = step.completion?.value === null || step.completion?.value === 0;
  return hasNothing ? test.reliesOn.delivery : undefined;
}

/** A test asks for the absence of a symptom that it names, even one that its level allows. */
function isNamedBy({ shownBy = [], owns }: DirectedTest, symptom: Symptom): boolean {
  return symptom !== 'wrong-result' && (symptom === owns || shownBy.includes(symptom));
}

/** Whether replicas may differ in a way that concerns the test, even if its level holds. */
function isOwnDivergence(test: DirectedTest, results: Results, history: readonly Op[]): boolean {
  const convergence = new Map(decidingVerdicts(results)).get('convergence');
  if (convergence === undefined || convergence.valid === true) return false;
  // That level holds while any replica has the write. Its tests are also about a replica that discards it.
  if (test.level === 'no-lost-writes') return true;
  // Nodes that share nothing meet most weak levels.
  return !hasReplicated(operationsOf(history).filter(isSuccess));
}

function symptomsOf(test: DirectedTest, results: Results, history: readonly Op[]): readonly Symptom[] {
  const { anomalies = [], stats } = results.checkers[expectations.name] ?? {};
  const symptoms = new Set(anomalies.map(({ kind }) => symptomOfExpectation[kind] ?? 'wrong-result'));
  for (const symptom of symptomsOfResponses(test, results, history)) symptoms.add(symptom);
  const isUndecided = decidingVerdicts(results).some(([, { valid }]) => valid === 'unknown');
  const hasGap = results.gaps?.some((gap) => !isUnreadUpdate(gap)) === true;
  if (isUndecided || hasGap || stats?.['unserved'] !== undefined) symptoms.add('incomplete');
  return [...symptoms].sort();
}

function symptomsOfResponses(
  test: DirectedTest,
  results: Results,
  history: readonly Op[],
): readonly Symptom[] {
  const violated = new Map(decidingVerdicts(results).filter(([, { valid }]) => valid === false));
  violated.delete(expectations.name);
  if (violated.size === 0) return [];
  if (violated.has('linearizable') || violated.has('regular'))
    return singleCopySymptoms(history, {
      looksAgain: looksAgain(test),
      isAtomic: violated.has('linearizable'),
    });
  const hasConverged = test.level === 'convergence' && results.checkers['convergence']?.valid === true;
  if (hasConverged && [...violated.keys()].every((name) => causalLevels.has(name)))
    return ['misordered-read'];
  const kinds = [...violated.values()].flatMap(({ anomalies }) => anomalies.map(({ kind }) => kind));
  const mayBeLag = kinds.includes('diverged') && kinds.every((kind) => anomaliesOfLag.includes(kind));
  if (!mayBeLag) return ['wrong-result'];
  const symptoms = divergenceSymptoms(history);
  // A test about losing writes has its answer even if the nodes shared nothing.
  return looksAgain(test) ? symptoms.filter((symptom) => symptom !== 'incomplete') : symptoms;
}

interface Reading {
  /** The test asked every node within reach after a miss, so a write that returns after the next fault was still lost. */
  readonly looksAgain: boolean;
  /** Reads have to be linearizable, and not only regular. */
  readonly isAtomic: boolean;
}

/** For a violation by registers that must behave as one copy. O(operations²). */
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

function sourceOf(
  { invocation: { key }, completion }: Success,
  writes: readonly Operation[],
): Operation | undefined {
  return writes.findLast(
    ({ invocation }) =>
      invocation.key === key && invocation.value === completion.value && invocation.index < completion.index,
  );
}

function isLinearizableWithout(completions: ReadonlySet<Op>, history: readonly Op[]): boolean {
  const rest = history.map((op): Op => (completions.has(op) ? { ...op, type: 'fail', value: null } : op));
  const checker = workloadNamed('register')!.checker('linearizable')!;
  return checker.check(History.of(rest), nodeBudget(searchNodesMax)).valid === true;
}

/** For replicas that end in different states. O(operations²). */
export function divergenceSymptoms(history: readonly Op[]): readonly Symptom[] {
  const successes = operationsOf(history).filter(isSuccess);
  const reads = successes.filter(isRead);
  if (reads.some((read) => hasGoneBack(read, successes))) return ['wrong-result'];
  // Nodes that share nothing cannot get an order wrong, and must earn nothing by that.
  return hasReplicated(successes) ? ['diverged'] : ['diverged', 'incomplete'];
}

/** Whether a node has returned a value that was written at another. */
function hasReplicated(successes: readonly Success[]): boolean {
  const updates = successes.filter((each) => !isRead(each));
  return successes.filter(isRead).some((read) => {
    const source = sourceOf(read, updates);
    return (
      read.completion.value !== null &&
      source !== undefined &&
      source.completion?.node !== read.completion.node
    );
  });
}

/** Whether the read returned what its node had held before its own last update. */
function hasGoneBack(
  { invocation: { key, index }, completion: { node, value } }: Success,
  successes: readonly Success[],
): boolean {
  const own = successes.filter(
    ({ invocation, completion }) =>
      invocation.key === key && completion.node === node && completion.index < index,
  );
  const update = own.findLast((each) => !isRead(each));
  if (update === undefined || update.invocation.value === value) return false;
  return (
    value === null ||
    own.some(({ completion }) => completion.index < update.invocation.index && completion.value === value)
  );
}

function isRead({ invocation: { f } }: Operation): boolean {
  return f === 'read' || f === 'get';
}

function mayHaveWritten(operation: Operation): boolean {
  return !isRead(operation) && operation.completion?.type !== 'fail';
}

function isSuccess(operation: Operation): operation is Success {
  return operation.completion?.type === 'ok';
}
