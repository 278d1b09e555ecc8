/** Merges the history and the trace of a simulated run into one list of events. */
import { placeText } from '../../../reports/source/places.ts';
import { sourceWords } from '../../../reports/source/words.ts';
import { withShortBase64 } from '../../base/base64.ts';
import { fieldsOf, isObject, type Json } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent, type FaultEvent } from '../../contract/faultEvent.ts';
import type { BinaryContent, MessageRecord } from '../../contract/messageRecord.ts';
import type { Recorded } from '../../contract/recorded.ts';
import type { Interruption } from '../../contract/source.ts';
import {
  traceEntriesMax,
  type EarlyTimes,
  type NodeLog,
  type NodeState,
  type Restart,
  type SimTrace,
} from '../../contract/trace.ts';
import type { Violation } from '../violation.ts';
import { overtakenAmong } from './overtaken.ts';

export type ListedRun = Pick<Recorded, 'history' | 'failure'> &
  Pick<SimTrace, 'messages' | 'logs' | 'states' | 'source' | 'restarts' | 'startUp'> & {
    readonly violations?: readonly Violation[];
  };

type MessageKind = 'message' | 'overtaken' | 'held' | 'lost';

export interface ListedEvent {
  readonly timeNs: number;
  readonly kind:
    | MessageKind
    | NodeLog['stream']
    | Op['type']
    | 'fault'
    | 'restart'
    | 'note'
    | 'role'
    | 'state'
    | 'switch'
    | 'failure';
  /** A node, or a sender and a receiver. Empty for the whole cluster. */
  readonly place: string;
  /** Not yet safe for a terminal. */
  readonly text: string;
  readonly sentNs?: number;
  /** Events of one kind and place repeat each other if this is equal. Absent if the event is never folded. */
  readonly content?: string;
}

/** An event with its position among the messages. Times cannot tell that, since a step takes none. */
interface Ranked extends ListedEvent {
  readonly rank: number;
}

const faultKinds: ReadonlySet<FaultEvent['kind']> = new Set([
  'start',
  'stop',
  'power-lost',
  'members-changed',
  'node-stopped',
  'node-released',
  'heal',
]);
const kindsByFate = { arrived: 'message', held: 'held', dropped: 'lost' } as const;
const shownBytesMax = 128;

/** In order of time. */
export function eventsOf(run: ListedRun): readonly ListedEvent[] {
  const { history, restarts = [], startUp } = run;
  const messages = retimed(retimed(run.messages, startUp?.arrivals), startUp?.sendings, 'sentNs');
  const logs = retimed(run.logs, startUp?.logs);
  const states = retimed(run.states, startUp?.states);
  const interruptions = retimed(run.source?.interruptions ?? [], startUp?.interruptions);
  const traced = [...outputEvents(logs), ...messageEvents(messages)].sort((a, b) => a.rank - b.rank);
  const events = [
    ...restarts.map(restartEvent),
    ...traced,
    ...interruptions.map(switchEvent),
    ...stateEvents(states),
    ...history.map(historyEvent),
    ...limitNotes({ messages, states, interruptions, 'writes to stdout and stderr': logs }),
    ...failureEvents(run),
  ];
  return events.sort((a, b) => a.timeNs - b.timeNs);
}

function retimed<Entry extends { readonly timeNs: number }>(
  entries: readonly Entry[],
  times: EarlyTimes = {},
  field: keyof Entry = 'timeNs',
): readonly Entry[] {
  return entries.map((entry, at) => (at in times ? { ...entry, [field]: times[at] } : entry));
}

function* failureEvents({ failure, violations = [], history }: ListedRun): Iterable<ListedEvent> {
  const linesOf = (timeNs: number, place: string, whole: string): readonly ListedEvent[] =>
    whole.split('\n').map((text) => ({ timeNs, kind: 'failure', place, text }));
  if (failure !== null)
    yield* linesOf(failure.timeNs, failure.node, `${failure.kind}: ${failure.explanation}`);
  for (const { checker, explanation, event } of violations)
    yield* linesOf((event ?? history.at(-1))?.timeNs ?? 0, event?.node ?? '', `${checker}: ${explanation}`);
}

function* messageEvents(messages: readonly MessageRecord[]): Iterable<Ranked> {
  const overtaken = overtakenAmong(messages);
  for (const [rank, record] of messages.entries()) {
    const { timeNs, from, to, sentNs, fate, message, label, binary } = record;
    const kind = overtaken.has(record) ? 'overtaken' : kindsByFate[fate];
    const place = `${from}>${to}`;
    const text = label ?? messageText(message) + (binary ? ` ${hexText(binary)}` : '');
    const content = label ?? JSON.stringify([message, binary], withoutMessageIds);
    yield { timeNs, kind, place, text, sentNs, content, rank };
  }
}

