/** Performs the faults that a user's test defines. */
import { messageOf } from '../../contract/exit.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import type { ReadyClock } from '../../runtime/process/readyClock.ts';
import { callHook } from '../../runtime/userCode.ts';
import { HeldNodes } from '../deployment/heldNodes.ts';
import { withGrace } from '../deployment/hooks.ts';
import { NodeHandle } from '../deployment/nodeHandle.ts';
import { withPerform, type RunningRoles } from '../deployment/start.ts';
import type { RunningCluster } from '../systemUnderTest.ts';
import type { CustomFault, TestNode } from './defineTest.ts';
import { asUsageError, guarded } from './guard.ts';

type CustomAction = Extract<ClusterAction, { kind: 'custom' }>;

export interface FaultLimits {
  /** Bounds each call. Unless it has taken its node down, no other fault can end while it is pending. */
  readonly deadlineMs: number;
  /** The extra time of a call that stops or starts its node. Null if Ordeal did not start the nodes. */
  readonly restartMs: number | null;
  readonly interrupt: AbortSignal;
}

export function withCustomFaults(
  { cluster, nodes, heldNodes }: RunningRoles,
  faults: readonly CustomFault[],
  limits: FaultLimits,
): RunningCluster {
  if (faults.length === 0) return cluster;
  const held = heldNodes ?? new HeldNodes(cluster);
  /** The last call of each fault on each node. A `stop` can be due while its `start` still waits for the node. */
  const calls = new Map<string, Promise<unknown>>();
  const performOwn = (action: CustomAction): Promise<readonly string[]> => {
    const fault = faults.find(({ name }) => name === action.fault) as CustomFault;
    const node = nodes.find(({ name }) => name === action.node) as TestNode;
    const run = (): Promise<readonly string[]> =>
      callFault(action, fault, node, { ...limits, held, clock: cluster.readyClock });
    const key = `${action.node} ${action.fault}`;
    const call = calls.get(key)?.then(run, run) ?? run();
    calls.set(key, call);
    return call;
  };
  const perform = async (actions: readonly ClusterAction[]): Promise<readonly string[]> => {
    const builtIn = held.perform(actions.filter(({ kind }) => kind !== 'custom'));
    const custom = actions.filter((action) => action.kind === 'custom').map(performOwn);
    return (await Promise.all([builtIn, ...custom])).flat();
  };
  return { ...withPerform(cluster, perform), watch: (watcher) => held.watch(watcher) };
}

interface CallContext extends FaultLimits {
  readonly held: HeldNodes;
  readonly clock: ReadyClock | undefined;
}

/** Calls a fault's `start` or `stop`, and resolves with a message for each problem. */
async function callFault(
  { fault: name, node, step }: CustomAction,
  fault: CustomFault,
  testNode: TestNode,
  { held, clock, deadlineMs, restartMs, interrupt }: CallContext,
): Promise<readonly string[]> {
  const handle = new NodeHandle(held, node, name);
  if (restartMs === null) handle.revoke('Ordeal did not start this node, so it cannot stop or start it');
  const hooks = guarded(fault, ['start', 'stop'], asUsageError);
  const hook = (): unknown => hooks[step]?.({ ...testNode, ...handle.control });
  const extraMs = (): number => (handle.wasUsed ? (restartMs ?? 0) : 0);
  const failure = await withGrace(interrupt, (signal) =>
    callHook(`${step} on ${node}`, hook, { deadlineMs, extraMs, clock, signal }),
  ).then(() => null, messageOf);
  handle.revoke("a node can be stopped or started only while the fault's start or stop runs");
  const problems = [...(await handle.problems())];
  if (step === 'stop' || failure !== null) problems.push(...(await held.release(node, name)));
  // A node that fails to start is the finding, and not a failure of the fault.
  const isOwnFailure = failure !== null && !(problems.length > 0 && failure.includes(handle.changeFailed));
  return [...problems, ...(isOwnFailure ? [`${name}: ${failure}`] : [])];
}
