/**
 * The intervals during which each fault was active. Every figure and picture about a run's faults comes from this list.
 *
 * An interval lasts from a `start-FAULT` event to the `stop-FAULT` of the same entry (nemesis.ts), or else to the heal or the
 * end of the history. Three more things keep a node from its work, and count as faults: an unexpected exit, a user's own fault
 * that holds it down, and its isolation during the final reads behind a proxy.
 */
import { fieldsOf, type Json, type JsonObject } from '../base/json.ts';
import { awayEvent, nsPerMs, type Op } from '../contract/event.ts';
import { decodeFaultEvent, type FaultEvent } from '../contract/faultEvent.ts';
import { faultNamed } from './index.ts';

export const exited = 'exited';
export const heldDown = 'held down';

export interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

/** It begins with the first action of the fault, and ends once the last restart has succeeded or failed. */
export interface FaultInterval extends Span {
  readonly fault: string;
  readonly start: Op;
  /** The event that ended the fault, before any slow restart. */
  readonly stop?: Op;
  /** When a partition began to heal, if that is recorded. From then on, some of its links may have been open. */
  readonly healingNs?: number;
  /** Empty if it names none, as when it hits them all. */
  readonly nodes: readonly string[];
  /** When each node ran again, where that is not `toNs`: another one was slower, or its own restart failed. */
  readonly backNs?: ReadonlyMap<string, number>;
  /** It is known to have changed the cluster. */
  readonly hasChanged: boolean;
  /** The values of its `disk-damaged` events. */
  readonly damage: readonly JsonObject[];
}

interface Draft extends Pick<FaultInterval, 'fault' | 'start' | 'fromNs' | 'nodes'> {
  readonly backNs: Map<string, number>;
  readonly damage: JsonObject[];
  toNs: number;
  stop?: Op;
  healingNs?: number;
  hasChanged: boolean;
  /** All its actions failed. */
  readonly hasFailed: boolean;
}

/** Ordered by their start. A fault whose actions all failed has none. O(events · faults). */
export function faultIntervals(history: Iterable<Op>, endNs: number): readonly FaultInterval[] {
  const reader = new IntervalReader(endNs);
  for (const op of history) if (op.process === 'nemesis') reader.read(op);
  return reader.drafts
    .filter(({ hasFailed, hasChanged }) => hasChanged || !hasFailed)
    .map(({ hasFailed: _, backNs, ...interval }): FaultInterval => {
      const others = [...backNs].filter(([, timeNs]) => timeNs !== interval.toNs);
      return others.length === 0 ? interval : { ...interval, backNs: new Map(others) };
    })
    .sort((a, b) => a.fromNs - b.fromNs || a.start.index - b.start.index);
}

/** The interval as one node lived through it. */
export function forNode<Interval extends Span & Pick<FaultInterval, 'backNs'>>(
  interval: Interval,
  node: string | undefined,
): Interval {
  const toNs = node === undefined ? undefined : interval.backNs?.get(node);
  return toNs === undefined ? interval : { ...interval, toNs };
}

/** Merges spans into sorted, disjoint ones. */
export function unionOfSpans(spans: readonly Span[]): readonly Span[] {
  const union: { fromNs: number; toNs: number }[] = [];
  for (const { fromNs, toNs } of spans.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const last = union.at(-1);
    if (last && fromNs <= last.toNs) last.toNs = Math.max(last.toNs, toNs);
    else union.push({ fromNs, toNs });
  }
  return union;
}

/** The time that at least one of the spans covers. */
export function coveredNs(spans: readonly Span[]): number {
  return unionOfSpans(spans).reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
}

export function losesMemory(fault: string): boolean {
  const kind = faultNamed(fault)?.kind;
  return kind === 'crashes' || kind === 'disks' || kind === 'bad-disks';
}

class IntervalReader {
  readonly drafts: Draft[] = [];
  private readonly endNs: number;
  private readonly open = new Map<string, Draft>();
  /** The crashes whose restart failed, by node. The node stays down until another restart succeeds. */
  private readonly stranded = new Map<string, Draft>();
  private hasJepsensKill = false;

  constructor(endNs: number) {
    this.endNs = endNs;
  }

  read(op: Op): void {
    const event = decodeFaultEvent(op);
    const fields = fieldsOf(op.value);
    this.hasJepsensKill ||= op.f === 'kill';
    const { verb, fault } = verbOf(op.f, this.hasJepsensKill);
    const id = identityOf(fault, fields);
    if (verb !== undefined) this.close(id, op, event);
    if (verb === 'start' && (fault !== awayEvent || nodesIn(fields).length > 0))
      this.begin(id, fault, op, event);
    if (event.kind === 'node-ready' || event.kind === 'node-not-ready') this.endRestart(op, event);
    if (event.kind === 'power-lost' || event.kind === 'members-changed') {
      const isDamage = op.f === 'disk-damaged';
      const draft = isDamage ? this.powerLossOf(fields) : this.open.get(identityOf(event.fault, fields));
      if (draft) draft.hasChanged = true;
      if (isDamage) draft?.damage.push(fields);
    }
    if (event.kind === 'heal') {
      for (const openId of [...this.open.keys()]) this.close(openId, op, event);
      this.noteRestarts([...this.stranded.keys()], undefined, event);
    }
  }

