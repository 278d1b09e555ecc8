/** Samples the nodes' state on a timer and after a restart, for a runtime that does not report it by itself. */
import type { NodeId } from '../../base/ids.ts';
import type { Command, Report, WireOutcome } from '../../contract/runtime.ts';
import type { BackgroundRequests } from '../backgroundRequests.ts';
import type { StateWatch } from './stateWatch.ts';

/** A violation can fall between two samples, so a pass does not prove an invariant. */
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
  /** The nodes that each open batch starts. They are asked as soon as they are ready, since their peers will repair them. */
  private readonly starting = new Map<number, readonly NodeId[]>();

  constructor(watch: StateWatch, requests: BackgroundRequests, clock: { readonly nowNs: number }) {
    this.watch = watch;
    this.requests = requests;
    this.clock = clock;
  }

  /** Returns the time of the next poll. */
  poll(nowNs: number): number {
    for (const node of this.watch.nodes()) this.ask(node, nowNs);
    return nowNs + pollMs * 1e6;
  }

  onReport(report: Report): void {
    if (report.kind === 'performed') this.onPerformed(report.id);
    if (report.kind === 'exited') this.end(report.node);
  }

  onCommand(command: Command): void {
    if (command.kind !== 'perform') return;
    const nodes = command.actions.flatMap((action) =>
      action.kind === 'kill' || action.kind === 'stop' || action.kind === 'discard' ? [action.node] : [],
    );
    this.ending.set(command.id, nodes);
    for (const node of nodes) this.end(node);
    const started = command.actions.flatMap((action) => (action.kind === 'start' ? [action.node] : []));
    this.starting.set(command.id, started);
  }

  private onPerformed(id: number): void {
    const started = this.starting.get(id) ?? [];
    this.starting.delete(id);
    this.ending.delete(id);
    for (const node of this.watch.nodes()) if (started.includes(node)) this.ask(node, this.clock.nowNs);
  }

  private ask(node: NodeId, askedNs: number): void {
    if ([...this.ending.values()].some((nodes) => nodes.includes(node))) return;
    const { watch, requests, clock } = this;
    const { request } = watch.source;
    const life = this.lifeOf(node);
    const onOutcome = (outcome: WireOutcome): void => {
      if (life === this.lifeOf(node)) watch.add({ node, life, askedNs, outcome }, clock.nowNs);
    };
    requests.request({ purpose: `state ${node} ${life}`, node, request, timeoutMs, onOutcome }, askedNs);
  }

  private lifeOf(node: NodeId): number {
    return this.lives.get(node) ?? 0;
  }

  private end(node: NodeId): void {
    this.lives.set(node, this.lifeOf(node) + 1);
  }
}
