import assert from 'node:assert/strict';
import { unlimited } from '../../../harness/checkers/budget.ts';
import { nameOfAnomaly } from '../../../harness/contract/anomalyNames.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { specNamed } from '../../../harness/specs/index.ts';
import { checkerOf, objectCheckers } from '../../../harness/verdict/levels.ts';
import { guarantees } from '../../../harness/contract/guarantee.ts';
import { parseDrawing } from './notation.ts';

/** The kinds of all anomalies that any checker or level finds in a drawn history. */
function kindsIn(drawing: string): Set<string> {
  const { spec: name, history } = parseDrawing(drawing);
  const spec = specNamed(name);
  assert(spec);
  const levels = guarantees.flatMap((level) => checkerOf(level, { spec }) ?? []);
  const checkers = [...levels, ...objectCheckers({ spec })];
  return new Set(
    checkers.flatMap((checker) =>
      checker.check(History.of(history), unlimited).anomalies.map(({ kind }) => kind),
    ),
  );
}

describe('anomaly names', () => {
  for (const [what, drawing, kinds] of [
    [
      'register',
      'p0  |- x: read -> 7 -|',
      ['ThinAirRead', 'garbage-read', 'invented-value', 'never-written'],
    ],
    ['append', 'p0  |- x: read -> [7] -|', ['garbage-read', 'invented-value']],
    ['set', 'p0  |- read -> [7] -|', ['phantom']],
    ['queue', 'p0  |- dequeue -> 7 -|', ['unexpected']],
  ] as const)
    it(`call a read of an unwritten value a garbage read in every checker (${what})`, () => {
      const found = kindsIn(`spec: ${what}\n${drawing}`);
      for (const kind of kinds) assert(found.has(kind), `${kind} is not among ${[...found].join()}`);
      const others = [...found].filter((kind) => nameOfAnomaly(kind) !== 'garbage read');
      assert.deepEqual(
        others.filter((kind) => !kind.startsWith('non-')),
        [],
      );
    });

  it('fall back to the kind if the literature has no other name', () => {
    for (const kind of ['non-linearizable', 'G-single', 'toString']) assert.equal(nameOfAnomaly(kind), kind);
  });
});