  /** The fault that did this damage. One that was healed while it took effect has ended before its damage is reported. */
  private powerLossOf(damage: JsonObject): Draft | undefined {
    const [node = ''] = nodesIn(damage);
    return (
      this.open.get(identityOf('disk', damage)) ??
      this.drafts.findLast(({ fault, nodes }) => fault === 'disk' && nodes.includes(node))
    );
  }

  private begin(id: string, fault: string, start: Op, event: FaultEvent): void {
    const isChanged = event.kind !== 'start' || event.changed;
    const hasFailed = !isChanged && event.problems.length > 0;
    const fromNs = Math.max(0, start.timeNs - tookNsOf(start));
    const draft: Draft = {
      fault,
      start,
      fromNs,
      toNs: Math.max(fromNs, this.endNs),
      nodes: nodesIn(fieldsOf(start.value)),
      backNs: new Map(),
      damage: [],
      // The event of a power loss leaves it to later ones to report the damage, but its nodes are down in any case.
      hasChanged: isChanged || (!hasFailed && faultNamed(fault)?.kind === 'disks'),
      hasFailed,
    };
    this.drafts.push(draft);
    this.open.set(id, draft);
  }

  private close(id: string, op: Op, event: FaultEvent): void {
    const draft = this.open.get(id);
    if (draft === undefined) return;
    this.open.delete(id);
    draft.toNs = Math.max(op.timeNs, draft.fromNs);
    draft.stop = op;
    if (event.kind === 'stop' && tookNsOf(op) > 0) draft.healingNs = op.timeNs - tookNsOf(op);
    if (takesDown(draft.fault)) this.noteRestarts(draft.nodes, draft, event);
  }

  /** A restart may end after its fault has. It belongs to the last thing that took the node down. */
  private endRestart(op: Op, event: FaultEvent & { readonly node: string }): void {
    if (event.kind === 'node-ready') this.close(identityOf(exited, { node: event.node }), op, event);
    const crash = this.drafts.findLast(
      ({ fault, nodes, stop }) =>
        (fault === exited || (takesDown(fault) && stop !== undefined)) &&
        (nodes.length === 0 || nodes.includes(event.node)),
    );
    if (crash?.stop === undefined) return;
    crash.toNs = event.timeNs;
    this.noteRestarts([event.node], crash, event);
  }

  private noteRestarts(nodes: readonly string[], crash: Draft | undefined, event: FaultEvent): void {
    for (const node of nodes) {
      const hasFailed = event.notStarted?.includes(node) === true;
      crash?.backNs.set(node, hasFailed ? this.endNs : event.timeNs);
      if (hasFailed && crash === undefined) continue;
      this.stranded.get(node)?.backNs.set(node, event.timeNs);
      if (hasFailed && crash !== undefined) this.stranded.set(node, crash);
      else this.stranded.delete(node);
    }
  }
}

function takesDown(fault: string): boolean {
  return fault === heldDown || losesMemory(fault);
}

function verbOf(
  f: string,
  hasJepsensKill: boolean,
): { readonly verb?: 'start' | 'stop'; readonly fault: string } {
  // As in jepsen.nemesis.combined, where `start` starts the nodes that were killed.
  if (f === 'kill' || f === 'pause' || f === 'partition') return { verb: 'start', fault: f };
  if (f === 'resume') return { verb: 'stop', fault: 'pause' };
  if (f === 'start' && hasJepsensKill) return { verb: 'stop', fault: 'kill' };
  // Jepsen's simple nemeses record only `start` and `stop`.
  const [, verb, fault = 'nemesis'] = /^(start|stop)(?:-(.+))?$/su.exec(f) ?? [];
  if (verb !== undefined) return { verb: verb === 'start' ? 'start' : 'stop', fault };
  if (f === 'node-stopped') return { verb: 'start', fault: heldDown };
  if (f === 'node-released') return { verb: 'stop', fault: heldDown };
  if (f === 'node-exited') return { verb: 'start', fault: exited };
  // Each of these events replaces the previous one, and the last names no node.
  return f === awayEvent ? { verb: 'start', fault: f } : { fault: f };
}

function identityOf(fault: string, fields: JsonObject): string {
  return JSON.stringify([
    fault,
    fields['entry'] ?? fields['node'] ?? null,
    fault === heldDown && fields['fault'],
  ]);
}

function nodesIn({ nodes, node = null }: JsonObject): readonly string[] {
  const names = Array.isArray(nodes) ? (nodes as readonly Json[]) : [node];
  return names.filter((name) => typeof name === 'string');
}

/** How long before the event its actions began. */
export function tookNsOf({ value }: Op): number {
  const { tookMs } = fieldsOf(value);
  return typeof tookMs === 'number' ? Math.max(0, tookMs) * nsPerMs : 0;
}
