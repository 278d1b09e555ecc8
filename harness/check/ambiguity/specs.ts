/**
 * Specs with the same operations as the inferred one, and the conditions under which the user may have meant them
 * instead.
 */
import { unlimited } from '../../checkers/budget.ts';
import { mutualExclusion } from '../../checkers/objects/index.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId, nullId } from '../../history/columns/interner.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import { tokenOf } from '../../specs/fencedLock.ts';
import { operationNames } from '../inferSpec.ts';
import type { CheckInput } from '../input.ts';
import { distinct } from '../shapes.ts';
import { remapped, type Alternative } from './alternatives.ts';
import { message } from '../../contract/messages/index.ts';

interface RelatedSpec {
  readonly of: string;
  readonly spec: string;
  /** By default, plausible if the history is invalid. */
  readonly isPlausible?: (input: CheckInput, valid: boolean) => boolean;
}

/** Jepsen's queue tests do not expect FIFO order. Every format with named fields is Ordeal's or the user's own. */
const isJepsenQueue = ({ recording }: CheckInput, valid: boolean): boolean =>
  !valid && recording.source.format.rows === undefined;

const relations: readonly RelatedSpec[] = [
  { of: 'stack', spec: 'queue' },
  { of: 'queue', spec: 'unordered-queue', isPlausible: isJepsenQueue },
  { of: 'queue', spec: 'at-least-once-queue', isPlausible: isJepsenQueue },
  { of: 'summing-counter', spec: 'counter' },
  {
    of: 'counter',
    spec: 'bounded-counter',
    isPlausible: ({ history }) => distinct(history, 'add', 'output').includes(falseId),
  },
  {
    of: 'bank',
    spec: 'overdraft-bank',
    isPlausible: ({ history, options }, valid) =>
      !valid && options.mapping.initial === undefined && !operationNames(history).includes('open'),
  },
  { of: 'lock', spec: 'reentrant-lock', isPlausible: ({ history }, valid) => !valid && isBalanced(history) },
  // A constant number is just a success code.
  { of: 'lock', spec: 'fenced-lock', isPlausible: ({ history }) => tokensIn(history).length > 1 },
  { of: 'owner-lock', spec: 'reentrant-lock' },
];

export function* relatedSpecs(input: CheckInput, valid: boolean): Iterable<Alternative> {
  const { history, spec, options, recording } = input;
  if (options.mapping.spec !== undefined) return;
  const client = recording.mapped?.mapping.columns.process;
  const isDenied = (row: number): boolean => history.operations.output[row] === falseId;
  if (
    !valid &&
    spec.name === 'lock' &&
    client !== undefined &&
    distinct(history, 'release', 'input', isDenied).includes(nullId)
  )
    yield {
      choice: message('check.denied-release', { client }),
      apply: remapped(input, { columns: { value: client } }),
    };
  for (const { of, spec: other, isPlausible = () => !valid } of relations) {
    if (of !== spec.name || !isPlausible(input, valid)) continue;
    const [rejecting, accepting] = valid ? [other, of] : [of, other];
    yield {
      choice: message('check.spec-matters', { rejecting, accepting }),
      apply: remapped(input, { spec: other }),
    };
  }
  if (valid) return;
  // A semaphore returns the same responses, but has no tokens and no spec.
  const [overlap] =
    spec.name === 'owner-lock' && tokensIn(history).length === 0
      ? mutualExclusion(spec).check(history, unlimited).anomalies
      : [];
  if (overlap)
    yield {
      choice: `${overlap.explanation}. A semaphore allows this, but a lock does not; if this is a lock, pass --spec owner-lock`,
    };
}

/** Whether there are as many successful releases as acquires. */
function isBalanced({ operations: { f, outcome, output }, events }: History): boolean {
  const done = f.filter((_, row) => outcome[row] === okOutcome && output[row] !== falseId);
  return done.length === 2 * done.filter((id) => id === events.fNames.find('acquire')).length;
}

/** The distinct responses to acquires that could be fencing tokens. */
function tokensIn(history: History): number[] {
  const { input, output, outcome } = history.operations;
  return distinct(
    history,
    'acquire',
    'output',
    (row) => outcome[row] === okOutcome && output[row] !== input[row],
  ).filter((id) => tokenOf(history.events.values.get(id)) !== undefined);
}
