/** The evidence that reads showed what each node holds. */
import { appendTo } from '../../checkers/graph/groups.ts';
import { quiescenceOf } from '../../checkers/objects/quiescence.ts';
import { nodeOf, rowsByKey } from '../../checkers/objects/rows.ts';
import { followsSuccess } from '../../client/discarded.ts';
import { listOf, message, withCoded } from '../../contract/messages/index.ts';
import { isRejectionInBody } from '../../contract/operationError.ts';
import type { Gap, Sighting } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { noEvent, okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { causeOf, errorOf, quoted } from './errors.ts';
import type { RunScene, Scene } from './scene.ts';
import { returnsData, rowsOf } from './successes.ts';

/** Reads fail occasionally, so a replica counts as unreadable for one key among others only after this many attempts. */
const attemptsMin = 3;

/** A node that answers reads with a success status owes one usable answer. A standby may reject them all. O(operations). */
export function usableReads({ history, plan }: RunScene): readonly Sighting[] {
  const reads = rowsOf(history, plan.observers);
  // That is the gap of the witness `success`.
  if (!reads.some((row) => isOk(history, row))) return [];
  return [...byNode(history, reads)].map(([node, rows]) => {
    const seen = rows.filter((row) => isOk(history, row)).length;
    const discarded = rows.filter((row) => !isOk(history, row) && isUnusable(errorOf(history, row) ?? ''));
    const sighting = { subject: node, seen, due: seen + discarded.length };
    if (seen > 0 || discarded.length === 0) return sighting;
    const cause = causeOf(history, discarded);
    const text = message('no-usable-read', { node, cause: quoted(cause) });
    return { ...sighting, otherwise: withCoded({ code: 'no-read', text, ...cause, nodes: [node] }) };
  });
}

function isUnusable(error: string): boolean {
  return followsSuccess(error) && !isRejectionInBody(error);
}

/** The gap of a history in which some replicas gave final reads, and others that were asked did not. O(operations). */
export function replicaGap({ history, spec }: Scene): Gap | undefined {
  if (spec === undefined) return undefined;
  const failed = unreadRows(history, spec);
  if (failed.length === 0) return undefined;
  const nodes = [...byNode(history, failed).keys()].sort();
  const reads = byNode(history, rowsOf(history, spec.observers));
  // A node that never served a read may not be meant to.
  const hasStopped = nodes.some((node) => reads.get(node)!.some((row) => isOk(history, row)));
  const cause = causeOf(history, failed);
  const text = message('replicas-unread', { nodes: listOf(nodes, 'or'), cause: quoted(cause) });
  return withCoded({ code: 'no-read', owner: hasStopped ? 'program' : 'setup', text, ...cause, nodes });
}

/** The failed final reads of each node that served none, or kept failing for a key that has data elsewhere. */
function unreadRows(history: History, spec: SequentialSpec): readonly number[] {
  const keys = rowsByKey(history, spec)
    .map((rows) => quiescenceOf(history, rows, spec))
    .filter(({ finalReads }) => finalReads.length > 0);
  const servedAny = byNode(
    history,
    keys.flatMap(({ finalReads }) => finalReads),
  );
  return keys.flatMap(({ finalReads, failedReads }) => {
    const completed = failedReads.filter((row) => history.operations.completion[row] !== noEvent);
    if (completed.length === 0) return [];
    const served = byNode(history, finalReads);
    const hasData = finalReads.some((row) => returnsData(history, row));
    return [...byNode(history, completed)].flatMap(([node, rows]) => {
      const keptFailing = hasData && !served.has(node) && rows.length >= attemptsMin;
      return keptFailing || !servedAny.has(node) ? rows : [];
    });
  });
}

function isOk({ operations }: History, row: number): boolean {
  return operations.outcome[row] === okOutcome;
}

/** Leaves out the operations that name no node. */
function byNode(history: History, rows: readonly number[]): ReadonlyMap<string, readonly number[]> {
  const groups = new Map<string, number[]>();
  for (const row of rows) {
    const id = nodeOf(history, row);
    if (id !== noName) appendTo(groups, history.events.nodeNames.get(id), row);
  }
  return groups;
}
