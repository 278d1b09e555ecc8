/**
 * Performs the nemesis's batches of actions, one at a time. A node may take long to restart, and may itself be waiting
 * for another fault to end. So a batch waits only briefly for a restart, which then goes on alone and reports its own
 * end. Whatever the runtime never completes times out.
 */
import type { NodeId } from '../base/ids.ts';
import { message } from '../contract/messages/index.ts';
import type { ClusterAction, Held } from '../contract/runtime.ts';
import type { RuntimePort } from './runtimePort.ts';

export interface Performed {
  readonly problems: readonly string[];
  /** The nodes that should have started, but are down. */
  readonly down: readonly NodeId[];
}

export interface BatchesOptions {
  readonly port: RuntimePort;
  /** For a batch, and for a restart from the moment when no fault is active. */
  readonly timeoutMs: number;
  /** A batch includes its restarts, for nodes that start at once and need nothing from each other. */
  readonly awaitsRestarts: boolean;
  /** These actions of a batch are complete. */
  readonly onActions: (actions: readonly ClusterAction[]) => void;
  /** The batch has taken effect, except on the nodes that are still `starting`. */
  readonly onBatch: (performed: Performed, starting: readonly NodeId[]) => void;
  /** A node did not start. Precedes `onBatch` or `onRestart`. */
  readonly onStartFailed: (node: NodeId) => void;
  /** A restart that outlasted its batch has succeeded or failed. */
  readonly onRestart: (node: NodeId, performed: Performed) => void;
}

/** One command of a batch. */
interface Part {
  /** The node that its actions may restart, or null for the rest of the batch. */
  readonly node: NodeId | null;
  readonly actions: ClusterAction[];
}

interface Batch {
  readonly sinceNs: number;
  /** The parts in flight, by the id of their command. */
  readonly open: Map<number, Part>;
  readonly problems: string[];
  readonly down: NodeId[];
}

/** A restart that has outlasted its batch. */
interface Restart {
  readonly sinceNs: number;
  /** The parts that wait for the node, by the id of their command. */
  readonly open: Map<number, Part>;
  readonly problems: string[];
  readonly down: NodeId[];
}

/** How long a batch waits for a restart, and thus the most by which a restart delays another fault. */
export const restartWaitMs = 250;

export class Batches {
  private readonly options: BatchesOptions;
  private batch: Batch | null = null;
  private readonly restarts = new Map<NodeId, Restart>();
  /** The nodes that a user's own fault has taken down, and will start again itself. */
  private readonly held = new Set<NodeId>();
  /** When the last fault ended; infinite while one is active. */
  private calmSinceNs = 0;
  private isClockStopped = false;
  /** The time after which no restart is waited for. */
  private lastNs = Infinity;

  constructor(options: BatchesOptions) {
    this.options = options;
  }

  get isBusy(): boolean {
    return this.batch !== null;
  }

  get isIdle(): boolean {
    return this.batch === null && this.restarts.size === 0;
  }

  /** When every pending restart will have had the time that it gets without faults; in the past if there is none. */
  get restartsDueNs(): number {
    return Math.max(...[...this.restarts.values()].map(({ sinceNs }) => sinceNs + this.timeoutNs));
  }

  perform(actions: readonly ClusterAction[]): void {
    const { port, awaitsRestarts } = this.options;
    const parts = awaitsRestarts ? [{ node: null, actions: [...actions] }] : partsOf(actions);
    const open = new Map(parts.map((part) => [port.perform(part.actions), part]));
    this.batch = { sinceNs: port.nowNs, open, problems: [], down: [] };
    this.plan();
  }

  /** A restart's time does not run while a fault is active, here or in the runtime. */
  setFaulty(isFaulty: boolean): void {
    const { port } = this.options;
    this.calmSinceNs = isFaulty ? Infinity : Math.min(this.calmSinceNs, port.nowNs);
    const isStopped = isFaulty && this.restarts.size > 0;
    if (isStopped !== this.isClockStopped) port.setReadyClock(isStopped);
    this.isClockStopped = isStopped;
    this.plan();
  }

  /** Gives up on all restarts, also later ones, at this time. */
  finishBy(atNs: number): void {
    this.lastNs = atNs;
    this.plan();
  }

  onHeld({ node, isDown }: Held): void {
    if (isDown) this.held.add(node);
    else this.held.delete(node);
    this.settle();
  }

