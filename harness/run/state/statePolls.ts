/** Samples the nodes' state on a timer, for a runtime that does not report it by itself. */
import type { NodeId } from '../../base/ids.ts';
import type { Command, Report, WireOutcome } from '../../contract/runtime.ts';
import type { BackgroundRequests } from '../backgroundRequests.ts';
import type { StateWatch } from './stateWatch.ts';

const pollMs = 200;
const timeoutMs = 1000;

export class StatePolls {
  private readonly watch: StateWatch;
  private readonly requests: BackgroundRequests;
  private readonly clock: { readonly nowNs: number };
  /** How often each node's process has ended. */
  private readonly lives = new Map<NodeId, number>();
  /** The nodes that each open batch of actions ends. Until it completes, either life may respond. */
  private readonly ending = new Map<number, readonly NodeId[]>();

  constructor(watch: StateWatch, requests: BackgroundRequests, clock: { readonly nowNs: number }) {
    this.watch = watch;
    this.requests = requests;
    this.clock = clock;
  }

  /** Returns the time of the next poll. */
  poll(nowNs: number): number {
    const { watch, requests, clock } = this;
    const { request } = watch.source;
    const ending = [...this.ending.values()].flat();
    for (const node of watch.nodes().filter((one) => !ending.includes(one))) {
      const life = this.lifeOf(node);
      const onOutcome = (outcome: WireOutcome): void => {
        if (life === this.lifeOf(node))
          watch.add({ node, life, askedNs: nowNs, outcome, isAtomic: false }, clock.nowNs);
      };
      requests.request({ purpose: `state ${node}`, node, request, timeoutMs, onOutcome }, nowNs);
    }
    return nowNs + pollMs * 1e6;
  }

  onReport(report: Report): void {
    if (report.kind === 'performed') this.ending.delete(report.id);
    if (report.kind === 'exited') this.end(report.node);
  }

  onCommand(command: Command): void {
    if (command.kind !== 'perform') return;
    const nodes = command.actions.flatMap((action) =>
      action.kind === 'kill' || action.kind === 'stop' || action.kind === 'discard' ? [action.node] : [],
    );
    this.ending.set(command.id, nodes);
    for (const node of nodes) this.end(node);
  }

  private lifeOf(node: NodeId): number {
    return this.lives.get(node) ?? 0;
  }

  private end(node: NodeId): void {
    this.lives.set(node, this.lifeOf(node) + 1);
  }
}
