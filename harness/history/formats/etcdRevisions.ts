/**
 * A run of etcd's tests leaves hundreds of writes with unknown outcomes, too many to search. But each revision is
 * created by exactly one write, and responses usually reveal which. So each open write is annotated with the
 * revisions that it could have created. This removes no valid order, because an open write that created no observed
 * revision can be omitted.
 */
import { fieldsOf, type Json } from '../../base/json.ts';
import { sameValue } from '../../specs/describe.ts';
import type { EtcdOperation } from '../../specs/etcd.ts';
import { History } from '../columns/history.ts';
import { okOutcome } from '../columns/operations.ts';
import { listOf } from './logOperations.ts';

const putsIn = (operations: Json | undefined): Extract<EtcdOperation, { put: unknown }>['put'][] =>
  (listOf(operations) as readonly EtcdOperation[]).flatMap((each) => ('put' in each ? [each.put] : []));

/** The same history, with `revisions` in the request of each open transaction. */
export function withPossibleRevisions(history: History): History {
  const { operations, events } = history;
  const { values } = events;
  /** For each revision, the key and value that a read observed, or null if an acknowledged write created it. */
  const creators = new Map<Json, readonly Json[] | null>();
  /** For each event, the highest revision in any response so far. */
  const latest = new Float64Array(events.length);
  const transact = events.fNames.find('transact');
  if (operations.f.every((f, row) => f !== transact || operations.outcome[row] === okOutcome)) return history;
  const compact = events.fNames.find('compact');
  const open: number[] = [];
  /** An open compaction can explain a later error, but only if its revision was created. */
  let compacted = 0;
  for (let row = 0; row < operations.length; row++) {
    if (operations.outcome[row] !== okOutcome) {
      if (operations.f[row] === transact) open.push(operations.start[row] ?? 0);
      if (operations.f[row] === compact)
        compacted = Math.max(compacted, Number(values.get(operations.input[row] ?? 0)));
      continue;
    }
    const request = fieldsOf(values.get(operations.input[row] ?? 0));
    const response = fieldsOf(values.get(operations.output[row] ?? 0));
    const { revision = 0, results, succeeded } = response;
    latest[operations.end[row] ?? 0] = Number(revision);
    const isChange =
      putsIn(request[succeeded ? 'success' : 'failure']).some(({ lease }) => lease === undefined) ||
      listOf(results).some((result) => fieldsOf(result)['deleted'] === 1);
    if (isChange) creators.set(revision, null);
    for (const found of [response, ...listOf(results)])
      for (const [key = null, value = null, modified = 0] of listOf(fieldsOf(found)['kvs']).map(listOf))
        if (value !== null && !creators.has(modified)) creators.set(modified, [key, value]);
  }
  for (let event = 1; event < latest.length; event++)
    latest[event] = Math.max(latest[event] ?? 0, latest[event - 1] ?? 0);
  // No history of this length reaches a higher revision.
  const last = Math.min(Math.max(latest.at(-1) ?? 0, compacted), operations.length + 1);
  const unacknowledged = Array.from({ length: last }, (_, at) => at + 1).filter(
    (revision) => revision > 1 && creators.get(revision) !== null,
  );
  const value = Int32Array.from(events.value);
  for (const event of open) {
    const request = fieldsOf(values.get(value[event] ?? 0));
    const puts = [...putsIn(request['success']), ...putsIn(request['failure'])];
    const revisions = unacknowledged.filter((revision) => {
      if (revision <= (latest[event] ?? 0)) return false;
      const seen = creators.get(revision);
      return !seen || puts.some((put) => put.key === seen[0] && sameValue(put.value, seen[1] ?? null));
    });
    value[event] = values.idOf({ ...request, revisions });
  }
  return new History({ ...events, value }, history.reading);
}
