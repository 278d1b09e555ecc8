import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { cellsOf } from '../../../../../harness/checkers/linearizable/fast/cells.ts';
import {
  ambiguous,
  clustersOf,
  clearNotes,
} from '../../../../../harness/checkers/linearizable/fast/clusters.ts';
import { repeatsEarly } from '../../../../../harness/checkers/linearizable/fast/repeats.ts';
import type { Part } from '../../../../../harness/checkers/linearizable/fast/specialCase.ts';
import { History } from '../../../../../harness/history/columns/history.ts';
import { casRegister, register } from '../../../../../harness/specs/register.ts';
import type { Op } from '../../../../../harness/contract/event.ts';
import { agreesOn } from '../../fuzz.ts';
import { behaviours } from '../../randomHistory.ts';
import { historiesOf } from './histories.ts';
import { wholeOf } from './orders.ts';

/** Whether the full cluster analysis gives up on the register. */
function isAmbiguous(part: Part): boolean {
  const cells = cellsOf(part);
  if (!cells) return true;
  try {
    return clustersOf(cells) === ambiguous;
  } finally {
    clearNotes(cells);
  }
}

/** A history in which the operations run sequentially. */
function inTurn(operations: readonly (readonly [f: string, value: unknown])[]): History {
  return History.of(
    operations.flatMap(([f, value], at) => [
      { index: 2 * at, timeNs: 0, process: 0, type: 'invoke', f, value: f === 'read' ? null : value } as Op,
      { index: 2 * at + 1, timeNs: 0, process: 0, type: 'ok', f, value } as Op,
    ]),
  );
}

describe('the early exit for registers with repeated values', () => {
  const few = behaviours.filter(({ spec }) => spec.name === 'register' || spec.name === 'cas-register');
  let early = 0;
  for (const behaviour of few)
    agreesOn(
      `triggers only if the clusters are ambiguous (${behaviour.spec.name})`,
      fc
        .tuple(historiesOf({ behaviour, operations: 40 }), fc.constantFrom<unknown>(undefined, 0, 1))
        .map(([ops, initial]) => ({ ops, initial: initial as Part['initial'] })),
      ({ ops, initial }) => {
        const part = { ...wholeOf(History.of(ops), behaviour.spec), initial };
        if (!repeatsEarly(part)) return;
        early++;
        assert(isAmbiguous(part), JSON.stringify(ops));
      },
    );
  it('triggers on some of the generated histories', () => {
    assert(early > 0, String(early));
  });

  it('does not trigger if a read of an unwritten value comes first', () => {
    const writes = [1, 1, 1, 1, 1, 1].map((value) => ['write', value] as const);
    const history = inTurn([['read', 7], ...writes, ['read', 1]]);
    assert.equal(repeatsEarly(wholeOf(history, register)), false);
  });

  it('does not trigger if the repeated value is never read', () => {
    const writes = Array.from({ length: 8 }, () => ['write', 1] as const);
    assert.equal(repeatsEarly(wholeOf(inTurn(writes), register)), false);
  });

  it('triggers if the initial value is written again and read', () => {
    const rest = [0, 0, 0, 0, 0].map((value) => ['read', value] as const);
    const history = inTurn([['write', 0], ...rest]);
    assert.equal(repeatsEarly({ ...wholeOf(history, casRegister), initial: 0 }), true);
    assert.equal(repeatsEarly(wholeOf(history, casRegister)), false);
  });
});
