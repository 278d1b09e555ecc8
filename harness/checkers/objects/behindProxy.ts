/**
 * Histories in which clients talk to proxies, so that the node of an operation is not the replica that served it. An event
 * before the final reads marks this:
 *
 *   {"process": "nemesis", "f": "proxies", "value": {"nodes": ["n4"], "leaderless": true}}
 *
 * Through a single proxy, convergence means that the responses stop changing. A replica that the proxy never reads from
 * shows only if it is read directly. An event after the reads through the proxy says which ones were:
 *
 *   {"process": "nemesis", "f": "replicas", "value": {"compared": ["n2", "n3"], "hidden": ["n1"]}}
 *
 * Or the proxy is read while a node is cut off, after the replicas have had their time to converge. Two events enclose those reads:
 *
 *   {"process": "nemesis", "f": "reads-without", "value": {"nodes": ["n2"]}}
 *   {"process": "nemesis", "f": "reads-without", "value": {"nodes": []}}
 *
 * The only node of a cluster is judged like a single proxy, since it too may hide several copies, such as one for each
 * of its worker processes. Reads at one node do not show that there is no other, so this takes an event as well:
 *
 *   {"process": "nemesis", "f": "single-node", "value": {}}
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, type JsonObject } from '../../base/json.ts';
import { awayEvent, replicasEvent, type NemesisEvent } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { Roster } from '../../contract/roster.ts';
import { nemesisProcess } from '../../history/columns/events.ts';
import type { History } from '../../history/columns/history.ts';
import type { ResponseNames } from './responseNames.ts';

/** Two successive reads that differ, and how often the response changed after the grace period. */
export interface Alternating {
  readonly kind: 'alternating';
  readonly reads: readonly [number, number];
  readonly changes: number;
}

/** A read with all nodes, and one that differs while `away` is cut off. */
export interface Fallback {
  readonly kind: 'fallback';
  readonly reads: readonly [number, number];
  readonly away: string;
}

/** The events between which nodes were cut off from the proxy. */
export interface AwaySpan {
  readonly from: number;
  readonly to: number;
  readonly away: string;
}

type Outcome =
  | { readonly kind: 'agreed' }
  | { readonly kind: 'undecided'; readonly reason: Phrase }
  | Alternating;

const eventName = 'proxies';
/** Final reads are at most one sync interval apart, and replicas get five intervals to agree (workloads/settlingReads.ts). */
const graceReads = 5;
/** One change may be the last replica catching up. */
const changesMin = 2;

const singleNodeEvent: NemesisEvent = { f: 'single-node', value: {} };

/** What the checkers must know about the nodes to which clients talk, if anything. */
export function entranceEventOf(
  { nodes, fronts, isProxied }: Roster,
  leaderless: boolean,
): NemesisEvent | undefined {
  if (!isProxied) return nodes.length === 1 ? singleNodeEvent : undefined;
  return fronts.length === 1 || leaderless ? proxiesEvent(fronts, leaderless) : undefined;
}

export function proxiesEvent(nodes: readonly NodeId[], leaderless: boolean): NemesisEvent {
  return { f: eventName, value: { nodes, leaderless } };
}

export function replicasEventOf(
  compared: readonly NodeId[],
  hidden: readonly NodeId[],
  isThroughProxy = false,
): NemesisEvent {
  return { f: replicasEvent, value: { compared, hidden, ...(isThroughProxy && { isThroughProxy }) } };
}

export function awayEventOf(nodes: readonly NodeId[]): NemesisEvent {
  return { f: awayEvent, value: { nodes } };
}

/** O(events since the last fault). */
export function awaySpansIn(history: History): readonly AwaySpan[] {
  const spans: AwaySpan[] = [];
  let open: Omit<AwaySpan, 'to'> | undefined;
  for (let index = history.lastNemesisEvent + 1; index < history.length; index++) {
    if (history.events.process[index] !== nemesisProcess) continue;
    const { f, value } = history.op(index);
    if (f !== awayEvent) continue;
    if (open !== undefined) spans.push({ ...open, to: index });
    const { nodes } = fieldsOf(value);
    open = Array.isArray(nodes) && nodes.length > 0 ? { from: index, away: nodes.join(', ') } : undefined;
  }
  return spans;
}

