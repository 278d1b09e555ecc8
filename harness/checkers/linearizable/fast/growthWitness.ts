/** Builds the proofs and messages for a non-linearizable grow-only set or append-only list. */
import { explainUnwritten } from '../../explain.ts';
import type { Json } from '../../../base/json.ts';
import { describeOperation } from '../../describe.ts';
import { describeValueId } from './facts.ts';
import type { ReadResult, Growth, Inversion, InvalidResult } from './growth.ts';
import { Refutation, type Proof } from './refutation.ts';
import type { Part } from './specialCase.ts';

const describeRow = ({ history }: Part, row: number): string => describeOperation(history.operation(row));

/** The verb for messages: `added` or `appended`. */
const verbOf = (part: Part): string => (part.history.events.fNames.find('append') < 0 ? 'added' : 'appended');

/** The element ids of a read result, in order. */
function idsIn({ history: { events } }: Part, { id }: ReadResult): number[] {
  const elements = events.values.get(id);
  return Array.isArray(elements)
    ? (elements as readonly Json[]).map((element) => events.values.idOf(element))
    : [];
}

/** A read returned an element that was never added, or returned an element twice. */
export function invalidResult(
  { part, scratch, adder }: Growth,
  { result, value, what }: InvalidResult,
): Refutation {
  const { history } = part;
  const add = adder[scratch.notes[value] ?? 0] ?? 0;
  return new Refutation(() => {
    const [read, valueText] = [describeRow(part, result.row), describeValueId(history, value)];
    if (what === 'twice') {
      const once = `it was ${verbOf(part)} only once, by ${describeRow(part, add)}`;
      return { rows: [result.row, add], sentence: `${read} returned ${valueText} twice, but ${once}.` };
    }
    const why = explainUnwritten(history, result.row, value, verbOf(part));
    return { rows: [result.row, ...why.rows], sentence: `${read} returned ${valueText}, but ${why.words}.` };
  });
}

/** Two reads of a set, neither of which contains the other. */
export function incomparable({ part }: Growth, a: ReadResult, b: ReadResult): Refutation {
  return new Refutation(() => {
    const [one, other] = [missingElement(part, a, b), missingElement(part, b, a)];
    const first = `${describeRow(part, a.row)} returned ${one} but not ${other}`;
    const second = `${describeRow(part, b.row)} returned ${other} but not ${one}`;
    return { rows: [a.row, b.row], sentence: `${first}, while ${second}, and elements are never removed.` };
  });
}

/** Two reads of a list, neither of which is a prefix of the other. They differ at the 0-based `position`. */
export function forked({ part }: Growth, a: ReadResult, b: ReadResult, position: number): Refutation {
  return new Refutation(() => {
    const [first, second] = [a, b].map((result) => {
      const id = idsIn(part, result)[position];
      return `${describeRow(part, result.row)} returned ${id === undefined ? 'nothing' : describeValueId(part.history, id)}`;
    });
    return {
      rows: [a.row, b.row],
      sentence: `${first} at index ${position}, but ${second} at that index, although the list is append-only.`,
    };
  });
}

/** Formats an element that is in `having` but not in `lacking`. */
function missingElement(part: Part, having: ReadResult, lacking: ReadResult): string {
  const there = new Set(idsIn(part, lacking));
  const element = idsIn(part, having).find((id) => !there.has(id));
  return element === undefined ? 'nothing' : describeValueId(part.history, element);
}

/** `first` completed before `last` started, but is ordered after it. */
export function outOfOrder(growth: Growth, { first, last }: Inversion): Refutation {
  const { part, results } = growth;
  return new Refutation(() => {
    const [early, late] = [resultAt(part, first), resultAt(part, last)];
    const rows = [first, last];
    if (early && late) {
      const element = missingElement(part, early, late);
      const seen = `${describeRow(part, first)} had returned it before the read started`;
      return { rows, sentence: `${describeRow(part, last)} is missing ${element}, but ${seen}.` };
    }
    if (early) {
      const later = `it was not ${verbOf(part)} until later, by ${describeRow(part, last)}`;
      return {
        rows,
        sentence: `${describeRow(part, first)} returned ${elementOf(part, last)}, but ${later}.`,
      };
    }
    if (late) {
      const known = `${describeRow(part, first)} was acknowledged before the read started`;
      return {
        rows,
        sentence: `${describeRow(part, last)} is missing ${elementOf(part, first)}, but ${known}.`,
      };
    }
    return addedInOrder(part, results, first, last);
  });
}

/** `first` was added before `last`, but a read returned `last` without it or before it. */
function addedInOrder(part: Part, results: readonly ReadResult[], first: number, last: number): Proof {
  const { input } = part.history.operations;
  const order = `${describeRow(part, first)} completed before ${describeRow(part, last)} started`;
  for (const result of results) {
    const ids = idsIn(part, result);
    if (!ids.includes(input[last] ?? 0)) continue;
    const [a, b] = [elementOf(part, first), elementOf(part, last)];
    const had = ids.includes(input[first] ?? 0) ? `${b} before ${a}` : `${b} but not ${a}`;
    return {
      rows: [first, last, result.row],
      sentence: `${describeRow(part, result.row)} returned ${had}, but ${order}.`,
    };
  }
  throw new Error('two elements are out of order, but no read returned the later one');
}

function elementOf({ history }: Part, add: number): string {
  return describeValueId(history, history.operations.input[add] ?? 0);
}

/** The result of a row, or undefined if it is not a read. */
function resultAt({ history: { operations, events } }: Part, row: number): ReadResult | undefined {
  if (events.fNames.get(operations.f[row] ?? 0) !== 'read') return undefined;
  return { id: operations.output[row] ?? 0, size: 0, row };
}
