/**
 * Formats operations for messages: `read of k3 at n1 (process 7, ops 120–123)`, or if the node is unknown, `read of
 * k3 by process 7 (ops 120–123)`.
 */
import type { Json } from '../base/json.ts';
import type { Op, Operation } from '../contract/event.ts';
import { inEnglish, listOf, message, type Message } from '../contract/messages/index.ts';
import { describeInput, describeValue, isSaleOf, elideMiddle, onlyAcknowledges } from '../specs/describe.ts';

/** The indices of an operation's events. */
export function indicesOf({ invocation, completion }: Operation): number[] {
  return completion ? [invocation.index, completion.index] : [invocation.index];
}

/** `ops 120–123`, `op 120, no response`. */
export function reference({ invocation, completion }: Operation): string {
  if (!completion) return `op ${invocation.index}, no response`;
  const range = `ops ${invocation.index}–${completion.index}`;
  return completion.type === 'info' ? `${range}, outcome unknown` : range;
}

/** The node that responded, or else the node that received the request. An imported history may record neither. */
export function nodeOf({ invocation, completion }: Operation): string | undefined {
  return completion?.node ?? invocation.node;
}

/** ` at n1`, or an empty string if the node is unknown. */
export function atNode(operation: Operation): string {
  const node = nodeOf(operation);
  return node === undefined ? '' : ` at ${elideMiddle(node)}`;
}

/** What to call an event's process: its name in the file, or else its number. */
export function processName(op: Pick<Op, 'process' | 'processName'>): string {
  return op.processName ?? String(op.process);
}

/** `process 7, ops 120–123`, which locates the operation in the history. */
export function processAndOps(operation: Operation): string {
  return `process ${processName(operation.invocation)}, ${reference(operation)}`;
}

function describeRequest(op: Op): string {
  const { f, value, key } = op;
  if (value === null) return key === undefined ? f : `${f} of ${elideMiddle(key)}`;
  return `${f} ${elideMiddle(describeInput({ f, value }))}${isKeyless(op) ? '' : ` on ${elideMiddle(String(key))}`}`;
}

/**
 * Whether the key can be omitted, because there is none or the input already names it, as a sale names its product.
 */
export function isKeyless({ value, key }: Pick<Op, 'value' | 'key'>): boolean {
  return key === undefined || isSaleOf(value, key);
}

/** Describes the request, its node, its process and its position in the history. */
export function describeOperation(operation: Operation): string {
  const { invocation } = operation;
  return nodeOf(operation) === undefined
    ? `${describeRequest(invocation)} by process ${processName(invocation)} (${reference(operation)})`
    : `${describeRequest(invocation)}${atNode(operation)} (${processAndOps(operation)})`;
}

/** Like `describeOperation`, with the response added unless it only repeats the request. */
export function describeWithResponse(operation: Operation, verb = 'returned'): string {
  const { invocation, completion } = operation;
  if (completion?.type !== 'ok') return describeOperation(operation);
  return onlyAcknowledges(invocation, completion.value)
    ? describeOperation(operation)
    : `${describeOperation(operation)} ${verb} ${describeValue(completion.value)}`;
}

/** Describes a successful operation: `read of x by process 0 (ops 1–2) returned 3`, `write … (ops 1–2) succeeded`. */
export function describeOutcome(operation: Operation): string {
  const text = describeWithResponse(operation);
  return text === describeOperation(operation) ? `${text} succeeded` : text;
}

/** The two values of a cas. */
export function casPairOf(value: Json): readonly [from: Json, to: Json] {
  const [from = null, to = null] = Array.isArray(value) ? (value as readonly Json[]) : [];
  return [from, to];
}

/** The value that a read returned, or that a cas expected. */
export function valueSeenBy({ invocation, completion }: Operation): Json {
  return invocation.f === 'cas' ? casPairOf(invocation.value)[0] : (completion?.value ?? null);
}

interface ActionOptions {
  /** Whether to describe the operation as a read. A cas from a value to itself counts as one. */
  readonly isRead?: boolean;
  readonly isInitial?: boolean;
  /** The value to show for a read of null. */
  readonly empty?: Json;
}

/** A verb phrase to follow "process 1": `wrote 5 to x at n1 (ops 0–1)`, `read 5 from x (ops 2–3)`. */
export function describeAction(operation: Operation, options: ActionOptions = {}): string {
  const { f, key, value } = operation.invocation;
  const { isRead = f === 'read', isInitial = false, empty = null } = options;
  const where = `${atNode(operation)} (${reference(operation)})`;
  const onKey = (preposition: string): string => (key === undefined ? '' : ` ${preposition} ${key}`);
  if (isRead)
    return `read ${isInitial ? 'the initial value ' : ''}${describeValue(valueSeenBy(operation) ?? empty)}${onKey('from')}${where}`;
  if (f === 'delete') return `deleted ${key ?? 'the value'}${where}`;
  if (f !== 'cas')
    return `${f === 'append' ? 'appended' : 'wrote'} ${describeValue(value)}${onKey('to')}${where}`;
  const [from, to] = casPairOf(value).map(describeValue);
  return `changed ${key ?? 'the value'} from ${from} to ${to}${where}`;
}

/** `1 key`, `2 keys`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** `a`, `a or b`, `a, b or c`. A longer list is truncated to `max` items. */
export function listed(items: readonly string[], conjunction: 'and' | 'or', max?: number): string {
  return inEnglish(listOf(items, conjunction, max));
}

/** `describeOperation` as a message. */
export function operationPhrase(operation: Operation): Message {
  const { invocation } = operation;
  const { f, value, key } = invocation;
  return message('operation', {
    english: describeOperation(operation),
    f,
    input: value === null ? null : elideMiddle(describeInput({ f, value }, 'es')),
    key: isKeyless(invocation) ? null : elideMiddle(String(key)),
    node: nodeOf(operation) ?? null,
    client: processName(invocation),
    events: indicesOf(operation).join('–'),
  });
}