/**
 * Finds a response that differs only while a node is away. `reads` are the final reads of one key, in invocation order. An
 * update with an unknown outcome could explain the change, but not the change back.
 */
export function compareFallback(
  { operations: { start, end } }: History,
  names: ResponseNames,
  reads: readonly number[],
  spans: readonly AwaySpan[],
): Fallback | undefined {
  for (const { from, to, away } of spans) {
    const before = reads.findLast((row) => end[row]! < from);
    const after = reads.find((row) => start[row]! > to);
    if (before === undefined || after === undefined || names.of(before) !== names.of(after)) continue;
    const differing = reads.find(
      (row) => start[row]! > from && end[row]! < to && names.of(row) !== names.of(before),
    );
    if (differing !== undefined) return { kind: 'fallback', reads: [before, differing], away };
  }
  return undefined;
}

/** The ids of the nodes behind a proxy that were read directly. O(events since the last fault). */
export function comparedReplicas(history: History): ReadonlySet<number> {
  const { process: codes, nodeNames } = history.events;
  for (let index = history.length - 1; index > history.lastNemesisEvent; index--) {
    if (codes[index] !== nemesisProcess) continue;
    const event = decodeFaultEvent(history.op(index));
    if (event.kind === 'replicas') return new Set(event.compared.map((node) => nodeNames.find(node)));
  }
  return new Set();
}

export function hasSingleProxy(history: History): boolean {
  const { nodes } = fieldsAfterHeal(history, eventName) ?? {};
  return Array.isArray(nodes) && nodes.length === 1;
}

/** False if a client tried another node, which must have joined during the run. */
export function hasSingleNode(history: History): boolean {
  return history.events.nodeNames.size === 1 && fieldsAfterHeal(history, singleNodeEvent.f) !== undefined;
}

/** Whether a client's successive writes may reach different replicas, which then take them for concurrent. */
export function mayWriteToAnyReplica(history: History): boolean {
  return fieldsAfterHeal(history, eventName)?.['leaderless'] === true;
}

/** Those of the last event with this name. O(events) if nothing was healed, or else O(events since then). */
function fieldsAfterHeal(history: History, name: string): JsonObject | undefined {
  for (let index = history.lastNemesisEvent; index >= 0; index--) {
    if (history.events.process[index] !== nemesisProcess) continue;
    const { f, value } = history.op(index);
    if (f === name) return fieldsOf(value);
    if (f === 'heal') break;
  }
  return undefined;
}

/** `reads` are the final reads of one key, in invocation order. Each update with an unknown outcome may explain one change. */
export function compareBehindProxy(
  { operations: { start, end } }: History,
  names: ResponseNames,
  reads: readonly number[],
  openUpdates: number,
): Outcome {
  // Concurrent reads may take effect in either order, so only reads in sequence can show a change.
  const sequence: number[] = [];
  for (const row of reads) if ((start[row] ?? 0) > (end[sequence.at(-1) ?? -1] ?? -1)) sequence.push(row);
  const changes = sequence.flatMap((row, at) => {
    const previous = sequence[at - 1] ?? row;
    return names.of(row) === names.of(previous) ? [] : [{ at, reads: [previous, row] as const }];
  });
  const last = changes.at(-1);
  if (sequence.length - (last?.at ?? 0) > graceReads) return { kind: 'agreed' };
  const late = changes.filter(({ at }) => at > graceReads).length;
  if (last !== undefined && late >= changesMin + openUpdates)
    return { kind: 'alternating', reads: last.reads, changes: late };
  return {
    kind: 'undecided',
    reason: message('proxy-unsettled'),
  };
}
