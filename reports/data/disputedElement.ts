/**
 * Finds the element on which the operations of a violation disagree. Long lists are shortened for display, which could
 * hide just that element, so they are labelled `with 150`, `without 150` or `with 150 at [7]`.
 */
import type { Json } from '../../harness/base/json.ts';
import { orElse } from '../../harness/base/orElse.ts';
import type { Operation } from '../../harness/contract/event.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { nameOfValue, sameValue } from '../../harness/specs/describe.ts';
import { valueInWords } from './describe.ts';
import { shortened } from './text.ts';

export interface DisputedElement {
  readonly element: Json;
  readonly read: Operation;
  /** The update of that element, or another operation whose list differs in it. */
  readonly other: Operation;
  /** If they disagree on the element's place: what `read` has before it, and at which index. */
  readonly displaced?: { readonly by: Json; readonly at: number };
}

const updateNames: readonly string[] = ['add', 'append', 'broadcast', 'remove'];

/** `proof` is in invocation order. Undefined also if its values are nested too deeply to compare. */
export function disputedElementIn(
  proof: readonly Operation[],
  counterexample: readonly Operation[],
): DisputedElement | undefined {
  // A set may be read in any order.
  const isOrdered = counterexample.some(({ invocation }) => invocation.f === 'append');
  return orElse(() => compareLastRead(proof, isOrdered), undefined);
}

/** Compares the last list that was read with the other operations on its key. */
function compareLastRead(proof: readonly Operation[], isOrdered: boolean): DisputedElement | undefined {
  const read = proof.findLast(
    (operation) => operation.invocation.f === 'read' && listOf(operation) !== undefined,
  );
  if (read === undefined) return undefined;
  const others = proof.filter((other) => other !== read && other.invocation.key === read.invocation.key);
  const update = disputedUpdate(read, others);
  if (update !== undefined) return { element: update.invocation.value, read, other: update };
  const other = others.findLast((operation) => listOf(operation) !== undefined);
  if (other === undefined) return reversedAppend(read, others);
  // If the lists disagree on their order, what the later one has gained is not the contradiction.
  const gained = haveSameOrder(read, other) ? onlyIn(read, other) : [];
  const [element] = [...onlyIn(other, read), ...gained];
  if (element !== undefined) return { element, read, other };
  return isOrdered ? displacedElement(read, other) : undefined;
}

/** The first element of `other` that has another place in `read`, which has them all. */
function displacedElement(read: Operation, other: Operation): DisputedElement | undefined {
  if (haveSameOrder(read, other)) return undefined;
  const later = listOf(read) ?? [];
  for (const [at, element] of (listOf(other) ?? []).entries()) {
    const by = later[at];
    if (by !== undefined && !sameValue(element, by)) return { element, read, other, displaced: { by, at } };
  }
  return undefined;
}

/** The earlier of just two appends, if the read has them the other way round. */
function reversedAppend(read: Operation, others: readonly Operation[]): DisputedElement | undefined {
  const [first, second, third] = others.filter(({ invocation }) => invocation.f === 'append');
  if (first === undefined || second === undefined || third !== undefined) return undefined;
  const element = first.invocation.value;
  const by = second.invocation.value;
  const names = (listOf(read) ?? []).map(nameOfValue);
  const at = names.indexOf(nameOfValue(by));
  if (at === -1 || names.indexOf(nameOfValue(element)) <= at) return undefined;
  return { element, read, other: first, displaced: { by, at } };
}

/** Whether the operation appends one of two elements whose order is disputed. */
export function appendsDisplaced(
  { invocation }: Operation,
  { element, displaced, read }: DisputedElement,
): boolean {
  const { f, key, value } = invocation;
  if (displaced === undefined || f !== 'append' || key !== read.invocation.key) return false;
  return orElse(() => sameValue(value, element) || sameValue(value, displaced.by), false);
}

/** The update of the only element that is updated, or else one that the read should reflect and does not. */
function disputedUpdate(read: Operation, others: readonly Operation[]): Operation | undefined {
  const lastUpdates = new Map<string, Operation>();
  for (const other of others) {
    const { f, value } = other.invocation;
    if (updateNames.includes(f)) lastUpdates.set(nameOfValue(value), other);
  }
  const present = namesIn(read);
  for (const [name, update] of lastUpdates) {
    if (lastUpdates.size === 1) return update;
    const { invocation, completion } = update;
    const isBeforeRead = completion?.type === 'ok' && completion.index < read.invocation.index;
    const shouldBePresent = invocation.f !== 'remove';
    if (isBeforeRead && present.has(name) !== shouldBePresent) return update;
  }
  return undefined;
}

/** The list that an operation read or wrote. */
function listOf({ invocation, completion }: Operation): readonly Json[] | undefined {
  let value: Json = null;
  if (invocation.f === 'write') value = invocation.value;
  if (invocation.f === 'read' && completion?.type === 'ok') value = completion.value;
  return Array.isArray(value) ? (value as readonly Json[]) : undefined;
}

function namesIn(operation: Operation): ReadonlySet<string> {
  return new Set(listOf(operation)?.map(nameOfValue));
}

function onlyIn(one: Operation, other: Operation): readonly Json[] {
  const names = namesIn(other);
  return (listOf(one) ?? []).filter((element) => !names.has(nameOfValue(element)));
}

/** Whether the elements that both lists have are in the same order. */
function haveSameOrder(one: Operation, other: Operation): boolean {
  const [left, right] = [namesIn(one), namesIn(other)];
  const shared = [...left].filter((name) => right.has(name));
  return [...right].filter((name) => left.has(name)).every((name, at) => name === shared[at]);
}

const prepositions: ByLanguage<Readonly<Record<'present' | 'absent' | 'place', string>>> = {
  en: { present: 'with', absent: 'without', place: 'at' },
  es: { present: 'con', absent: 'sin', place: 'en' },
};

const elementLengthMax = 24;

/** Adds to a label whether or where the operation's list has the disputed element, if the label is shortened. */
export function withDisputedElement(
  label: string,
  operation: Operation,
  disputed: DisputedElement | undefined,
  language: Language,
): string {
  const list = listOf(operation);
  if (disputed === undefined || list === undefined || !label.includes('…')) return label;
  if (operation.invocation.key !== disputed.read.invocation.key) return label;
  // A list may also have the same value before the place in dispute.
  const from = disputed.displaced?.at ?? 0;
  const at = list.findIndex(
    (element, index) => index >= from && orElse(() => sameValue(element, disputed.element), false),
  );
  const { present, absent, place } = prepositions[language];
  const name = shortened(valueInWords(disputed.element), elementLengthMax);
  if (disputed.displaced === undefined) return `${label} ${at === -1 ? absent : present} ${name}`;
  return at === -1 ? label : `${label} ${present} ${name} ${place} [${at}]`;
}
