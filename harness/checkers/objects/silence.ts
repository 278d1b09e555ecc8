/**
 * Nodes that were unresponsive at the end of a history: their final reads failed, or a nemesis event records that
 * they never recovered. The data on such a node is unknown, not lost.
 */
import { listOf, message, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { nemesisProcess, okType } from '../../history/columns/events.ts';
import { noName } from '../../history/columns/interner.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import { quiescenceOf } from './quiescence.ts';
import { nodeOf, rowsByKey } from './rows.ts';

/** Computed lazily, since it is needed only when a write appears to be lost. */
export class Silence {
  private readonly history: History;
  private readonly spec: SequentialSpec;
  private rows: ReadonlyMap<number, Int32Array> | undefined;

  constructor(history: History, spec: SequentialSpec) {
    this.history = history;
    this.spec = spec;
  }

  /** The unresponsive nodes that may hold more data for this row's key. The first call is O(operations). */
  about(row: number): readonly string[] {
    const { operations } = this.history;
    const keyOf = (of: number): number => (this.spec.byKey ? (operations.key[of] ?? noName) : noName);
    this.rows ??= new Map(rowsByKey(this.history, this.spec).map((own) => [keyOf(own[0] ?? 0), own]));
    return silentNodes(this.history, this.rows.get(keyOf(row)) ?? new Int32Array(), this.spec);
  }
}

/**
 * The nodes that served no final read of the key with these rows, because the reads failed or the node was down.
 * O(rows).
 */
export function silentNodes(history: History, rows: Int32Array, spec: SequentialSpec): readonly string[] {
  const { finalReads, failedReads } = quiescenceOf(history, rows, spec);
  const nodesOf = (reads: readonly number[]): string[] =>
    [...new Set(reads.map((row) => nodeOf(history, row)))].flatMap((id) =>
      id === noName ? [] : [history.events.nodeNames.get(id)],
    );
  const responded = new Set(nodesOf(finalReads));
  const silent = new Set([...nodesOf(failedReads), ...downNodes(history)]);
  return [...silent].filter((node) => !responded.has(node)).sort();
}

/** The nodes that, according to nemesis events, exited or never responded after the last heal. */
export function downNodes(history: History): readonly string[] {
  const { process } = history.events;
  const down: string[] = [];
  for (let index = history.lastNemesisEvent; index >= 0; index--) {
    if (process[index] !== nemesisProcess) continue;
    const event = decodeFaultEvent(history.op(index));
    if (event.kind === 'heal') break;
    if (event.kind === 'node-exited') down.push(event.node);
    if (event.kind === 'no-answer') down.push(...event.nodes);
  }
  const names = [...new Set(down)].sort();
  return names.length === 0
    ? []
    : names.filter((node) => !respondsAfter(history, history.lastNemesisEvent, node));
}

/** Whether a node responded after this event, as a slow-starting node might. */
function respondsAfter({ events }: History, event: number, name: string): boolean {
  const id = events.nodeNames.find(name);
  if (id === noName) return false;
  return events.node.some((node, index) => index > event && node === id && events.type[index] === okType);
}

/** The reason for an unknown result. All checkers share this text so that it is displayed only once. */
export function silenceReason(nodes: readonly string[]): Phrase {
  return message('silent-at-end', { nodes: listOf(nodes, 'and') });
}
