/** The content of a space–time diagram: its participants, and the labelled arrows between them. */
import { sameValue } from '../../harness/specs/describe.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import type { Band } from '../data/bands.ts';
import { describeOperation, describeRequest, labelOf, outcomeMeaning } from '../data/describe.ts';
import { atSeconds, duration } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { TimedOperation } from '../data/view.ts';
import { observationOf, isRead } from '../story/observations.ts';
import type { Possession, Trace } from './trace.ts';
import { bodyOf, contentOf, carries, type TracedValue, type Transit } from './transit.ts';

export interface Lane {
  /** The name used in messages; for a client, its process. */
  readonly id: string;
  readonly kind: 'client' | 'node' | 'service';
}

export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly startNs: number;
  readonly endNs: number;
  /** Client requests and responses, messages that carry the value, and other messages. */
  readonly kind: 'request' | 'answer' | 'telling' | 'message';
  readonly isStopped: boolean;
  /** Set on the arrows of the highlighted operation. */
  readonly emphasis: 'wrong' | 'slow' | undefined;
  readonly label: string;
  readonly title: string;
}

/** Text on a node's line, such as its new state. */
export interface Note {
  readonly node: string;
  readonly timeNs: number;
  readonly text: string;
  readonly isWrong: boolean;
}

export interface Picture {
  /** From left to right. */
  readonly lanes: readonly Lane[];
  readonly arrows: readonly Arrow[];
  readonly possessions: readonly Possession[];
  readonly bands: readonly Band[];
  /** If present, the lanes are spread across the page to make room for the notes. */
  readonly notes?: readonly Note[];
}

const titleLengthMax = 500;

export function pictureOf(trace: Trace, allBands: readonly Band[]): Picture {
  const arrows = [
    ...trace.operations.flatMap((operation) => clientArrows(operation, trace)),
    ...trace.transits.flatMap((transit) => messageArrows(transit, trace.subject)),
  ];
  const lanes = lanesOf(trace);
  const isRelevant = ({ fromNs, toNs, nodes }: Band): boolean =>
    lanes.some(({ id }) => nodes.includes(id)) &&
    (arrows.some(({ startNs, endNs }) => startNs <= toNs && endNs >= fromNs) ||
      trace.possessions.some(({ toNs }) => toNs === fromNs));
  const bands = allBands.filter(isRelevant);
  return { lanes, arrows, possessions: trace.possessions, bands };
}

function clientOf({ operation }: TimedOperation): string {
  return `process ${operation.invocation.process}`;
}

/**
 * Orders the lanes so that the value travels left to right, from the first client to the last. Other participants go
 * in between: nodes, then services, each in order of appearance.
 */
function lanesOf({ operations, transits }: Trace): readonly Lane[] {
  const nodes = operations.flatMap((operation) => observationOf(operation).node ?? []);
  const [first, last] = [nodes[0], nodes.at(-1)];
  const clients = [...new Set(operations.map(clientOf))];
  const others = [...new Set([...nodes, ...transits.flatMap(({ from, to }) => [from, to])])]
    .filter((name) => name !== first && name !== last)
    .sort((a, b) => Number(isNode(b)) - Number(isNode(a)));
  const hasDistinctEnds = last !== first;
  const toTheRight = hasDistinctEnds && clients.length > 1 ? clients.slice(-1) : [];
  const client = (id: string): Lane => ({ id, kind: 'client' });
  const server = (id: string): Lane => ({ id, kind: isNode(id) ? 'node' : 'service' });
  return [
    ...clients.filter((id) => !toTheRight.includes(id)).map(client),
    ...(first === undefined ? [] : [server(first)]),
    ...others.map(server),
    ...(hasDistinctEnds && last !== undefined ? [server(last)] : []),
    ...toTheRight.map(client),
  ];
}

export function isNode(name: string): boolean {
  return /^n\d+$/.test(name);
}

