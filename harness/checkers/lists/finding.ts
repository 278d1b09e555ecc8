/** Violations of list consistency levels, and helpers that describe list operations. */
import type { Json } from '../../base/json.ts';
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import { describeValue } from '../../specs/describe.ts';
import { garbageRead, anomalyOfRows } from '../explain.ts';
import { describeAction, processName } from '../describe.ts';
import { differenceNote } from '../objects/difference.ts';
import { none, type Lists } from './lists.ts';
import type { Orders } from './orders.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** The nodes that violate a level, with an explanation. */
export interface Finding {
  readonly kind: AnomalyKind;
  readonly nodes: readonly number[];
  readonly sentence: string;
}

export function anomalyOf({ history, row }: Lists, { kind, nodes, sentence }: Finding): Anomaly {
  const rows = nodes.map((node) => row[node] ?? 0);
  const keys = new Set(rows.map((each) => history.operations.key[each]));
  return anomalyOfRows(history, kind, rows, `${sentence}.`, keys.size === 1 ? rows[0] : -1);
}

/** `appended 3 to x at n1 (ops 0–1)`, `read [1,3] from x (ops 2–3)`. */
export function action({ history, row }: Lists, node: number): string {
  return describeAction(history.operation(row[node] ?? 0), { empty: [] });
}

/** `process 1 appended 3 to x (ops 0–1)`. */
export function act(lists: Lists, node: number): string {
  const { invocation } = lists.history.operation(lists.row[node] ?? 0);
  return `process ${processName(invocation)} ${action(lists, node)}`;
}

/** The element that an append added. */
export function element({ history, row }: Lists, node: number): string {
  return describeValue(history.operation(row[node] ?? 0).invocation.value);
}

/**
 * Reports a read that contains a garbage or duplicate element, if there is one. No order of appends can explain it.
 */
export function corruptReadOf(lists: Lists, { strange }: Orders): Finding | undefined {
  if (strange === undefined) return undefined;
  const appends = lists.elements[strange] ?? new Int32Array(0);
  const list = lists.history.operation(lists.row[strange] ?? 0).completion?.value as readonly Json[];
  const elementAt = (index: number): string => describeValue(list[index] ?? null);
  const read = act(lists, strange);
  const garbageAt = appends.indexOf(none);
  if (garbageAt >= 0) {
    const sentence = `${read}, but ${garbageRead('appended', elementAt(garbageAt))}`;
    return { kind: 'garbage-read', nodes: [strange], sentence };
  }
  const duplicateAt = appends.findIndex((append, index) => appends.indexOf(append) < index);
  return {
    kind: 'duplicate-elements',
    nodes: [strange],
    sentence: `${read}, which contains ${elementAt(duplicateAt)} twice`,
  };
}

/** Reports two reads of which neither is a prefix of the other, if there are any. */
export function incompatibleReadsOf(lists: Lists, { incompatible }: Orders): Finding | undefined {
  if (incompatible === undefined) return undefined;
  const [a, b] = incompatible;
  const listOf = (node: number): Json =>
    lists.history.operation(lists.row[node] ?? 0).completion?.value ?? null;
  const note = differenceNote(listOf(a), listOf(b));
  return {
    kind: 'incompatible-order',
    nodes: [a, b],
    sentence: `${act(lists, a)}, and ${act(lists, b)}: neither list is a prefix of the other${note}`,
  };
}
