/** History diagrams that separate the levels. Each lists the levels that reject it and why; the others accept it. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { unlimited } from '../../../harness/checkers/budget.ts';
import { checkerOf, implies } from '../../../harness/verdict/levels.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { specNamed } from '../../../harness/specs/index.ts';
import type { Guarantee } from '../../../harness/contract/guarantee.ts';
import { parseDrawing } from '../checkers/notation.ts';
import { valueLevels } from '../checkers/valueLevels.ts';
import type { Verdict } from '../../../harness/contract/verdict.ts';

const folder = new URL('../checkers/histories/levels/', import.meta.url);

/** The levels whose explanations the diagrams list. The other levels are only tested for separation. */
const explainedLevels = valueLevels;
const levels: readonly Guarantee[] = ['linearizable', 'regular', ...explainedLevels];

function verdictsOf(file: string): { says: readonly string[]; verdicts: ReadonlyMap<Guarantee, Verdict> } {
  const { spec: name, says, history } = parseDrawing(readFileSync(new URL(file, folder), 'utf8'));
  const spec = specNamed(name);
  assert(spec, `no spec ${name}`);
  const columns = History.of(history);
  const verdicts = levels.flatMap((level) => {
    const verdict = checkerOf(level, { spec })?.check(columns, unlimited);
    return verdict ? [[level, verdict] as const] : [];
  });
  return { says, verdicts: new Map(verdicts) };
}

describe('hand-written histories that separate the levels', () => {
  const drawings = readdirSync(folder)
    .sort()
    .map((file) => [file.replace('.txt', ''), verdictsOf(file)] as const);

  for (const [name, { says, verdicts }] of drawings)
    it(`${name}: every level that rejects it gives the expected explanation`, () => {
      const sentences = explainedLevels.flatMap((level) =>
        (verdicts.get(level)?.anomalies ?? []).map(
          ({ kind, explanation }) => `${level}: ${kind}: ${explanation}`,
        ),
      );
      assert.deepEqual(sentences, says);
      for (const level of explainedLevels) {
        const isRejected = says.some((line) => line.startsWith(`${level}: `));
        assert.equal(verdicts.get(level)?.valid, !isRejected, level);
      }
    });

  it('every operation in an explanation is among the ops of the anomaly', () => {
    for (const [name, { verdicts }] of drawings)
      for (const level of explainedLevels)
        for (const { explanation, ops } of verdicts.get(level)?.anomalies ?? [])
          for (const [, from, to] of explanation.matchAll(/\(ops? (\d+)(?:–(\d+))?/g))
            for (const index of [from, to ?? from])
              assert(ops.includes(Number(index)), `${name}, ${level}: op ${index}`);
  });

  for (const stronger of levels)
    for (const weaker of levels)
      if (!implies(stronger, weaker))
        it(`${stronger} does not imply ${weaker}`, () => {
          const isApart = drawings.some(
            ([, { verdicts }]) =>
              verdicts.get(stronger)?.valid === true && verdicts.get(weaker)?.valid === false,
          );
          assert(isApart, 'no history satisfies the first level and violates the second');
        });
});
