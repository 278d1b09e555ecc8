/** Shows a run's watcher what happens in the cluster, and wakes the run when the watcher asks for that. */
import type { NodeId } from '../base/ids.ts';
import { fieldsOf } from '../base/json.ts';
import type { NodeView, Watcher } from '../contract/watcher.ts';
import { Opaque, textOf, type NetworkWatcher } from './network.ts';
import type { Scheduler } from './scheduler.ts';

export class WatcherFeed implements NetworkWatcher {
  readonly watcher: Watcher;
  private readonly scheduler: Scheduler;
  private readonly wake: () => void;

  constructor(watcher: Watcher, scheduler: Scheduler, wake: () => void) {
    this.watcher = watcher;
    this.scheduler = scheduler;
    this.wake = wake;
  }

  onSend(from: NodeId, to: NodeId, kind: string, isLearnt: boolean): void {
    if (this.watcher.isWatching) this.wakeIf(this.watcher.onSend(from, to, kind, isLearnt));
  }

  onArrival(from: NodeId, to: NodeId, content: unknown): void {
    if (this.watcher.isWatching) this.wakeIf(this.watcher.onArrival(from, to, () => lineOf(content)));
  }

  onView(node: NodeId, view: NodeView): void {
    this.wakeIf(this.watcher.onView(node, view));
  }

  /** A node is in the middle of a step, so the run waits for its own event. */
  private wakeIf(isDue: boolean): void {
    if (isDue) this.scheduler.after(0, this.wake);
  }
}

/** Bytes on a connection are best read in the context of that connection, if it was decoded. */
function lineOf(content: unknown): string {
  const { type, body } = content instanceof Opaque ? fieldsOf(content.decoded) : {};
  if (typeof type !== 'string') return textOf(content);
  return body === undefined ? type : `${type} ${JSON.stringify(body)}`;
}
