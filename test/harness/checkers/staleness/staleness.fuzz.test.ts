import assert from 'node:assert/strict';
import { initialId } from '../../../../harness/checkers/accesses.ts';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { deltaAtomic } from '../../../../harness/checkers/staleness/deltaAtomic.ts';
import { kAtomic } from '../../../../harness/checkers/staleness/kAtomic.ts';
import { lastValuesOf } from '../../../../harness/checkers/staleness/lastValues.ts';
import { regular } from '../../../../harness/checkers/staleness/regular.ts';
import { staleness, summarizeStaleness } from '../../../../harness/checkers/staleness/staleness.ts';
import { stalenessOf } from '../../../../harness/checkers/staleness/stalenessOf.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { casRegister, register, type Cell } from '../../../../harness/specs/register.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { agreesOn } from '../fuzz.ts';
import { historiesOf, type Behaviour } from '../linearizable/fast/histories.ts';
import { isAllowed, wholeOf } from '../linearizable/fast/orders.ts';
import { isAtomic, isRegular, stepsOf, stretched, withEarlierReads, type Step } from './reference.ts';
import { byText } from '../../../../harness/base/byText.ts';

function behaviourOf(spec: SequentialSpec, isUnique: boolean): Behaviour {
  return {
    spec,
    input: (draw, unique) => {
      const value = isUnique ? unique : draw(3);
      const kind = draw(spec === casRegister ? 4 : 3);
      if (kind === 3)
        return { f: 'cas', value: [isUnique ? Math.max(1, unique - 1 - draw(2)) : draw(3), value] };
      return kind === 0 ? { f: 'write', value } : { f: 'read', value: null };
    },
    answer: (state, { f, value }) => {
      const current = (state as Cell).value;
      if (f === 'read') return current;
      return f === 'cas' && current !== (value as readonly unknown[])[0] ? false : value;
    },
  };
}

const uniqueHistories = historiesOf({ behaviour: behaviourOf(register, true), operations: 12 });
const repeatingHistories = historiesOf({ behaviour: behaviourOf(casRegister, false), operations: 10 });
const casHistories = historiesOf({ behaviour: behaviourOf(casRegister, true), operations: 10 });

describe('staleness checkers agree with their definitions', () => {
  const regularAgrees = (spec: SequentialSpec) => (ops: readonly Op[]) => {
    const history = History.of(ops);
    const { valid, anomalies } = regular(spec).check(history, unlimited);
    assert.equal(valid, isRegular(history, spec));
    if (isAllowed(wholeOf(history, spec))) assert.equal(valid, true, 'linearizable, but not regular');
    for (const { ops: proof } of anomalies) {
      const { start } = history.operations;
      const rows = Array.from(start.keys()).filter((row) => proof.includes(start[row] ?? -1));
      assert.equal(regular(spec).check(history.restrictedTo(rows), unlimited).valid, false, 'not a proof');
    }
  };
  agreesOn('regular registers, unique values', uniqueHistories, regularAgrees(register), 400);
  agreesOn('regular registers with cas, few values', repeatingHistories, regularAgrees(casRegister), 400);

  const kAgrees = (spec: SequentialSpec) => (ops: readonly Op[]) => {
    const history = History.of(ops);
    const valid = [1, 2, 3].map((k) => kAtomic(k, spec).check(history, unlimited).valid);
    const expected = [1, 2, 3].map((k) =>
      isAllowed(wholeOf(history, lastValuesOf(k, spec) as SequentialSpec)),
    );
    assert.deepEqual(valid, expected);
    assert.equal(expected[0], isAllowed(wholeOf(history, spec)));
    assert.deepEqual([...expected].sort(byText), expected, 'k-atomic, but not for a larger k');
    const measured = staleness(spec).check(history, unlimited);
    const summary = staleness(spec).checkForSummary?.(history, unlimited) ?? assert.fail();
    assert.equal(summarizeStaleness(summary), summarizeStaleness(measured));
    const least = measured.stats['leastK'] ?? Infinity;
    assert.deepEqual(
      [1, 2, 3].map((k) => k >= least),
      expected,
    );
  };
  agreesOn('k-atomicity, unique values', uniqueHistories, kAgrees(register), 200);
  agreesOn('k-atomicity with cas, few values', repeatingHistories, kAgrees(casRegister), 150);
  agreesOn('k-atomicity with cas, unique values', casHistories, kAgrees(casRegister), 150);

  agreesOn(
    'Δ and Γ are minimal',
    uniqueHistories,
    (ops) => {
      // Events are one millisecond apart.
      const history = History.of(ops.map((op) => ({ ...op, timeNs: op.index * 1e6 })));
      const [steps, initial] = [stepsOf(history), initialId(history, register, undefined)];
      const report = stalenessOf(history, register);
      const least = (change: (steps: readonly Step[], by: number) => Step[]): number | undefined =>
        Array.from(ops.keys()).find((by) => isAtomic(change(steps, by), initial));
      const deltaMs = least(withEarlierReads) ?? null;
      assert.equal(report?.deltaMs, deltaMs);
      for (const ms of [0, 1, 3, 8]) {
        const { valid } = deltaAtomic(ms, register).check(history, unlimited);
        assert.equal(valid, deltaMs !== null && ms >= deltaMs);
      }
      // Γ is null if a read saw a value that was written only later, although stretching could allow that.
      const gammaMs = report.gammaMs;
      if (gammaMs !== null) assert.equal(gammaMs, (least((own, by) => stretched(own, by / 2)) ?? NaN) / 2);
    },
    300,
  );

  agreesOn(
    'measured staleness matches a direct count',
    casHistories,
    (ops) => {
      const history = History.of(ops);
      const report = stalenessOf(history, casRegister);
      const { lags, nonMonotonic } = countedStaleness(
        stepsOf(history),
        initialId(history, casRegister, undefined),
      );
      const stale = lags.filter((lag) => lag > 0);
      assert.deepEqual(
        [report?.reads, report?.stale, report?.versions.max, report?.nonMonotonic],
        [lags.length, stale.length, Math.max(0, ...stale), nonMonotonic],
      );
    },
    300,
  );
});

/**
 * For each read whose value was written in time, the number of certainly newer writes. Also counts non-monotonic
 * reads.
 */
function countedStaleness(
  steps: readonly Step[],
  initial: number,
): { readonly lags: readonly number[]; readonly nonMonotonic: number } {
  const writes = steps.filter(({ left }) => left !== undefined);
  const reads = steps.filter(({ left }) => left === undefined);
  const writerOf = (read: Step): Step | undefined => writes.find(({ left }) => left === read.seen);
  const isMatched = (read: Step): boolean => {
    const writer = writerOf(read);
    return writer ? writer.start < read.end : read.seen === initial;
  };
  const matched = reads.filter(isMatched);
  const presentAt = (read: Step): number => {
    const writer = writerOf(read);
    const ends = matched.filter(({ seen }) => seen === read.seen).map(({ end }) => end);
    return writer ? Math.min(writer.end, ...ends) : -1;
  };
  const lags = matched.map(
    (read) => writes.filter(({ start, end }) => start > presentAt(read) && end < read.start).length,
  );
  const goesBack = matched.filter((read) =>
    matched.some(
      (earlier) =>
        earlier.session === read.session &&
        earlier.end < read.start &&
        (writerOf(earlier)?.start ?? -1) > presentAt(read),
    ),
  );
  return { lags, nonMonotonic: goesBack.length };
}
