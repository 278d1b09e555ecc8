/**
 * Sub-histories of random invalid histories must be minimal, and rejected for the same reason, also by the oracle.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import { checkerOf, objectCheckers } from '../../../harness/verdict/levels.ts';
import { linearizable } from '../../../harness/checkers/linearizable/linearizable.ts';
import { partitionsOf } from '../checkers/calls.ts';
import { withMinimal } from '../../../harness/verdict/minimal.ts';
import { sourcesIn } from '../../../harness/verdict/minimalSources.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { guarantees } from '../../../harness/contract/guarantee.ts';
import { isLinearizable } from '../checkers/bruteForce.ts';
import { agreesOn } from '../checkers/fuzz.ts';
import { columnsOf, menus, tapes } from '../checkers/objects/randomObjects.ts';
import { behaviours, correctHistory, drawFrom, corrupted } from '../checkers/randomHistory.ts';
import { rowsOfEvents } from '../checkers/subHistory.ts';
import type { Anomaly, Verdict } from '../../../harness/contract/verdict.ts';

/** Each history is checked hundreds of times. */
const runs = 250;

const cases = fc.record({
  behaviour: fc.constantFrom(...behaviours),
  tape: fc.array(fc.nat(1 << 16), { minLength: 40, maxLength: 160 }),
  keys: fc.integer({ min: 1, max: 3 }),
});

const rejectsAs = (checker: Checker, history: History, kind: string): boolean => {
  const { valid, anomalies } = checker.check(history, unlimited);
  return valid === false && anomalies.some((anomaly) => anomaly.kind === kind);
};

/** The minimised anomalies. Asserts that there are at least five if possible, including the first of each kind. */
function minimised(
  anomalies: readonly Anomaly[],
  checker: string,
): { kind: string; minimal: readonly number[] }[] {
  const small = anomalies.flatMap(({ kind, minimal }) => (minimal === undefined ? [] : [{ kind, minimal }]));
  assert(small.length >= Math.min(5, anomalies.length), `enough anomalies of ${checker} are minimised`);
  const firsts = anomalies.filter(({ kind }, at) => anomalies.findIndex((one) => one.kind === kind) === at);
  for (const { kind, minimal } of firsts.slice(0, 5))
    assert(minimal !== undefined, `${kind} of ${checker} is minimised`);
  return small;
}

describe('minimal sub-histories', () => {
  agreesOn(
    'fail the same check in the same way, and are 1-minimal',
    cases,
    ({ behaviour, tape, keys }) => {
      const { spec } = behaviour;
      const draw = drawFrom(tape);
      const shape = { operations: 9, processes: 3, keys, crashOneIn: 8, failOneIn: 8 };
      const history = History.of(corrupted(correctHistory(behaviour, draw, shape), draw, 2));
      const checker = linearizable(spec);
      const verdict = checker.check(history, unlimited);
      const explained = withMinimal(history, checker, verdict, unlimited, { observers: spec.observers });
      assert.deepEqual(withoutMinimal(explained), withoutMinimal(verdict));
      if (verdict.valid !== false) return;
      const sources = sourcesIn(history, spec.observers);
      for (const { kind, minimal } of explained.anomalies) {
        assert(minimal !== undefined, 'every anomaly of a small history is minimised');
        const rows = rowsOfEvents(history, minimal);
        assert(rejectsAs(checker, history.restrictedTo(rows), kind));
        const partitions = partitionsOf(history.restrictedTo(rows), spec);
        assert(partitions.some(({ calls }) => !isLinearizable(spec, calls)));
        // Any smaller failing subset must lack the culprit, or fail even without it.
        const isWrong = (part: readonly number[]): boolean =>
          rejectsAs(checker, history.restrictedTo(part), kind);
        const smaller = rows
          .map((left) => sources.closure(without(rows, left)))
          .filter((part) => part.length < rows.length && isWrong(part));
        const culprits = rows.filter((row) => !isWrong(without(rows, row)));
        const lacksNothing = (culprit: number): boolean =>
          smaller.every((part) => !part.includes(culprit) || isWrong(without(part, culprit)));
        assert(smaller.length === 0 || culprits.some(lacksNothing), `rows ${rows.join()} are not minimal`);
      }
      assert.deepEqual(
        withMinimal(history, checker, verdict, unlimited, { observers: spec.observers }),
        explained,
      );
    },
    runs,
  );

  agreesOn(
    'of weaker levels fail the same check in the same way',
    cases,
    ({ tape, keys }) => {
      const draw = drawFrom(tape);
      const behaviour = behaviours[1];
      assert(behaviour?.spec.name === 'register', 'registers whose values are written once');
      const shape = { operations: 12, processes: 3, keys, crashOneIn: 8, failOneIn: 8 };
      const history = History.of(corrupted(correctHistory(behaviour, draw, shape), draw, 3));
      for (const level of guarantees) {
        const checker = checkerOf(level, { spec: behaviour.spec });
        const verdict = checker?.check(history, unlimited);
        if (!checker || verdict?.valid !== false) continue;
        const options = { observers: behaviour.spec.observers };
        const { anomalies, heldUntil } = withMinimal(history, checker, verdict, unlimited, options);
        for (const { kind, minimal } of minimised(anomalies, level)) {
          assert(rejectsAs(checker, history.restrictedTo(rowsOfEvents(history, minimal)), kind), level);
        }
        assert(
          heldUntil !== undefined || anomalies.some(({ prefix }) => prefix),
          `${level} reports how far it held`,
        );
      }
    },
    runs,
  );

  agreesOn(
    'of any object fail the same check in the same way',
    fc.record({ menu: fc.constantFrom(...menus), tape: tapes, keys: fc.integer({ min: 0, max: 2 }) }),
    ({ menu, tape, keys }) => {
      const { spec } = menu;
      const history = columnsOf(menu, tape, 8, keys);
      const levels = guarantees.flatMap((level) => checkerOf(level, { spec }) ?? []);
      for (const checker of [...levels, ...objectCheckers({ spec })]) {
        const verdict = checker.check(history, unlimited);
        const { anomalies } = withMinimal(history, checker, verdict, unlimited, {
          observers: spec.observers,
        });
        for (const { kind, minimal } of minimised(anomalies, checker.name)) {
          const rows = rowsOfEvents(history, minimal);
          assert(rejectsAs(checker, history.restrictedTo(rows), kind), `${kind} of ${checker.name}`);
        }
      }
    },
    runs,
  );
});

const without = (rows: readonly number[], left: number): number[] => rows.filter((row) => row !== left);

function withoutMinimal({ anomalies, ...rest }: Verdict): unknown {
  const heldUntil = undefined;
  return { ...rest, heldUntil, anomalies: anomalies.map((anomaly) => ({ ...anomaly, minimal: undefined })) };
}
