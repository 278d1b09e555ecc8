/**
 * Finds the nodes that never responded to a client. The run then tested a smaller cluster than it claims to: two
 * unconnected counters pass if only one of them answers.
 */
import { appendTo } from '../../checkers/graph/groups.ts';
import { nsPerMs } from '../../contract/event.ts';
import type { LastResponses } from '../../contract/evidence.ts';
import { listOf, message, phrase, withCoded, type Phrase } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import { decodeError, isUnanswered } from '../../contract/operationError.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import type { Gap } from '../../contract/results.ts';
import { faultNamed } from '../../faults/index.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { noEvent, okOutcome } from '../../history/columns/operations.ts';
import { causeOf, errorOf, oneLine } from './errors.ts';
import { faultEventsOf } from './nemesisEvents.ts';
import type { RunScene } from './scene.ts';

/** A correct node may miss a request or two even without faults. */
const attemptsMin = 3;
/** Without a record of responses, an operation that ends at another node this soon was redirected. */
const redirectMaxMs = 400;

interface SilentNode {
  readonly node: string;
  /** The operations that got no response from it while no fault was active. */
  readonly missed: readonly number[];
  /** Whether that is too often, or too lasting, to be chance. */
  readonly isCertain: boolean;
}

/** O(operations). */
export function silenceGap(
  history: History,
  events: readonly FaultEvent[],
  responses?: LastResponses,
): Gap | undefined {
  const silent = silentNodes(history, events, responses).filter(({ isCertain }) => isCertain);
  if (silent.length === 0) return undefined;
  const nodes = silent.map(({ node }) => node);
  const exit = events
    .filter((event) => event.kind === 'node-exited')
    .find(({ node }) => nodes.includes(node));
  const missed = silent.flatMap((one) => one.missed);
  const error = exit === undefined ? causeOf(history, missed).error : oneLine(exit.why);
  const text = message('never-responded', {
    nodes: listOf(nodes, 'and'),
    detail: error === undefined ? '' : phrase`: ${storedPhrase(error)}`,
  });
  const failure = exit?.failures?.get(exit.node);
  return withCoded({
    code: 'no-response',
    text,
    nodes,
    ...(error !== undefined && { error }),
    ...(failure && { failure }),
  });
}

/**
 * The gap of a system whose nodes all hung, in a run without writes. Other runs find that out by their final reads, and by
 * retrying a write (writes.ts).
 */
export function hangGap({ history, events, plan, run }: RunScene): Gap | undefined {
  const { f, completion } = history.operations;
  const { fNames, node, nodeNames } = history.events;
  if (run.config.test !== undefined || !f.every((id) => plan.observers.includes(fNames.get(id))))
    return undefined;
  const fallen = fallenSilent(history, events, run.observed?.lastResponses);
  const nodes = fallen.map((one) => one.node);
  const isAtFallen = (at: number): boolean =>
    at === noEvent || node[at] === noName || nodes.includes(nodeNames.get(node[at]!));
  if (fallen.length === 0 || !completion.every(isAtFallen)) return undefined;
  return withCoded({ code: 'no-response', text: message('all-fell-silent'), nodes });
}

/** Names the nodes that never responded but were asked too rarely to withhold the pass, and those that fell silent. */
export function silenceWarnings(history: History, responses?: LastResponses): readonly Phrase[] {
  const events = faultEventsOf(history);
  const silent = silentNodes(history, events, responses);
  const fallen = fallenSilent(history, events, responses);
  return [
    ...silent
      .filter(({ isCertain, missed }) => !isCertain && missed.length > 0)
      .map(({ node }) => message('hardly-asked', { node })),
    ...fallen.map(({ node }) => message('fell-silent', { node })),
    ...[...silent, ...fallen]
      .filter(({ missed }) => allThrew(history, missed))
      .map(({ node }) => message('exception-is-no-response', { node })),
  ];
}

function allThrew(history: History, rows: readonly number[]): boolean {
  return rows.length > 0 && rows.every((row) => decodeError(errorOf(history, row)).code === 'thrown');
}