/** Maelstrom numbers even its heartbeats. */
function withoutMessageIds(name: string, value: unknown): unknown {
  return name === 'msg_id' || name === 'in_reply_to' ? undefined : value;
}

function messageText(message: Json): string {
  if (!isObject(message)) return JSON.stringify(message);
  const { type, body, src: _src, dest: _dest, ...others } = message;
  const name = typeof type === 'string' ? type : JSON.stringify(type);
  const bodyText = JSON.stringify(body, (_, value: unknown) => withShortBase64(value));
  return words(name, bodyText, fieldsText(others));
}

/** In groups of eight bytes. */
function hexText({ size, hex }: BinaryContent): string {
  const shown = hex.slice(0, 2 * shownBytesMax);
  return shown.replaceAll(/.{16}(?=.)/g, '$& ') + (shown.length < 2 * size ? '…' : '');
}

/** A line that is written in pieces has the time of the first. */
function outputEvents(logs: readonly NodeLog[]): readonly Ranked[] {
  const lines: (Ranked & { text: string })[] = [];
  const unfinished = new Map<string, { text: string }>();
  for (const { timeNs, node, stream, text, messagesBefore: rank = 0 } of logs) {
    const key = `${node} ${stream}`;
    for (const [piece] of text.matchAll(/[^\n]+\n?|\n/g)) {
      if (lines.length === traceEntriesMax)
        return [...lines.map(finishedLine), { ...limitNote(timeNs, 'lines of output'), rank }];
      if (!unfinished.has(key)) {
        const line = { timeNs, kind: stream, place: node, text: '', rank };
        lines.push(line);
        unfinished.set(key, line);
      }
      unfinished.get(key)!.text += piece;
      if (piece.endsWith('\n')) unfinished.delete(key);
    }
  }
  return lines.map(finishedLine);
}

function finishedLine(line: Ranked): Ranked {
  const text = line.text.replace(/\r?\n$/, '');
  return { ...line, text, content: text };
}

function* stateEvents(states: readonly NodeState[]): Iterable<ListedEvent> {
  const latest = new Map<string, { readonly role: string; readonly text: string }>();
  for (const { timeNs, node, state, summary, raft } of states) {
    const role = words(JSON.stringify(raft?.role ?? fieldsOf(state)['role']), raft?.term?.toString());
    const text = summary ?? JSON.stringify(state);
    const before = latest.get(node);
    latest.set(node, { role, text });
    if (role !== (before?.role ?? '')) yield { timeNs, kind: 'role', place: node, text };
    else if (text !== before?.text) yield { timeNs, kind: 'state', place: node, text };
  }
}

function restartEvent({ timeNs, node }: Restart): ListedEvent {
  return { timeNs, kind: 'restart', place: node, text: 'its process starts' };
}

function switchEvent({ timeNs, node, places, meanwhile }: Interruption): ListedEvent {
  const where = `a thread is interrupted at ${placeText(places[0]!)}`;
  const text =
    meanwhile === undefined ? where : `${where}; meanwhile, ${sourceWords.en.meanwhile[meanwhile]}`;
  return { timeNs, kind: 'switch', place: node, text, content: text };
}

function historyEvent(op: Op): ListedEvent {
  const { index, timeNs, process, type, f, key, value, error, node } = op;
  if (process === 'nemesis') {
    const kind = faultKinds.has(decodeFaultEvent(op).kind) ? 'fault' : 'note';
    return { timeNs, kind, place: '', text: words(f, fieldsText(value)) };
  }
  const place = node === undefined ? `c${process}` : `c${process}>${node}`;
  const shown = value === null && type !== 'ok' ? undefined : JSON.stringify(value);
  return { timeNs, kind: type, place, text: words(`#${index}`, f, key, shown, error && `(${error})`) };
}

function limitNotes(lists: Readonly<Record<string, readonly { timeNs: number }[]>>): readonly ListedEvent[] {
  return Object.entries(lists)
    .filter(([, list]) => list.length === traceEntriesMax)
    .map(([name, list]) => limitNote(list.at(-1)!.timeNs, name));
}

function limitNote(timeNs: number, name: string): ListedEvent {
  return { timeNs, kind: 'note', place: '', text: `only the first ${traceEntriesMax} ${name} are listed` };
}

/** `nodes=[n1,n2] mode=hold`. A string that is one word needs no quotes. */
function fieldsText(fields: Json): string {
  const valueText = (value: Json): string => {
    if (Array.isArray(value)) return `[${value.map(valueText).join(',')}]`;
    return typeof value === 'string' && /^[a-z][\w-]*$/i.test(value) ? value : JSON.stringify(value);
  };
  return Object.entries(fieldsOf(fields))
    .map(([name, value]) => `${name}=${valueText(value)}`)
    .join(' ');
}

function words(...parts: readonly (string | undefined)[]): string {
  return parts.filter(Boolean).join(' ');
}
