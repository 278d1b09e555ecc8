/** Performs the faults that a user's test defines. */
import { messageOf } from '../../contract/exit.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import type { ReadyClock } from '../../runtime/process/readyClock.ts';
import { callHook } from '../../runtime/userCode.ts';
import { withGrace } from '../deployment/hooks.ts';
import { withPerform, type RunningRoles } from '../deployment/start.ts';
import type { RunningCluster } from '../systemUnderTest.ts';
import type { CustomFault, NodeControl, TestNode } from './defineTest.ts';
import { asUsageError, guarded } from './guard.ts';
import { HeldNodes } from './heldNodes.ts';

type CustomAction = Extract<ClusterAction, { kind: 'custom' }>;

export interface FaultLimits {
  /** Bounds each call. Unless it has taken its node down, no other fault can end while it is pending. */
  readonly deadlineMs: number;
  /** The extra time of a call that stops or starts its node. Null if Ordeal did not start the nodes. */
  readonly restartMs: number | null;
  readonly interrupt: AbortSignal;
}

export function withCustomFaults(
  { cluster, nodes }: RunningRoles,
  faults: readonly CustomFault[],
  limits: FaultLimits,
): RunningCluster {
  if (faults.length === 0) return cluster;
  const held = new HeldNodes(cluster);
  /** The last call of each fault on each node. A `stop` can be due while its `start` still waits for the node. */
  const calls = new Map<string, Promise<unknown>>();
  const performOwn = (action: CustomAction): Promise<readonly string[]> => {
    const fault = faults.find(({ name }) => name === action.fault) as CustomFault;
    const node = nodes.find(({ name }) => name === action.node) as TestNode;
    const run = (): Promise<readonly string[]> =>
      new FaultCall(action, held, limits).run(fault, node, cluster.readyClock);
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

/** One call of a fault's `start` or `stop`. It can control its node only while it lasts. */
class FaultCall {
  private readonly action: CustomAction;
  private readonly held: HeldNodes;
  private readonly limits: FaultLimits;
  /** The results of its changes to the node, which it may not have awaited. */
  private readonly changes: Promise<readonly string[]>[] = [];
  private isOver = false;

  constructor(action: CustomAction, held: HeldNodes, limits: FaultLimits) {
    this.action = action;
    this.held = held;
    this.limits = limits;
  }

  /** Resolves with a message for each problem. */
  async run(
    fault: CustomFault,
    testNode: TestNode,
    clock: ReadyClock | undefined,
  ): Promise<readonly string[]> {
    const { fault: name, node, step } = this.action;
    const { deadlineMs, restartMs, interrupt } = this.limits;
    const hooks = guarded(fault, ['start', 'stop'], asUsageError);
    const hook = (): unknown => hooks[step]?.({ ...testNode, ...this.control() });
    const extraMs = (): number => (this.changes.length === 0 ? 0 : (restartMs ?? 0));
    const failure = await withGrace(interrupt, (signal) =>
      callHook(`${step} on ${node}`, hook, { deadlineMs, extraMs, clock, signal }),
    ).then(() => null, messageOf);
    this.isOver = true;
    if (step === 'stop' || failure !== null) this.changes.push(this.held.release(node, name));
    const problems = (await Promise.all(this.changes)).flat();
    // A node that fails to start is the finding, and not a failure of the fault.
    const isOwnFailure = failure !== null && !(problems.length > 0 && failure.includes(changeFailed(node)));
    return [...problems, ...(isOwnFailure ? [`${name}: ${failure}`] : [])];
  }

  private control(): NodeControl {
    const { fault, node } = this.action;
    return {
      kill: () => this.change(() => this.held.hold(node, fault, 'kill')),
      stop: () => this.change(() => this.held.hold(node, fault, 'stop')),
      start: () => this.change(() => this.held.release(node, fault)),
    };
  }

  private async change(perform: () => Promise<readonly string[]>): Promise<void> {
    if (this.limits.restartMs === null)
      throw new Error('Ordeal did not start this node, so it cannot stop or start it');
    if (this.isOver)
      throw new Error("a node can be stopped or started only while the fault's start or stop runs");
    const change = perform();
    this.changes.push(change);
    const [problem] = await change;
    if (problem !== undefined) throw new Error(`${changeFailed(this.action.node)}: ${problem}`);
  }
}

function changeFailed(node: string): string {
  return `${node} could not be stopped or started`;
}