/** The nodes that responded once, and then missed several requests while no fault was active. Exits have their own warning. */
function fallenSilent(
  history: History,
  events: readonly FaultEvent[],
  responses: LastResponses | undefined,
): readonly SilentNode[] {
  const { start, completion, outcome, length } = history.operations;
  const { node, nodeNames } = history.events;
  const faulty = faultyPeriods(events);
  /** For each node that has responded, the requests that it has missed since. */
  const missed = new Map<string, number[]>(Object.keys(responses?.toClient ?? {}).map((name) => [name, []]));
  for (let row = 0; row < length; row++) {
    const [from, to] = [start[row] ?? 0, completion[row] ?? noEvent];
    const id = node[to] ?? noName;
    if (to === noEvent || id === noName) continue;
    const name = nodeNames.get(id);
    const respondedAt = Math.max(responses?.toClient[name] ?? 0, responses?.toProbe[name] ?? 0);
    if (outcome[row] === okOutcome || !isUnanswered(errorOf(history, row))) missed.set(name, []);
    else if (from >= respondedAt && faulty.every(([first, last]) => to < first || from > last))
      missed.get(name)?.push(row);
  }
  const isExplained = (name: string): boolean =>
    events.some(
      (event) =>
        changesMembers(event) ||
        (event.kind === 'node-exited' && event.node === name) ||
        (event.kind === 'no-answer' && event.nodes.includes(name)),
    );
  return [...missed]
    .filter(([name, rows]) => rows.length >= attemptsMin && !isExplained(name))
    .map(([name, rows]) => ({ node: name, missed: rows, isCertain: true }));
}

/** A response to a probe does not count here: a node that served no client was not tested. */
function silentNodes(
  history: History,
  events: readonly FaultEvent[],
  responses: LastResponses | undefined,
): readonly SilentNode[] {
  const { start, completion, outcome, length } = history.operations;
  const { node, timeNs, nodeNames } = history.events;
  const responsive = new Set<number>();
  /** The operations that started at each node and got no response from it. */
  const unanswered = new Map<number, number[]>();
  for (let row = 0; row < length; row++) {
    const [from, to] = [start[row] ?? 0, completion[row] ?? noEvent];
    const first = node[from] ?? noName;
    const last = node[to] ?? first;
    const isAnswer = to !== noEvent && (outcome[row] === okOutcome || !isUnanswered(errorOf(history, row)));
    if (isAnswer) responsive.add(last);
    const isQuick = (timeNs[to] ?? 0) - (timeNs[from] ?? 0) < redirectMaxMs * nsPerMs;
    if (responses === undefined && last !== first && isQuick) responsive.add(first);
    if (first !== noName && !responsive.has(first)) appendTo(unanswered, first, row);
  }
  const faulty = faultyPeriods(events);
  const unrecovered = events.findLast((event) => event.kind === 'no-answer')?.nodes ?? [];
  // A node that a membership fault adds may be discarded before it has joined.
  const grownAt = events.find(changesMembers)?.index;
  const isMissed = (id: number, row: number): boolean => {
    const to = completion[row] === noEvent ? Infinity : (completion[row] ?? 0);
    const isCalm = faulty.every(([from, until]) => to < from || (start[row] ?? 0) > until);
    return isCalm && (node[to] ?? id) === id;
  };
  // If every operation of the run threw, the mistake may be in the test. The gap in successes quotes it.
  if (responsive.size === 0 && allThrew(history, [...unanswered.values()].flat())) return [];
  return [...unanswered]
    .filter(([id]) => responses?.toClient[nodeNames.get(id)] === undefined)
    .filter(([id, [row = 0]]) => !responsive.has(id) && (start[row] ?? 0) < (grownAt ?? Infinity))
    .map(([id, rows]) => {
      const name = nodeNames.get(id);
      const missed = rows.filter((row) => isMissed(id, row));
      const staysSilent = unrecovered.includes(name);
      return { node: name, missed, isCertain: missed.length >= attemptsMin || staysSilent };
    })
    .sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
}

/** The first and last event of each injected fault. */
function faultyPeriods(events: readonly FaultEvent[]): readonly (readonly [from: number, until: number])[] {
  const stops = events.filter((event) => event.kind === 'stop');
  const ends = new Map(stops.map(({ entry, index }) => [entry, index]));
  // A crash lasts until its node is back.
  for (const event of events) {
    if (event.kind !== 'node-ready' && event.kind !== 'node-not-ready') continue;
    const stop = stops.findLast(
      ({ index, nodes }) => index < event.index && (nodes?.includes(event.node) ?? true),
    );
    if (stop !== undefined) ends.set(stop.entry, event.index);
  }
  return events
    .filter((event) => event.kind === 'start')
    .map(({ entry, index }) => [index, ends.get(entry) ?? Infinity]);
}

function changesMembers(event: FaultEvent): boolean {
  return event.kind === 'start' && faultNamed(event.fault)?.kind === 'members';
}