export function clientArrows(
  timed: TimedOperation,
  { blamed, subject, isViolation }: Pick<Trace, 'blamed' | 'subject' | 'isViolation'>,
): readonly Arrow[] {
  const { operation, startNs, endNs, outcome } = timed;
  const { node } = observationOf(timed);
  if (node === undefined) return [];
  const client = clientOf(timed);
  const took = `${atSeconds(startNs)} to ${atSeconds(endNs)} (${duration(endNs - startNs)})`;
  const title = `${describeOperation(operation, titleLengthMax)} by ${client}, ${took}; ${outcomeMeaning[outcome]}`;
  const emphasis: Arrow['emphasis'] = timed !== blamed ? undefined : isViolation ? 'wrong' : 'slow';
  const common = { isStopped: false, emphasis, title };
  const sent = describeRequest(operation);
  const request: Arrow = {
    ...common,
    from: client,
    to: node,
    startNs,
    endNs: startNs,
    kind: 'request',
    label: sent,
  };
  if (outcome === 'open' || outcome === 'info') return [{ ...request, label: `${sent}, no response` }];
  const label = outcome === 'fail' ? 'rejected' : responseText(timed, subject);
  return [request, { ...common, from: node, to: client, startNs: endNs, endNs, kind: 'answer', label }];
}

/** For a long list, whether it has the value matters more than its first elements. */
function responseText(timed: TimedOperation, subject: TracedValue | undefined): string {
  const { invocation, completion } = timed.operation;
  const { value = null } = completion ?? {};
  if (invocation.f === 'txn') return labelOf(timed.operation, 60);
  if (!isRead(timed)) return sameValue(value, invocation.value) ? 'ok' : visibleJson(value, 40);
  if (!Array.isArray(value) || value.length < 4) return visibleJson(value, 40);
  const elements = `${value.length} values`;
  if (subject === undefined) return elements;
  const has = (value as readonly Json[]).includes(subject.value);
  return `${elements}, ${has ? 'including' : 'missing'} ${visibleJson(subject.value, 20)}`;
}

function typeOf(transit: Transit): string {
  const { message } = transit;
  const type =
    typeof message === 'string' ? /"type": ?"([^"]{1,40})"/.exec(message)?.[1] : bodyOf(transit)['type'];
  return typeof type === 'string' ? visible(type, 40) : 'message';
}

/**
 * A short label such as `cas sum 5 7`: the type, the key, then the other values. Booleans are omitted, since they are
 * meaningless without their names.
 */
function shortLabelOf(transit: Transit): string {
  const values = Object.entries(contentOf(transit))
    .filter(([name, field]) => name !== 'type' && typeof field !== 'boolean')
    .sort(([one], [other]) => Number(other === 'key') - Number(one === 'key'))
    .map(([, field]) => (typeof field === 'string' ? visible(field, 20) : abbreviate(field)));
  return [typeOf(transit), ...values].join(' ');
}

/** Abbreviates a list to its last element, which is usually the newest. */
function abbreviate(field: Json): string {
  if (!Array.isArray(field) || field.length < 3) return visibleJson(field, 20);
  return `[…,${visibleJson((field as readonly Json[]).at(-1) ?? null, 20)}]`;
}

/** One arrow per delivery, or one that shows where the message was stopped. */
function messageArrows(transit: Transit, subject: TracedValue | undefined): readonly Arrow[] {
  const { from, to, sentNs, arrivalsNs, stoppedNs, message } = transit;
  const carriesValue = subject !== undefined && carries(transit, subject);
  const label = carriesValue ? `${typeOf(transit)} ${visibleJson(subject.value, 20)}` : shortLabelOf(transit);
  const text = typeof message === 'string' ? message : JSON.stringify(fieldsOf(message)['body'] ?? message);
  const arrow = {
    from,
    to,
    startNs: sentNs,
    kind: carriesValue ? 'telling' : 'message',
    emphasis: undefined,
  } as const;
  const sent = `${visible(from, 30)} to ${visible(to, 30)}, sent at ${atSeconds(sentNs)}`;
  const content = visible(text, titleLengthMax);
  if (arrivalsNs.length === 0) {
    const endNs = stoppedNs ?? sentNs;
    return [{ ...arrow, endNs, isStopped: true, label, title: `${sent}, did not arrive: ${content}` }];
  }
  return arrivalsNs.slice(0, 2).map((endNs, at) => ({
    ...arrow,
    endNs,
    isStopped: false,
    label: at > 0 ? `${label}, duplicate` : stoppedNs === undefined ? label : `${label}, delayed`,
    title: `${sent}, arrived ${duration(endNs - sentNs)} later: ${content}`,
  }));
}
