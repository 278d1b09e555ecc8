/**
 * Finds out whether a user's final read, the view, depends on the updates. If all views in the history are alike, they may
 * show one whole document, or nothing at all. So one node is asked for the view of an untouched key, and then for a view
 * after each of a few more updates. These requests are not part of the history.
 */
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import { createPrng } from '../base/prng.ts';
import { attemptOutcome } from '../client/outcome.ts';
import { serviceOf, toWire } from '../client/profile.ts';
import { operationsOf, type Op } from '../contract/event.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { exitWarning } from '../faults/faultReports.ts';
import { nameOfValue } from '../specs/describe.ts';
import type { FinishedRun, Step } from './followUp.ts';

type View = Pick<Op, 'key' | 'value'>;

/** One view that differs allows a pass. If none does after this many updates, the view may be a constant, which always converges. */
const updatesMax = 20;
/** Has the form of a workload's keys, and is beyond them all. */
const untouchedKey = 'k999999';

/** Whether the views are equal, or differ only by the names of their own keys. */
export function areAlike(views: readonly View[]): boolean {
  const [first] = views;
  if (first === undefined) return true;
  const whole = ({ value }: View): string => nameOfValue(value);
  const withoutKey = (view: View): string => whole(view).replaceAll(view.key ?? '', '');
  return [whole, withoutKey].some((nameOf) => views.every((view) => nameOf(view) === nameOf(first)));
}

export function* viewProbe(run: FinishedRun): Iterable<Step> {
  const { history, workload, levels, port, timings } = run;
  const { custom } = workload;
  if (custom?.spec === undefined || !levels.includes('convergence')) return;
  const { observers } = custom.spec;
  const reads = operationsOf(history).filter(
    ({ invocation, completion }) => completion?.type === 'ok' && observers.includes(invocation.f),
  );
  const views = reads.map(({ completion }) => completion!);
  const last = views.at(-1);
  if (last?.node === undefined || !areAlike(views)) return;
  const { node, key = '' } = last;
  const { invocation: read } = reads.at(-1)!;
  const endNs = port.inMs(timings.finalReadsTimeoutMs);

  function* differsAt(viewed: string): Generator<Step, boolean> {
    const value = yield* resultOf(run, node, { ...read, key: viewed }, endNs);
    return value !== undefined && !areAlike([last!, { key: viewed, value }]);
  }

  let hasChanged = yield* differsAt(untouchedKey);
  const prng = createPrng('view-probe');
  for (let count = 0; count < updatesMax && !hasChanged && port.nowNs < endNs; count++) {
    // No operation has had this index, so an update that is made from it is a new one.
    const { f, value } = custom.generate(prng, history.length + count, key);
    yield* resultOf(run, node, { ...read, f, value }, endNs);
    hasChanged = yield* differsAt(key);
  }
  run.onViewProbed(hasChanged);
}

/** Undefined unless the operation succeeds in time. */
function* resultOf(run: FinishedRun, node: NodeId, op: Op, endNs: number): Generator<Step, Json | undefined> {
  const { workload, profile, requests, port, timings } = run;
  const action = workload.action(op, serviceOf(profile));
  const request = toWire(profile, action);
  const outcomes: WireOutcome[] = [];
  const onOutcome = (outcome: WireOutcome): void => void outcomes.push(outcome);
  const timeoutMs = timings.attemptTimeoutMs;
  requests.request({ purpose: 'view', node, request, timeoutMs, onOutcome }, port.nowNs);
  yield {
    endNs,
    dispatch: () => (outcomes.length > 0 ? 'done' : { untilNs: null }),
    onExited: (exited, why) => run.warn(exitWarning(exited, why)),
    isProbing: true,
  };
  const attempt = outcomes[0] && attemptOutcome(profile, action, outcomes[0]);
  return attempt?.kind === 'ok' ? attempt.result : undefined;
}
