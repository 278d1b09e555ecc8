/** Converts the edges between transactions to the data of an anomaly, from which reports draw them. */
import type { Dependency } from '../../contract/verdict.ts';
import type { Analysis } from './analysis.ts';
import { meetingEdge, rwEdge, wrEdge } from './edges.ts';
import { orderStep, type Step } from './shortestCycle.ts';

export function invocationOf({ txns }: Analysis, txn: number): number {
  return txns.history.operations.start[txn] ?? 0;
}

/** The `key` field for a key id. It is absent if the id is negative, or the history has no keys. */
export function keyField({ txns }: Analysis, key: number): { readonly key?: string } {
  const text = key < 0 ? '' : txns.keyText(key);
  return text === '' ? {} : { key: text.startsWith('"') ? (JSON.parse(text) as string) : text };
}

export function dependency(
  analysis: Analysis,
  [from, to]: readonly [from: number, to: number],
  kind: Dependency['kind'],
  key: number = -1,
): Dependency {
  return {
    from: invocationOf(analysis, from),
    to: invocationOf(analysis, to),
    kind,
    ...keyField(analysis, key),
  };
}

export function dependencyOfStep(analysis: Analysis, { from, to, edge }: Step): Dependency {
  const { txns, graph } = analysis;
  const { process } = txns.history.operations;
  if (edge === orderStep)
    return dependency(analysis, [from, to], process[from] === process[to] ? 'process' : 'realtime');
  const kind = graph.kind[edge];
  const name = kind === wrEdge ? 'wr' : kind === rwEdge || kind === meetingEdge ? 'rw' : 'ww';
  return dependency(analysis, [from, to], name, txns.key[graph.micro[edge] ?? -1]);
}
