/** The laws of marking, on random rubrics and results. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { sumOf, type ItemGrade, type RubricItem } from '../../../../harness/contract/grading.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { mark } from '../../../../harness/grading/scoring/mark.ts';
import { isLong } from '../../../depth.ts';
import {
  examination,
  itemNamed,
  paceTest,
  resultIn,
  resultsFor,
  slotsOf,
  violation,
  type Examination,
  type Result,
} from './examinations.ts';
import { allRecords, gradesFrom, marked, neededRecords, paperOf } from './marked.ts';

const runs = { seed: 1, numRuns: isLong ? 10_000 : 400 };

/** From every trial. A trial that a grading skips shows nothing, so the laws about scores compare whole records. */
function gradesOf({ rubric, results }: Examination): readonly ItemGrade[] {
  const paper = paperOf(rubric, paceTest);
  return gradesFrom(paper, allRecords(paper, resultIn(results)));
}

/** No item earns more than before. One that was withheld had no points yet to compare with. */
function assertNoGain(before: readonly ItemGrade[], after: readonly ItemGrade[]): void {
  const decided = before.filter(({ status }) => status !== 'withheld');
  const same = after.filter(({ id }) => decided.some((grade) => grade.id === id));
  assert.ok(sumOf(same, 'points') <= sumOf(decided, 'points'));
}

/**
 * Whether the violation can show that others have one cause, which is then paid for once: it proves a mistake that explains
 * their ambiguous symptoms, or that the program does not survive the crashes in which they were seen.
 */
function mayExplainOthers(
  { rubric, results }: Examination,
  slot: string,
  { symptoms = [] }: Result,
): boolean {
  const [id, test = ''] = slot.split('/');
  const item = rubric.items.find((one) => one.id === id);
  if (item === undefined) return false;
  const mistake = directedTestNamed(test)?.owns;
  const explained = mistake === 'stale-read' ? 'diverged' : mistake;
  const isAmbiguous = explained === 'diverged' || explained === 'lost-write';
  const isSeen = isAmbiguous && Object.values(results).some((other) => other.symptoms?.includes(explained));
  if (isSeen && symptoms.includes(mistake!)) return true;
  const measuredRestarts =
    results['pace']?.outcome === 'violated' && item.tests?.includes('forgets-after-kill');
  return (
    measuredRestarts === true || rubric.items.some(({ random }) => random?.crashesRequire?.includes(item.id))
  );
}

describe('the marker', () => {
  it('imports nothing that could read a file', () => {
    const reached = new Set(['harness/grading/scoring/mark.ts']);
    const builtIn = new Set<string>();
    for (const file of reached)
      for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(
        /^(?:im|ex)port (?!type)[^;']*?from '(.*?)'/gm,
      ))
        if (path.startsWith('.')) reached.add(join(dirname(file), path));
        else if (path.startsWith('node:')) builtIn.add(path);
    assert.deepEqual([...builtIn], ['node:util']);
  });

  it('gives the same answer for any order of the trials, and changes none', () => {
    const withTrials = examination.chain(({ rubric, results }) => {
      const paper = paperOf(rubric, paceTest);
      const records = allRecords(paper, resultIn(results));
      const some = fc.oneof(fc.constant(records.length), fc.nat(records.length));
      const shuffled = some.chain((count) => fc.shuffledSubarray([...records], { minLength: count }));
      return fc.record({ paper: fc.constant(paper), records: fc.constant(records), shuffled });
    });
    const law = fc.property(withTrials, ({ paper, records, shuffled }) => {
      const before = JSON.stringify(records);
      const inOrder = records.filter((record) => shuffled.includes(record));
      assert.deepEqual(mark(paper, shuffled), mark(paper, inOrder));
      assert.equal(JSON.stringify(records), before);
    });
    fc.assert(law, runs);
  });

  it('asks for no trial twice, and for every trial of a correct program', () => {
    const law = fc.property(examination, ({ rubric, results }) => {
      const paper = paperOf(rubric, paceTest);
      const asked = neededRecords(paper, resultIn(results)).map(({ runs: _, ...id }) => JSON.stringify(id));
      assert.equal(new Set(asked).size, asked.length);
      for (const [at, { status, trials }] of marked(rubric, () => ({}), paceTest).entries()) {
        const item = rubric.items[at]!;
        assert.equal(status, 'passed');
        assert.equal(trials.length, typeof item.policy === 'object' ? 1 : slotsOf(item).length);
      }
    });
    fc.assert(law, runs);
  });

  it('raises no score for an item that is worth nothing', () => {
    const extended = examination.chain((given) => {
      const ids = given.rubric.items.map(({ id }) => id);
      return fc
        .nat(ids.length)
        .chain((at) =>
          itemNamed('free', ids.slice(0, at)).chain((item) =>
            resultsFor(slotsOf(item)).map((results) => ({ given, at, item, results })),
          ),
        );
    });
    const law = fc.property(extended, ({ given, at, item, results }) => {
      const items: readonly RubricItem[] = given.rubric.items.toSpliced(at, 0, { ...item, points: 0 });
      const after = gradesOf({
        rubric: { ...given.rubric, items },
        results: { ...given.results, ...results },
      });
      assertNoGain(gradesOf(given), after);
    });
    fc.assert(law, runs);
  });

  it('raises no score for a further violation, unless that explains others', () => {
    const law = fc.property(examination, fc.nat(), violation, (given, choice, further) => {
      const held = Object.keys(given.results).filter((slot) => given.results[slot]!.outcome === undefined);
      const slot = held[choice % held.length];
      fc.pre(slot !== undefined && !mayExplainOthers(given, slot, further));
      assertNoGain(gradesOf(given), gradesOf({ ...given, results: { ...given.results, [slot]: further } }));
    });
    fc.assert(law, runs);
  });

  it('gives full marks to no program with a violation in an item that has to hold', () => {
    const law = fc.property(examination, ({ rubric, results }) => {
      const strict = rubric.items.filter(({ points, policy }) => points > 0 && typeof policy !== 'object');
      fc.pre(strict.flatMap(slotsOf).some((slot) => results[slot]!.outcome === 'violated'));
      // A rubric may let an item without points pay for a lack of durability.
      const sparing = rubric.items.flatMap(({ random }) => random?.crashesRequire ?? []);
      fc.pre(rubric.items.every(({ id, points }) => points > 0 || !sparing.includes(id)));
      const grades = marked(rubric, resultIn(results), paceTest);
      assert.ok(sumOf(grades, 'points') < sumOf(grades, 'max'));
    });
    fc.assert(law, runs);
  });

  it('shows no hidden test under a visible item', () => {
    const law = fc.property(examination, (given) => {
      const { rubric, results } = given;
      const hidden = rubric.items.filter(({ visibility }) => visibility !== undefined).map(({ id }) => id);
      for (const grades of [gradesOf(given), marked(rubric, resultIn(results), paceTest)])
        for (const [at, { visibility, trials, uncharged = [], blockedBy = '' }] of grades.entries()) {
          if (visibility !== 'visible') continue;
          for (const { repeat: ranUnder } of [...trials, ...uncharged]) assert.ok(!hidden.includes(ranUnder));
          assert.ok(!hidden.includes(blockedBy) || rubric.items[at]!.requires?.includes(blockedBy));
        }
    });
    fc.assert(law, runs);
  });
});
