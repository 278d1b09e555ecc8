import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import type { Anomaly } from '../../../../harness/contract/verdict.ts';
import { setFull } from '../../../../harness/checkers/objects/index.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { isLinearizable } from '../bruteForce.ts';
import { partitionsOf } from '../calls.ts';
import { agreesOn } from '../fuzz.ts';
import { commitsMenu, siblingsMenu } from './compared.ts';
import { checkersOf } from './checkersOf.ts';
import { columnsOf, menus, tapes } from './randomObjects.ts';

/** The checkers that must not reject a linearizable history of this spec. */
function impliedCheckers(spec: SequentialSpec): readonly Checker[] {
  return [...checkersOf(spec), ...(spec.name === 'set' ? [setFull(spec, { linearizable: true })] : [])];
}

/** The log spec gives only a lower bound for the committed offset, so two nodes may disagree on it forever. */
const isOfCommitted = ({ kind, explanation }: Anomaly): boolean =>
  kind === 'diverged' && explanation.includes('(committed ');

describe('a linearizable history passes all object checkers of its spec', () => {
  const titled = [
    ...menus.map((menu) => [menu.spec.name, menu] as const),
    ['register, several values', siblingsMenu] as const,
    ['log, committed offsets', commitsMenu] as const,
  ];
  for (const [title, menu] of titled) {
    let linearizable = 0;
    agreesOn(
      title,
      fc.tuple(tapes, fc.integer({ min: 1, max: 2 })),
      ([tape, keys]) => {
        const history = columnsOf(menu, tape, 6, keys);
        const isGood = partitionsOf(history, menu.spec).every(({ calls }) =>
          isLinearizable(menu.spec, calls),
        );
        if (!isGood) return;
        linearizable++;
        for (const checker of impliedCheckers(menu.spec)) {
          const { valid, anomalies } = checker.check(history, unlimited);
          const violations = anomalies.filter((anomaly) => !isOfCommitted(anomaly));
          assert(
            valid !== false || violations.length === 0,
            `${checker.name}: ${violations[0]?.explanation}`,
          );
        }
      },
      300,
    );
    it(`${title}: enough generated histories are linearizable`, () => {
      assert.ok(linearizable > 15, `${linearizable}`);
    });
  }
});
