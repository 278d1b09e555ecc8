/**
 * Finds the nodes behind a proxy that serve its read themselves, by asking them for keys that the proxy returned a
 * value for. These requests are not part of the history.
 *
 * Nothing obliges a node to understand them, and a node without the route must not be taken for an empty replica. So
 * some node has to return a value of the type that the proxy returned. A node that finds nothing then counts only if
 * its response differs from that to an unknown path, or if it has the same role as a node that returned a value.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import { attemptOutcome } from '../client/outcome.ts';
import { serviceOf, toWire } from '../client/profile.ts';
import type { Action } from '../contract/action.ts';
import { operationsOf, type Op } from '../contract/event.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { guessedModels } from '../contract/submission.ts';
import type { WireRequest } from '../contract/wire.ts';
import { specOfWorkload } from '../generator/workload.ts';
import { pauseUntil, type FinishedRun, type Step } from './followUp.ts';
import { fingerprint, unknownPath } from './preflight/unknownPath.ts';
import type { RunTimings } from './runnerOptions.ts';

/** A read that returned a value through the proxy. */
interface Sample {
  readonly invocation: Op;
  readonly value: Json;
  readonly action: Action;
  readonly request: WireRequest;
}

interface Question {
  readonly node: NodeId;
  readonly sample: Sample;
  readonly request: WireRequest;
}

interface Answer extends Question {
  readonly outcome: WireOutcome;
}

/** `empty-or-no-route`: an adapter's null, or a 404 over HTTP. `unclear` is worth another attempt. */
type Finding = 'value' | 'empty' | 'empty-or-no-route' | 'other' | 'unclear';

const samplesMax = 3;
/** Enough that a shard rarely lacks them all. */
const adapterSamplesMax = 6;
const attemptsMax = 3;
const pauseMs = 250;

/** The longest that a survey can take. */
export function surveyMs({ attemptTimeoutMs }: RunTimings): number {
  return (attemptsMax + 1) * 2 * (attemptTimeoutMs + pauseMs);
}

/** Returns null if a request may have crashed a node, since the replicas then no longer show what the run left. */
export function* surveyReplicas(run: FinishedRun): Generator<Step, readonly NodeId[] | null> {
  const samples = samplesIn(run);
  const [first] = samples;
  if (first === undefined) return [];
  const answers = yield* askUntilClear(run, samples);
  if (answers === null) return null;
  const nodesWith = (finding: Finding): readonly NodeId[] =>
    run.roster.nodes.filter((node) =>
      answers.some((one) => one.node === node && findingOf(run, one) === finding),
    );
  const proven = nodesWith('value');
  if (proven.length === 0) return [];
  const [empty, lacking] = [nodesWith('empty'), nodesWith('empty-or-no-route')];
  if ([...empty, ...lacking].some((node) => mayBeShard(run, proven.includes(node)))) return [];
  const hasProvenRole = (node: NodeId): boolean =>
    proven.some((other) => (other === run.fixedLeader) === (node === run.fixedLeader));
  const serving = new Set([...proven, ...empty, ...lacking.filter(hasProvenRole)]);
  const doubtful = answers.filter(
    (one) => !serving.has(one.node) && findingOf(run, one) === 'empty-or-no-route',
  );
  if (run.profile.isTranslated !== true) {
    const request = { ...first.request, path: unknownPath.request.path };
    const nodes = new Set(doubtful.map(({ node }) => node));
    const noRoutes = yield* ask(
      run,
      [...nodes].map((node) => ({ node, sample: first, request })),
    );
    if (noRoutes === null) return null;
    for (const answer of doubtful)
      if (noRoutes.some((noRoute) => showsRoute(answer, noRoute))) serving.add(answer.node);
  }
  // Clients take a 404 without JSON for a missing key only at a node that is known to have the route.
  for (const node of serving) run.clients.addRoute(node, first.action.kind);
  return run.roster.nodes.filter((node) => serving.has(node));
}

/** Whether nothing states that a node which lacks a key should hold it. */
function mayBeShard({ profile, config }: FinishedRun, hasOtherKeys: boolean): boolean {
  const { manifest, rules } = config.submission ?? {};
  const isGuessed = guessedModels.has(manifest?.model) && rules?.model === undefined;
  return isGuessed || (profile.isTranslated === true && hasOtherKeys);
}

