/**
 * Who could reach whom, and when, by the faults in a history. Two nodes may be neither connected nor separated during a span.
 * Nothing is then demanded of them.
 */
import type { Op } from '../../contract/event.ts';
import type { SearchFault } from '../../contract/statement.ts';
import { searchEvents, type Span } from './record.ts';

/** The fields of a fault's events that matter here. */
interface FaultFields {
  readonly entry: number;
  readonly nodes?: readonly string[];
  readonly from?: readonly string[];
  readonly to?: readonly string[];
  readonly mode?: string;
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly offsetMs?: number;
}

export interface RecordedFault extends Span, FaultFields {
  /** A partition with `from` and `to` cuts that direction only. Otherwise it cuts its `nodes` off from all others. */
  readonly kind: Exclude<SearchFault, 'one-way'>;
  /** Until then it was certainly in force. */
  readonly certainEnd: number;
  /** Of its events in the history. */
  readonly startIndex: number;
  readonly endIndex: number;
}

/** A delay up to this is an ordinary network. A longer one may make a program take its peer for lost. */
export const ordinaryDelayMs = 50;

const unended = { end: Infinity, certainEnd: Infinity, endIndex: Infinity } as const;

export function recordedFaults(history: readonly Op[]): readonly RecordedFault[] {
  const faults = new Map<number, RecordedFault>();
  let endingMs = 0;
  for (const { f, value, timeNs, index } of history) {
    const nowMs = timeNs / 1e6;
    if (f === searchEvents.ending) endingMs = nowMs;
    const [, change, name] = /^(start|stop)-(partition|pause|kill|clock|slow)$/.exec(f) ?? [];
    if (change === undefined) continue;
    const fields = value as unknown as FaultFields;
    const kind = name as RecordedFault['kind'];
    const started = faults.get(fields.entry);
    if (change === 'start')
      faults.set(fields.entry, { ...fields, kind, start: nowMs, startIndex: index, ...unended });
    else if (started !== undefined)
      faults.set(fields.entry, { ...started, end: nowMs, certainEnd: endingMs, endIndex: index });
  }
  return [...faults.values()];
}

export class FaultTimeline {
  /** The nodes, without the proxies. */
  readonly members: readonly string[];
  private readonly faults: readonly RecordedFault[];

  constructor(history: readonly Op[], members: readonly string[]) {
    this.faults = recordedFaults(history).map((fault, _, all) => allowingForRestarts(fault, all));
    this.members = members;
  }

  /** The faults that may have been in force at some moment of the span. */
  during({ start, end }: Span): readonly RecordedFault[] {
    return this.faults.filter((fault) => fault.start < end && fault.end > start);
  }

  /** Whether these processes ran and reached each other directly all the time. Before the run, some may not have started. */
  areConnected(group: readonly string[], span: Span): boolean {
    const disturbs = (fault: RecordedFault): boolean =>
      isLongDelay(fault) || group.some((from) => group.some((to) => blocks(fault, from, to)));
    return span.start >= 0 && !this.during(span).some(disturbs);
  }

  /** Whether no message can have gone directly from one process to the other. */
  isCut(from: string, to: string, { start, end }: Span): boolean {
    return this.faults.some(
      (fault) => fault.start <= start && fault.certainEnd >= end && blocks(fault, from, to),
    );
  }

  /** The nodes from which this one may have had a response, even by way of others. It is one of them. */
  withinReach(node: string, span: Span): readonly string[] {
    return [...this.reachedFrom(node, span)].filter((peer) => this.reachedFrom(peer, span).has(node));
  }

  /** Whether they were connected, and no message was delayed. Even short delays add up over a backlog, or start an election. */
  isCalm(group: readonly string[], span: Span): boolean {
    return this.areConnected(group, span) && this.during(span).every(({ kind }) => kind !== 'slow');
  }

  /** The end of the first `lengthMs` within the span during which the group was calm, if there was one. */
  endOfCalm(group: readonly string[], span: Span, lengthMs: number): number | undefined {
    const starts = [span.start, ...this.during(span).map(({ end }) => end)].sort((a, b) => a - b);
    return starts
      .map((start) => ({ start, end: start + lengthMs }))
      .find((calm) => calm.end <= span.end && this.isCalm(group, calm))?.end;
  }

  private reachedFrom(node: string, span: Span): ReadonlySet<string> {
    const reached = new Set([node]);
    for (const from of reached)
      for (const to of this.members) if (!this.isCut(from, to, span)) reached.add(to);
    return reached;
  }
}

/** A node that restarts during its pause runs until it is ready, and only then is frozen again. */
function allowingForRestarts(fault: RecordedFault, all: readonly RecordedFault[]): RecordedFault {
  if (fault.kind !== 'pause') return fault;
  const kills = all.filter(
    ({ kind, nodes = [], end }) =>
      kind === 'kill' && end > fault.start && nodes.some((node) => fault.nodes?.includes(node)),
  );
  return { ...fault, certainEnd: Math.min(fault.certainEnd, ...kills.map(({ certainEnd }) => certainEnd)) };
}

function isLongDelay({ kind, delayMs = 0, jitterMs = 0 }: RecordedFault): boolean {
  return kind === 'slow' && delayMs + jitterMs > ordinaryDelayMs;
}

function blocks(fault: RecordedFault, from: string, to: string): boolean {
  const { kind, nodes = [] } = fault;
  if (kind === 'pause' || kind === 'kill') return nodes.includes(from) || nodes.includes(to);
  if (kind !== 'partition' || from === to) return false;
  if (fault.from === undefined || fault.to === undefined) return nodes.includes(from) !== nodes.includes(to);
  return fault.from.includes(from) && fault.to.includes(to);
}
