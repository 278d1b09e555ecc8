/**
 * Compares replicas that only a proxy can read, by repeating the final reads with each node cut off. The proxy then has to
 * fall back to another copy.
 *
 * The first pass is not part of the history, because a replica may still be catching up. Only a key that differs in it is read
 * again once replicas have had their time: with the node away, and then with the node back. The checkers judge those reads.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Json } from '../../base/json.ts';
import { awayEventOf } from '../../checkers/objects/behindProxy.ts';
import { nameOfResponse } from '../../checkers/objects/responseNames.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { serviceOf, toWire } from '../../client/profile.ts';
import { operationsOf } from '../../contract/event.ts';
import { openLink, type LinkRule, type WireOutcome } from '../../contract/runtime.ts';
import type { Invocation } from '../../generator/generator.ts';
import { list } from '../../generator/leaves.ts';
import { specOfWorkload } from '../../generator/workload.ts';
import { pauseUntil, scriptStep, type FinishedRun, type Step } from '../followUp.ts';
import { linksOf } from '../progress/missedWrite.ts';
import type { RunTimings } from '../runnerOptions.ts';
import { sleep, waitUntil, type Waits } from '../waits.ts';

/** The last read of a key through the proxy. Responses are compared by their canonical names, as the checkers do. */
interface FinalRead {
  readonly invocation: Invocation;
  readonly response: string;
  /** The response for a key that is not found, such as an empty set or a count of 0. */
  readonly missing: string;
}

/** The reads that succeeded in one pass, and what they returned. */
type Responses = ReadonlyMap<FinalRead, string>;

/** For links to change, and between the attempts of a read. */
const pauseMs = 500;
/** One proves a divergence. A few more show how far it goes. */
const recordedKeysMax = 5;
/** A node is cut off twice at most, and the keys are read before, during and after each time. */
const passesPerNode = 6;

/** The longest that it takes, apart from the time that replicas get to converge. */
export function readsWithoutMs(nodes: number, { finalReadsTimeoutMs }: RunTimings): number {
  return nodes * passesPerNode * (finalReadsTimeoutMs + pauseMs);
}

/** Returns whether replicas were compared: some value could be read whichever node was away. */
export function* readWithoutEachNode(run: FinishedRun): Generator<Step, boolean> {
  const { roster, port, settling } = run;
  const reads = finalReadsOf(run);
  const settledNs = port.inMs(settling?.deadlineMs ?? 0);
  const passes = new Map<NodeId, Responses>();
  for (const node of roster.nodes) {
    yield* setLinks(run, node, 'reset');
    passes.set(node, yield* readAll(run, reads));
    yield* setLinks(run, node, openLink.mode);
    yield* awaitValues(run, reads);
  }
  const isKept = (read: FinalRead): boolean => [...passes.values()].every((pass) => agrees(pass, read));
  const isReplicated = reads.some((read) => read.response !== read.missing && isKept(read));
  for (const [node, pass] of passes) {
    // A store that keeps one copy of each key may find nothing while that copy is away.
    const differs = (read: FinalRead): boolean =>
      pass.has(read) && !agrees(pass, read) && (isReplicated || pass.get(read) !== read.missing);
    const suspects = reads.filter(differs);
    if (suspects.length === 0) continue;
    yield pauseUntil(settledNs);
    if (yield* recordDifference(run, node, suspects)) return true;
  }
  return isReplicated;
}

/** Returns whether any of the keys still differs without the node. */
function* recordDifference(
  run: FinishedRun,
  node: NodeId,
  suspects: readonly FinalRead[],
): Generator<Step, boolean> {
  const { clients, port } = run;
  yield* setLinks(run, node, 'reset');
  const pass = yield* readAll(run, suspects);
  const differing = suspects
    .filter((read) => pass.has(read) && !agrees(pass, read))
    .slice(0, recordedKeysMax);
  if (differing.length > 0) {
    clients.recordNemesis(awayEventOf([node]), port.nowNs);
    yield* record(run, differing);
  }
  yield* setLinks(run, node, openLink.mode);
  yield* awaitValues(run, suspects);
  if (differing.length === 0) return false;
  clients.recordNemesis(awayEventOf([]), port.nowNs);
  yield* record(run, differing);
  return true;
}

