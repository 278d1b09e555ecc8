/** The interface that a simulation needs from a cluster, and the fault actions that all simulated clusters share. */
import { assertNever } from '../base/assert.ts';
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { EffectCounter } from '../contract/effects.ts';
import { message } from '../contract/messages/index.ts';
import type { Variables } from '../contract/variables.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { ClusterAction, Damage, PowerLoss, WireOutcome } from '../contract/runtime.ts';
import { sampleUs, type Latency } from './latency.ts';
import type { SimNetwork } from './network.ts';
import type { Scheduler } from './scheduler.ts';
import type { BrokenFile } from '../contract/brokenFile.ts';
import type { DiskFailure, DiskTrouble } from '../contract/diskTrouble.ts';

export interface VirtualCluster {
  readonly network: SimNetwork;
  /** What `perform` has done so far. */
  readonly applied: EffectCounter;
  /** Starts every node. The run begins when `ready` is called. */
  startAll(ready: () => void): void;
  /** One client attempt. `done` is called once. */
  ask(node: NodeId, request: WireRequest, timeoutMs: number, done: (outcome: WireOutcome) => void): void;
  /** `done` is called when all actions have taken effect, and `damaged` before that for each disk that lost data. */
  perform(
    actions: readonly ClusterAction[],
    done: (problems: readonly string[]) => void,
    damaged: (node: NodeId, loss: PowerLoss) => void,
  ): void;
}

export interface DiskLoss {
  /** How many records of a reference node, or files of a program, lost unsynced data. */
  readonly count: number;
  /** Whether the history calls them files. */
  readonly isInFiles?: boolean;
  readonly broken?: BrokenFile | undefined;
  /** What a corruption changed. */
  readonly corrupted?: DiskFailure | undefined;
  /** Some corruption has not been repaired. */
  readonly isDamaged?: boolean;
}

export interface VirtualNode {
  /** The error of its wall clock. It persists while the node is down. */
  clockOffsetMs: number;
  /** False while it is down or paused. */
  readonly isRunning: boolean;
  /** True while it shuts down after `stop`, which takes a limited time. Its next start waits for that. */
  readonly isStopping?: boolean;
  /** Does nothing but call `ready` if the node is up. `ready` receives the problem if it does not come up. */
  start(ready: (problem: string | null) => void, env?: Variables): void;
  /** With `damage`, the node also loses power. */
  kill(damage?: Damage): DiskLoss;
  setDisk?(trouble: DiskTrouble | null, report: (failure: DiskFailure) => void): void;
  /** Whether its disk excuses an exit, or a start that fails. */
  readonly mayStop?: boolean;
  stop(): void;
  /** Ends it, and erases its data. */
  discard(): void;
  pause(): void;
  resume(): void;
}

export interface ActionParts {
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  /** How long a node takes to start, and the random stream for sampling it. */
  readonly start: Latency;
  readonly prng: Prng;
  readonly nodeOf: (id: NodeId) => VirtualNode;
  /** Adds a node with an empty disk. Absent if the membership is fixed. */
  readonly create?: (id: NodeId) => void;
  readonly onDiskFailure?: (node: NodeId, failure: DiskFailure) => void;
}

/** How often a start looks whether the node's last process has ended. */
const stoppingPollUs = 10_000;
/** How long the start of a node with a failing disk is waited for. */
const doubtfulStartUs = 10_000_000;

export class ClusterActions {
  readonly applied = new EffectCounter();
  private readonly parts: ActionParts;
  /** Starts in progress. A kill before the node is up cancels its start. */
  private readonly starts = new Map<NodeId, number>();
  private startCount = 0;

  constructor(parts: ActionParts) {
    this.parts = parts;
  }

  readonly perform: VirtualCluster['perform'] = (actions, done, damaged) => {
    let open = 1;
    const problems: string[] = [];
    const finish = (problem: string | null): void => {
      if (problem !== null) problems.push(problem);
      if (--open === 0) done(problems);
    };
    for (const action of actions) {
      if (action.kind === 'create') this.parts.create?.(action.node);
      if (action.kind === 'start' || action.kind === 'create') {
        open++;
        this.start(action, finish);
      } else {
        this.apply(action, damaged);
        if (this.isInForce(action)) this.applied.add(action);
      }
    }
    this.parts.scheduler.after(1, () => finish(null));
  };

  /** Asks the link or the node, so that an action which did nothing is no evidence. */
  private isInForce(action: ClusterAction): boolean {
    const { network, nodeOf } = this.parts;
    if (action.kind === 'link') return network.ruleOf(action.from, action.to) === action.rule;
    if (action.kind === 'disk') return false;
    const node = nodeOf(action.node);
    if (action.kind === 'clock') return node.clockOffsetMs === action.offsetMs;
    // A node that is asked to stop may take its time.
    return action.kind === 'stop' || !node.isRunning;
  }

  private apply(
    action: Exclude<ClusterAction, { kind: 'start' | 'create' }>,
    damaged: (node: NodeId, loss: PowerLoss) => void,
  ): void {
    const { network, scheduler, nodeOf } = this.parts;
    if (action.kind === 'custom') throw new Error('custom faults cannot be simulated');
    if (action.kind === 'link') return network.setRule(action.from, action.to, action.rule);
    const node = nodeOf(action.node);
    switch (action.kind) {
      case 'kill': {
        this.starts.delete(action.node);
        if (action.erases === true) return node.discard();
        const { count, isInFiles, broken } = node.kill(action.damage);
        const files = count === 1 ? '1 file was' : `${count} files were`;
        const counted = isInFiles === true ? files : `${count} records were`;
        const what = `${action.damage}: ${counted} not synced`;
        // Reported later, because the run is still issuing commands.
        if (count > 0) scheduler.after(0, () => damaged(action.node, { what, broken }));
        return;
      }
      case 'stop':
      case 'discard':
        this.starts.delete(action.node);
        return node[action.kind]();
      case 'pause':
      case 'resume':
        return node[action.kind]();
      case 'disk':
        return node.setDisk!(action.trouble, (failure) => {
          if (!('stopped' in failure)) this.applied.add(action);
          scheduler.after(0, () => this.parts.onDiskFailure!(action.node, failure));
        });
      case 'clock':
        node.clockOffsetMs = action.offsetMs;
        return;
      default:
        assertNever(action);
    }
  }

  private start(
    { node, env }: { readonly node: NodeId; readonly env?: Variables },
    finish: (problem: string | null) => void,
  ): void {
    const { scheduler, start, prng, nodeOf } = this.parts;
    const token = ++this.startCount;
    this.starts.set(node, token);
    const begin = (): void => {
      if (this.starts.get(node) !== token) return finish(message('killed-before-ready', { node }).text);
      if (nodeOf(node).isStopping === true) return scheduler.after(stoppingPollUs, begin);
      this.starts.delete(node);
      if (nodeOf(node).mayStop !== true) return nodeOf(node).start(finish, env);
      let isOver = false;
      const end = (): void => {
        if (!isOver) finish(null);
        isOver = true;
      };
      nodeOf(node).start(end, env);
      scheduler.after(doubtfulStartUs, end);
    };
    scheduler.after(sampleUs(start, prng), begin);
  }
}
