/**
 * Generates small valid and corrupted histories with unique values, and defines what every special case must satisfy.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { History } from '../../../../../harness/history/columns/history.ts';
import { indicesOf } from '../../../../../harness/checkers/describe.ts';
import type {
  Decision,
  Part,
  SpecialCase,
} from '../../../../../harness/checkers/linearizable/fast/specialCase.ts';
import type { Op } from '../../../../../harness/contract/event.ts';
import type { SequentialSpec } from '../../../../../harness/specs/spec.ts';
import { correctHistory, drawFrom, corrupted, type Draw } from '../../randomHistory.ts';
import { isAllowed, wholeOf } from './orders.ts';

export type Behaviour = Parameters<typeof correctHistory>[0];

export interface Recipe {
  readonly behaviour: Behaviour;
  readonly operations: number;
  /** Corrupts some outputs, for cases where swapping them is not enough. */
  readonly spoil?: (history: readonly Op[], draw: Draw) => Op[];
}

/** Short single-key histories, half of them corrupted. */
export function historiesOf({ behaviour, operations, spoil = exchange }: Recipe): fc.Arbitrary<Op[]> {
  const shape = fc.record({
    operations: fc.integer({ min: 2, max: operations }),
    processes: fc.integer({ min: 2, max: 5 }),
    crashOneIn: fc.constantFrom(0, 3, 6),
    failOneIn: fc.constantFrom(0, 8),
    isCorrupted: fc.boolean(),
    tape: fc.array(fc.nat(), { minLength: 40, maxLength: 160, size: 'max' }),
  });
  return shape.map(({ tape, isCorrupted, ...rest }) => {
    const draw = drawFrom(tape);
    const history = correctHistory(behaviour, draw, { ...rest, keys: 1 });
    return isCorrupted ? spoil(history, draw) : history;
  });
}

const exchange = (history: readonly Op[], draw: Draw): Op[] => corrupted(history, draw, 1 + draw(2));

/** How a special case is compared with the brute-force reference. */
export interface Comparison {
  readonly specialCase: SpecialCase;
  readonly spec: SequentialSpec;
  /** Counts of its decisions, by result. */
  readonly seen: Map<string, number>;
  /**
   * Whether a witness holds only in isolation: an element that it never dequeues may be taken by a relaxed dequeue.
   */
  readonly isWitnessAlone?: boolean;
}

/** Asserts that the special case agrees with brute force, and that its proofs hold. */
export function matchesReference({
  specialCase,
  spec,
  seen,
  isWitnessAlone = false,
}: Comparison): (ops: readonly Op[]) => void {
  return (ops) => {
    const part = wholeOf(History.of(ops), spec);
    const decision = specialCase.decide(part);
    const name = decision === undefined ? 'undecided' : decision.valid ? 'valid' : 'invalid';
    seen.set(name, (seen.get(name) ?? 0) + 1);
    if (!decision) return;
    assert.equal(decision.valid, isAllowed(part), JSON.stringify(ops));
    if (!decision.valid) assertProof(part, decision, isWitnessAlone);
  };
}

/**
 * Asserts that the witness is non-linearizable, both alone and with the other operations relaxed, and that it
 * includes every operation that the message mentions.
 */
function assertProof(
  part: Part,
  { rows, sentence }: Extract<Decision, { readonly valid: false }>,
  isWitnessAlone: boolean,
): void {
  const { history } = part;
  const alone = { ...part, rows: part.rows.filter((row) => rows.includes(row)) };
  const isProof = !isAllowed(alone) && (isWitnessAlone || !isAllowed(part, rows));
  assert(isProof, `not refuted by rows ${rows.join()}: ${sentence}`);
  const ops = rows.flatMap((row) => indicesOf(history.operation(row)));
  const named = [...sentence.matchAll(/\(ops? (\d+)(?:–(\d+))?/g)];
  for (const [, from, to] of named)
    for (const index of [from, to ?? from])
      assert(ops.includes(Number(index)), `op ${index} is not among ${ops.join()}: ${sentence}`);
  assert(named.length > 0, sentence);
}