function finalReadsOf(run: FinishedRun): readonly FinalRead[] {
  const { history, workload } = run;
  const observers = specOfWorkload(workload)?.observers ?? [];
  const healIndex = history.findLastIndex(({ process, f }) => process === 'nemesis' && f === 'heal');
  const byKey = new Map<string | undefined, FinalRead>();
  for (const { invocation, completion } of operationsOf(history)) {
    const { index, f, key, value } = invocation;
    if (index < healIndex || completion?.type !== 'ok' || !observers.includes(f)) continue;
    const read = { f, value, ...(key !== undefined && { key }) };
    const missing = nameOf(run, workload.completed(read, null));
    byKey.set(key, { invocation: read, response: nameOf(run, completion.value), missing });
  }
  return [...byKey.values()];
}

function nameOf({ workload }: FinishedRun, response: Json): string {
  return nameOfResponse(specOfWorkload(workload) ?? null, response);
}

function agrees(responses: Responses, read: FinalRead): boolean {
  return responses.get(read) === read.response;
}

function* setLinks({ port, roster }: FinishedRun, node: NodeId, mode: LinkRule['mode']): Generator<Step> {
  port.perform(linksOf(node, roster.all, { ...openLink, mode }));
  yield pauseUntil(port.inMs(pauseMs));
}

function* record({ clients, port, timings }: FinishedRun, reads: readonly FinalRead[]): Generator<Step> {
  clients.play(list(reads.map(({ invocation }) => invocation)));
  yield { endNs: port.inMs(timings.finalReadsTimeoutMs), dispatch: (nowNs) => clients.dispatch(nowNs) };
}

/** A proxy may need some time to use a node again. Until then, taking the next one away would leave it without both. */
function* awaitValues(run: FinishedRun, reads: readonly FinalRead[]): Generator<Step> {
  yield* readAll(run, reads, agrees);
}

/** Repeats each read until it is done, within the time of the final reads. By default, any success will do. */
function* readAll(
  run: FinishedRun,
  reads: readonly FinalRead[],
  isDone = (responses: Responses, read: FinalRead): boolean => responses.has(read),
): Generator<Step, Responses> {
  const { port, timings } = run;
  const responses = new Map<FinalRead, string>();
  function* repeat(): Waits {
    for (let left = reads; left.length > 0;) {
      yield* readOnce(run, left, responses);
      left = left.filter((read) => !isDone(responses, read));
      if (left.length > 0) yield* sleep(port, pauseMs);
    }
  }
  yield scriptStep(repeat(), port.inMs(timings.finalReadsTimeoutMs));
  // A late response would be from after the links have changed.
  return new Map(responses);
}

/** Keeps as many reads in flight as the run has clients. */
function* readOnce(run: FinishedRun, reads: readonly FinalRead[], responses: Map<FinalRead, string>): Waits {
  const { port, requests, workload, profile, roster, timings } = run;
  const { concurrency } = run.config;
  let open = 0;
  for (const [at, read] of reads.entries()) {
    yield* waitUntil(port, () => open < concurrency);
    const action = workload.action(read.invocation, serviceOf(profile));
    const onOutcome = (outcome: WireOutcome): void => {
      const attempt = attemptOutcome(profile, action, outcome, true);
      if (attempt.kind === 'ok')
        responses.set(read, nameOf(run, workload.completed(read.invocation, attempt.result)));
      open--;
    };
    open++;
    const request = { node: roster.entrances[0]!, request: toWire(profile, action), onOutcome };
    const purpose = `without a node ${port.nowNs} ${at}`;
    requests.request({ ...request, purpose, timeoutMs: timings.attemptTimeoutMs }, port.nowNs);
  }
  yield* waitUntil(port, () => open === 0);
}
