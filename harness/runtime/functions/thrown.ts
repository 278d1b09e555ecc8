/** Turns what a test function has thrown into data that is the same in both runtimes and in every release of Node. */
import { inspect, stripVTControlCharacters } from 'node:util';
import type { FailedAssertion } from '../../contract/functionEvents.ts';

interface Thrown extends Partial<Error> {
  readonly operator?: string;
  readonly expected?: unknown;
  readonly actual?: unknown;
  readonly generatedMessage?: boolean;
}

const lengthMax = 1000;

/** By the `operator` of an AssertionError. */
const relations = new Map<string | undefined, NonNullable<FailedAssertion['comparison']>['relation']>([
  ['==', 'equal'],
  ['strictEqual', 'equal'],
  ['deepEqual', 'equal'],
  ['deepStrictEqual', 'equal'],
  ['!=', 'unequal'],
  ['notStrictEqual', 'unequal'],
  ['notDeepEqual', 'unequal'],
  ['notDeepStrictEqual', 'unequal'],
  ['match', 'match'],
  ['partialDeepStrictEqual', 'match'],
  ['doesNotMatch', 'mismatch'],
]);

/** Newer releases of Node add this to a message of the user's: a diff, or `200 !== 409`. */
const appendedComparison = /\n(\+ actual - expected|\n.* !== .*\n$)[^]*/;

/** The failed assertion, if the error is one. `Promise.any` fails with those of all its promises. */
export function assertionIn(error: unknown): Thrown | undefined {
  const { name, errors } = Object(error) as Partial<AggregateError>;
  if (name === 'AssertionError') return error as Thrown;
  if (name !== 'AggregateError' || !Array.isArray(errors)) return undefined;
  const all = errors.map(assertionIn);
  return all.includes(undefined) ? undefined : all[0];
}

export function failureOf(assertion: Thrown, place: string): FailedAssertion {
  const { operator, expected, actual, generatedMessage } = assertion;
  // Node's own message may quote the source of a hidden test.
  const own = generatedMessage === true ? '' : stripVTControlCharacters(String(assertion.message));
  const message = shortened(own.replace(appendedComparison, '').trim());
  const isOfTruth = operator === '==' && expected === true;
  const relation = isOfTruth && message !== '' ? undefined : relations.get(operator);
  return {
    outcome: 'failed',
    place,
    ...(message !== '' && { message }),
    ...(relation && { comparison: { relation, expected: printed(expected), actual: printed(actual) } }),
  };
}

/** One line, such as `TypeError: fetch failed`. */
export function summaryOf(error: unknown): string {
  const { name, message, generatedMessage } = Object(error) as Thrown;
  if (typeof name !== 'string' || typeof message !== 'string') return printed(error);
  return generatedMessage === true ? name : shortened(`${name}: ${message.split('\n', 1)[0]}`);
}

export function shortened(text: string): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
}

function printed(value: unknown): string {
  return shortened(inspect(value, { depth: 8, breakLength: Infinity, compact: true, sorted: true }));
}
