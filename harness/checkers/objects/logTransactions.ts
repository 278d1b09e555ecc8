/**
 * The anomalies of Kafka transactions that no single send or poll shows (jepsen.tests.kafka). A message is invisible
 * until its transaction commits. So no transaction polls its own message, and the order "polled a message of", together
 * with real time, has no cycle (G1c).
 *
 * Kafka does not isolate writes: the sends of concurrent transactions interleave. The order of offsets therefore adds
 * no dependencies, and G0 is allowed.
 */
import type { Dependency } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import { describeValue } from '../../specs/describe.ts';
import { Digraph } from '../graph/cycles.ts';
import { Edges } from '../graph/edges.ts';
import type { Findings } from './findings.ts';
import { partOf, uniqueSends, type Log, type Poll } from './logs.ts';

/** The poll in one row returned the message of the send in another. */
interface Delivery {
  readonly send: number;
  readonly poll: number;
}

/** An edge of a cycle, from the transaction whose first part is in row `from`. Without a delivery, it is real time. */
interface Step {
  readonly from: number;
  readonly by: Delivery | undefined;
}

/** O(operations + polled messages). */
export function reportTransactions(history: History, logs: readonly Log[], findings: Findings): void {
  const { start, end, input } = history.operations;
  const deliveries: Delivery[] = [];
  for (const log of logs) {
    reportPassed(history, log, findings);
    const senders = uniqueSends(log);
    for (const { row: poll, page } of log.polls)
      for (const [, message] of page) {
        const send = senders.get(message)?.row;
        // A message that was polled before it was sent is an anomaly by itself.
        if (send === undefined || (start[send] ?? 0) > (end[poll] ?? 0)) continue;
        if (partOf(history, send)?.transaction !== partOf(history, poll)?.transaction)
          deliveries.push({ send, poll });
        else
          findings.add('precommitted-read', [poll, send], (polled, sent) => {
            const name = describeValue(history.events.values.get(input[send] ?? 0));
            return `${polled} returned ${name}, but ${sent} is in the same transaction, which had not committed yet`;
          });
      }
  }
  reportCycle(history, deliveries, findings);
}

/** Reports committed messages that no poll returned, although a consumer started beyond them. */
function reportPassed(history: History, { sends, polls }: Log, findings: Findings): void {
  const firstOf = (poll: Poll | undefined): number | bigint => poll?.page[0]?.[0] ?? -Infinity;
  let furthest: Poll | undefined;
  for (const poll of polls) {
    const part = partOf(history, poll.row);
    const isStart = poll.from === null && part?.followsAll === true && part.outcome === 'ok';
    if (isStart && firstOf(poll) > firstOf(furthest)) furthest = poll;
  }
  if (furthest === undefined) return;
  const first = firstOf(furthest);
  const seen = new Set(polls.flatMap(({ page }) => page.map(([, message]) => message)));
  for (const { row, message, offset } of sends)
    if (offset !== null && offset < first && !seen.has(message))
      findings.add(
        'lost-write',
        [row, furthest.row],
        (send, poll) =>
          `${send} was committed at offset ${offset}, but no poll ever returned it, although ${poll} returned offset ${first}`,
      );
}

/** The label of an edge that stands for real time. Other labels are positions in the list of deliveries. */
const realTime = -1;

/** Reports one short cycle, preferably of deliveries alone. A transaction's node is the row of its first part. */
function reportCycle(history: History, deliveries: readonly Delivery[], findings: Findings): void {
  const { length, start, end } = history.operations;
  const firstRows = new Map<number | undefined, number>();
  for (let row = length - 1; row >= 0; row--) firstRows.set(partOf(history, row)?.transaction, row);
  const nodeOf = (row: number): number => firstRows.get(partOf(history, row)?.transaction) ?? row;
  const edges = new Edges();
  deliveries.forEach(({ send, poll }, at) => edges.add(nodeOf(send), nodeOf(poll), at));
  let graph = new Digraph(edges, length);
  if (graph.unordered.length === 0) {
    // One node per event keeps the number of real-time edges linear.
    for (let event = 1; event < history.length; event++)
      edges.add(length + event - 1, length + event, realTime);
    for (const row of firstRows.values()) {
      edges.add(length + (start[row] ?? 0), row, realTime);
      const ended = end[row] ?? Infinity;
      if (partOf(history, row)?.outcome === 'ok' && ended < history.length)
        edges.add(row, length + ended, realTime);
    }
    graph = new Digraph(edges, length + history.length);
  }
  const [unordered] = graph.unordered;
  if (unordered === undefined) return;
  const steps = graph
    .cycleReaching(unordered)
    .map((edge) => ({ from: edges.before.at(edge) ?? 0, by: deliveries[edges.because.at(edge) ?? realTime] }))
    .filter(({ from }) => from < length);
  const rows = steps.flatMap(({ by }) => (by ? [by.send, by.poll] : []));
  const kind = steps.every(({ by }) => by !== undefined) ? 'G1c' : 'G1c-realtime';
  const dependencies = dependenciesOf(history, steps);
  findings.add(kind, rows, (...operations) => explainCycle(history, steps, operations), {
    transactions: dependencies.map(({ from }) => from),
    dependencies,
  });
}

/** Real time joins the poll and the send of the adjacent deliveries, because those are the parts that are shown. */
function dependenciesOf(history: History, steps: readonly Step[]): Dependency[] {
  const invoked = (row: number): number => history.operations.start[row] ?? 0;
  return steps.map(({ from, by }, at) => {
    if (by !== undefined) {
      const { key } = history.operation(by.send).invocation;
      return { from: invoked(by.send), to: invoked(by.poll), kind: 'wr', ...(key !== undefined && { key }) };
    }
    const next = steps[(at + 1) % steps.length] as Step;
    return {
      from: invoked(steps.at(at - 1)?.by?.poll ?? from),
      to: invoked(next.by?.send ?? next.from),
      kind: 'realtime',
    };
  });
}

/** Maximum number of dependencies spelled out. */
const stepsMax = 12;

/** `operations` describes the send and the poll of each delivery, in order. */
function explainCycle(
  { operations: { input }, events }: History,
  steps: readonly Step[],
  operations: readonly string[],
): string {
  let next = 0;
  const clauses = steps.slice(0, stepsMax).map(({ by }, at) => {
    const [one, other] = [`T${at + 1}`, `T${((at + 1) % steps.length) + 1}`];
    if (by === undefined) return `${one} completed before ${other} started`;
    const message = describeValue(events.values.get(input[by.send] ?? 0));
    const [send, poll] = [operations[next++], operations[next++]];
    return `${one} committed before ${other}, because ${other}’s ${poll} returned ${message} from ${one}’s ${send}`;
  });
  const rest = steps.length > stepsMax ? ['and so on, back to T1'] : [];
  return `${steps.length} transactions form a cycle: ${[...clauses, ...rest].join('; ')}`;
}