/** The oldest keys, which have had the most time to replicate. */
function samplesIn({ history, workload, profile }: FinishedRun): readonly Sample[] {
  const observers = specOfWorkload(workload)?.observers ?? [];
  const lastReads = new Map<string | undefined, Pick<Sample, 'invocation' | 'value'>>();
  for (const { invocation, completion } of operationsOf(history))
    if (completion?.type === 'ok' && observers.includes(invocation.f))
      lastReads.set(invocation.key, { invocation, value: completion.value });
  const found = [...lastReads.values()].filter(({ value }) => value !== null);
  return found.slice(0, profile.isTranslated === true ? adapterSamplesMax : samplesMax).map((read) => {
    const action = workload.action(read.invocation, serviceOf(profile));
    return { ...read, action, request: toWire(profile, action) };
  });
}

function* askUntilClear(
  run: FinishedRun,
  samples: readonly Sample[],
): Generator<Step, readonly Answer[] | null> {
  const all: Answer[] = [];
  const isUnclear = (node: NodeId): boolean =>
    all.every((one) => one.node !== node || findingOf(run, one) === 'unclear');
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const nodes = run.roster.nodes.filter(isUnclear);
    const questions = nodes.flatMap((node) =>
      samples.map((sample) => ({ node, sample, request: sample.request })),
    );
    const answers = yield* ask(run, questions, attempt > 0);
    if (answers === null) return null;
    all.push(...answers);
  }
  return all.some(({ node, outcome }) => outcome.kind === 'broken' && isUnclear(node)) ? null : all;
}

/** Null if a node exited. It is restarted, because the run may still need it for a write. */
function* ask(
  { requests, port, timings }: FinishedRun,
  questions: readonly Question[],
  isRetry = false,
): Generator<Step, readonly Answer[] | null> {
  if (questions.length === 0) return [];
  const answers: Answer[] = [];
  let hasCrashed = false;
  const onExited = (node: NodeId): void => {
    hasCrashed = true;
    port.perform([{ kind: 'start', node }]);
  };
  if (isRetry) yield { ...pauseUntil(port.inMs(pauseMs)), onExited, isProbing: true };
  if (hasCrashed) return null;
  const timeoutMs = timings.attemptTimeoutMs;
  for (const [at, question] of questions.entries()) {
    const onOutcome = (outcome: WireOutcome): void => void answers.push({ ...question, outcome });
    requests.request({ ...question, purpose: `survey ${at}`, timeoutMs, onOutcome }, port.nowNs);
  }
  yield {
    endNs: port.inMs(2 * timeoutMs),
    dispatch: () => (answers.length === questions.length ? 'done' : { untilNs: null }),
    onExited,
    isProbing: true,
  };
  // A node that speaks another protocol may only choke on the request once its connection is closed.
  const hasTimeout = answers.some(({ outcome }) => outcome.kind === 'timeout');
  if (hasTimeout) yield { ...pauseUntil(port.inMs(pauseMs)), onExited, isProbing: true };
  return hasCrashed ? null : answers;
}

function findingOf({ profile, workload }: FinishedRun, { sample, outcome }: Answer): Finding {
  if (outcome.kind !== 'answer') return 'unclear';
  const attempt = attemptOutcome(profile, sample.action, outcome, true);
  if (attempt.kind !== 'ok') return outcome.status >= 500 ? 'unclear' : 'other';
  if (attempt.result !== null)
    return typeOf(workload.completed(sample.invocation, attempt.result)) === typeOf(sample.value)
      ? 'value'
      : 'other';
  // Over gRPC, which has no raw text, 404 means a missing key.
  const mayLackRoute = profile.isTranslated === true || (outcome.status === 404 && outcome.raw !== undefined);
  return mayLackRoute ? 'empty-or-no-route' : 'empty';
}

function typeOf(value: Json): string {
  return Array.isArray(value) ? 'array' : typeof value;
}

function showsRoute({ node, request, outcome }: Answer, noRoute: Answer): boolean {
  return (
    noRoute.node === node &&
    noRoute.outcome.kind === 'answer' &&
    fingerprint(noRoute.request, noRoute.outcome) !== fingerprint(request, outcome)
  );
}