  /** Commands that have already timed out are ignored. */
  onPerformed(id: number, { problems, down }: Performed): void {
    for (const waiting of [this.batch, ...this.restarts.values()]) {
      const part = waiting?.open.get(id);
      if (waiting === null || part === undefined) continue;
      waiting.open.delete(id);
      this.options.onActions(part.actions);
      if (problems.length > 0) for (const node of notStartedBy(part, down)) this.options.onStartFailed(node);
      waiting.problems.push(...problems);
      waiting.down.push(...down);
    }
    this.settle();
  }

  /** Reports what has completed or timed out. Call it when the timer `perform` fires. */
  settle(): void {
    const { port, timeoutMs, onRestart } = this.options;
    if (this.batch !== null && port.nowNs >= this.batchEndNs(this.batch)) this.endBatch(this.batch);
    for (const [node, restart] of this.restarts) {
      if (restart.open.size > 0) {
        if (port.nowNs < this.restartEndNs(restart)) continue;
        if (port.nowNs >= this.lastNs) {
          restart.problems.push(`start: ${message('still-starting', { node }).text}`);
        } else {
          restart.problems.push(`start: ${message('not-ready', { node, ms: timeoutMs }).text}`);
          restart.down.push(node);
          this.options.onStartFailed(node);
        }
      }
      this.restarts.delete(node);
      onRestart(node, restart);
    }
    this.plan();
  }

  private endBatch(batch: Batch): void {
    const { timeoutMs, onBatch } = this.options;
    const { sinceNs, open, problems } = batch;
    if (!this.hasOnlyRestarts(batch)) problems.push(message('not-performed', { ms: timeoutMs }).text);
    const starting: NodeId[] = [];
    for (const [id, part] of open) {
      if (!this.isRestart(part)) continue;
      const restart = this.restarts.get(part.node) ?? {
        sinceNs,
        open: new Map<number, Part>(),
        problems: [],
        down: [],
      };
      restart.open.set(id, part);
      this.restarts.set(part.node, restart);
      starting.push(part.node);
    }
    this.batch = null;
    onBatch(batch, starting);
  }

  private isRestart(part: Part): part is Part & { readonly node: NodeId } {
    const { node, actions } = part;
    if (node === null) return false;
    return this.held.has(node) || this.restarts.has(node) || actions.some(({ kind }) => kind === 'start');
  }

  private hasOnlyRestarts({ open }: Batch): boolean {
    return [...open.values()].every((part) => this.isRestart(part));
  }

  private get timeoutNs(): number {
    return this.options.timeoutMs * 1e6;
  }

  private batchEndNs(batch: Batch): number {
    if (batch.open.size === 0) return batch.sinceNs;
    return batch.sinceNs + (this.hasOnlyRestarts(batch) ? restartWaitMs * 1e6 : this.timeoutNs);
  }

  private restartEndNs({ sinceNs }: Restart): number {
    return Math.min(this.lastNs, Math.max(sinceNs, this.calmSinceNs) + this.timeoutNs);
  }

  private plan(): void {
    let nextNs = this.batch === null ? Infinity : this.batchEndNs(this.batch);
    for (const restart of this.restarts.values()) nextNs = Math.min(nextNs, this.restartEndNs(restart));
    this.options.port.timers.set('perform', nextNs === Infinity ? null : nextNs);
  }
}

/**
 * The nodes that a failed part did not start. `down` is empty if a start-up hook failed, and in the simulator, where
 * only starts can fail.
 */
function notStartedBy({ actions }: Part, down: readonly NodeId[]): readonly NodeId[] {
  if (down.length > 0) return down;
  return actions.flatMap((action) => (action.kind === 'start' ? [action.node] : []));
}

/** The actions that cannot restart a node come first. A node's actions keep their order. */
function partsOf(actions: readonly ClusterAction[]): readonly Part[] {
  const rest: Part = { node: null, actions: [] };
  const parts = new Map<NodeId, Part>();
  for (const action of actions) {
    if ((action.kind === 'start' || action.kind === 'custom') && !parts.has(action.node))
      parts.set(action.node, { node: action.node, actions: [] });
    const part = action.kind === 'link' ? rest : (parts.get(action.node) ?? rest);
    part.actions.push(action);
  }
  return [rest, ...parts.values()].filter((part) => part.actions.length > 0);
}
