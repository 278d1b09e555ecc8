/** Reads the symptoms of a directed test's violation from its history. Whatever is not recognized is a `wrong-result`. */
import { expectations, expectedIn } from '../../checkers/expectations.ts';
import { recordedFaults } from '../../checkers/promises/faultTimeline.ts';
import { requestsIn } from '../../checkers/promises/record.ts';
import { operationsOf, type Op } from '../../contract/event.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Results } from '../../contract/results.ts';
import type { RuleName } from '../../contract/statement.ts';
import type { Symptom } from '../../contract/symptom.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { looksAgain, type DirectedTest } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { service } from '../../directed/units/outages.ts';
import { isUnreadUpdate } from '../../results/evidence/updates.ts';
import { decidingVerdicts } from '../../results/standing.ts';
import { isRead, isSuccess, sourceOf, type Success } from './operations.ts';
import { meetsOwnChecks } from './ownChecks.ts';
import { singleCopySymptoms } from './singleCopySymptoms.ts';

/** By the kind of anomaly that a failed step gives (checkers/expectations.ts). */
const symptomOfExpectation: Readonly<Record<string, Symptom>> = {
  'not-refused': 'not-refused',
  'not-repaired': 'diverged',
  unanswered: 'incomplete',
};

/** What the checkers report of a replica that an update never reached. */
const anomaliesOfLag: readonly string[] = [
  'diverged',
  'lost-write',
  'lost',
  'missing-write',
  'resurrected',
  'rolled-back',
];

const causalLevels: ReadonlySet<string> = new Set<Guarantee>(['cc', 'ccv', 'cm']);

/** What went wrong in the directed test `name`. Empty if it has passed, or something failed inside the cluster. */
export function symptomEvidence(
  name: string | undefined,
  results: Results,
  history: readonly Op[],
): Pick<GradedTrial, 'symptoms' | 'meetsOwnChecks'> {
  const test = directedTestNamed(name ?? '');
  if (test === undefined || results.valid === true || results.internalFailure !== undefined) return {};
  const promise = results.checkers[expectations.name]?.anomalies[0]?.promise;
  if (promise !== undefined && results.valid === false)
    return evidenceBesidePromise(test, promise, results, history);
  const symptoms = results.valid === false ? symptomsOf(test, results, history) : [];
  const isMet =
    !symptoms.some((symptom) => isNamedBy(test, symptom)) &&
    !isOwnDivergence(test, results, history) &&
    meetsOwnChecks(test, results, history);
  return {
    ...(results.valid === false && { symptoms }),
    ...(isMet && { meetsOwnChecks: true }),
  };
}

/**
 * The test has met its own checks if only a promise broke. One that the promise or a storm cut short has, if the program had kept that promise
 * until then. Otherwise it lacks what the test builds on, and would earn its points without ever being tested.
 */
function evidenceBesidePromise(
  { level }: DirectedTest,
  { rule, op }: NonNullable<Anomaly['promise']>,
  results: Results,
  history: readonly Op[],
): Pick<GradedTrial, 'symptoms' | 'meetsOwnChecks'> {
  const { stats, anomalies } = results.checkers[expectations.name]!;
  const isCutShort = stats['explained'] !== undefined || results.gaps.some(({ code }) => code === 'no-end');
  const others = decidingVerdicts(results).filter(([name]) => name !== expectations.name);
  const hasLevel = level !== 'none';
  // A value that no update accounts for fails the other checks too, and a write that never arrives fails those of a level.
  const explainsOthers = rule === 'written' || (rule === 'delivered' && hasLevel);
  // A level that could not be checked may hide a worse mistake.
  const isOnlyViolation =
    explainsOthers || others.every(([, { valid }]) => (hasLevel ? valid === true : valid !== false));
  const isMet =
    anomalies.length === 1 && isOnlyViolation && (!isCutShort || hadKept(rule, history[op]!, history));
  return { symptoms: isCutShort ? ['incomplete'] : [], ...(isMet && { meetsOwnChecks: true }) };
}

/** Whether the run has shown any replication, an exact sum of several nodes or, for a request that failed, that its node had served one under a fault. */
function hadKept(rule: RuleName, { f, index, node, timeNs }: Op, history: readonly Op[]): boolean {
  if (rule === 'written')
    return [...expectedIn(history)].some(([at, { outcome }]) => at < index && outcome === 'repair');
  const requests = requestsIn(history);
  // A proxy does not tell where a value came from, or which node failed.
  if (f === 'read' && requests.every((each) => each.node === node)) return true;
  if (rule === 'delivered' || rule === 'fresh') return hasReplicated(operationsOf(history).filter(isSuccess));
  if (!service.includes(rule)) return true;
  const outages = recordedFaults(history).filter(({ kind }) => kind !== 'clock' && kind !== 'slow');
  const alike = requests.filter((each) => each.operation.invocation.f === f && each.node === node);
  const resets = outages.filter(({ mode }) => mode === 'reset');
  // To wait too long for a silent peer is not to depend on it. A node that does also fails when its calls are refused at once.
  const dependsOnPeer = alike.some(
    ({ isOk, start }) => !isOk && resets.some((fault) => fault.start <= start && fault.end > start),
  );
  if (rule === 'answered' && !dependsOnPeer) return true;
  return alike
    .filter(({ isOk, start }) => isOk && start < timeNs / 1e6)
    .some(({ start, end }) => outages.some((fault) => fault.start <= start && fault.end >= end));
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
  const hasGap = results.gaps.some((gap) => !isUnreadUpdate(gap));
  if (isUndecided || hasGap || stats?.['unserved'] !== undefined) symptoms.add('incomplete');
  return [...symptoms].sort();
}

/** What the consistency checkers have found, as opposed to the expectations of the test's steps. */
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

/** The symptoms of replicas that end in different states. O(operations²). */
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
