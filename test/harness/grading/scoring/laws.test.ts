/** The laws of marking, on random rubrics and results. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { sumOf, type ItemGrade, type RubricItem } from '../../../../harness/contract/grading.ts';
import { isShownBy } from '../../../../harness/directed/directedTest.ts';
import { directedTestNamed, directedTests } from '../../../../harness/directed/index.ts';
import { inHundredths, pointsLostIn } from '../../../../harness/grading/scoring/itemGrade.ts';
import { mark } from '../../../../harness/grading/scoring/mark.ts';
import { findingsOf } from '../../../../harness/grading/scoring/owners.ts';
import { describeDeeper } from '../../../depth.ts';
import {
  examination,
  itemNamed,
  paceTest,
  promiseNames,
  resultIn,
  resultsFor,
  searchedExamination,
  slotsOf,
  symptoms as allSymptoms,
  teachersFunction,
  violation,
  type Examination,
  type Result,
  type SearchedExamination,
} from './examinations.ts';
import { allRecords, gradesFrom, marked, neededRecords, paperOf, searchResult } from './marked.ts';

const runsFor = (isDeep: boolean) => ({ seed: 1, numRuns: isDeep ? 10_000 : 200 });

/** From every trial. A trial that a grading skips shows nothing, so the laws about gains compare whole records. */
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

/** From the trials and searches that a grading would run. With `needsCrashes`, random runs hold if they crash no node. */
function gradesWithSearch({
  rubric,
  results,
  broken,
  needsCrashes,
}: SearchedExamination): readonly ItemGrade[] {
  const paper = { ...paperOf(rubric, paceTest), searchable: [undefined, 'second'] };
  const records = neededRecords(paper, (trial) => {
    if (trial.search !== undefined) return searchResult(trial.search, broken);
    return needsCrashes && !trial.crashes && trial.name === 'seed 1' ? {} : resultIn(results)(trial);
  });
  return gradesFrom(paper, records);
}

/** Withheld points might have been earned before. */
function assertNoHigherMark(before: readonly ItemGrade[], after: readonly ItemGrade[]): void {
  assert.ok(sumOf(after, 'points') <= inHundredths(sumOf(before, 'max') - pointsLostIn(before)));
}

/** From the trials that a grading would run. */
function gradesWithSkipping({ rubric, results }: Examination): readonly ItemGrade[] {
  return marked(rubric, resultIn(results), paceTest);
}

/** The same examination, in which the trials that a grading skips would have held. */
function asFarAsRun({ rubric, results }: Examination): Examination {
  const run = neededRecords(paperOf(rubric, paceTest), resultIn(results));
  const slots = run.map(({ item, name, isMeasurement }) => (isMeasurement ? 'pace' : `${item}/${name}`));
  return { rubric, results: Object.fromEntries(slots.map((slot) => [slot, results[slot]!])) };
}

/** The examination as that of one program among others, with ids of its own. No measurement fails. */
function ofProgram(program: string, { rubric, results }: Examination): Examination {
  const renamed = (id: string): string => `${program}-${id}`;
  const items = rubric.items.map(({ id, requires = [], random, ...rest }) => ({
    ...rest,
    id: renamed(id),
    program,
    requires: requires.map(renamed),
    ...(random && { random: { crashesRequire: (random.crashesRequire ?? []).map(renamed) } }),
  }));
  const slots = Object.entries(results).map(([slot, result]) => [renamed(slot), result] as const);
  return { rubric: { ...rubric, items }, results: Object.fromEntries(slots) };
}

/** Any of the built-in tests, an item for each, and perhaps random runs. `source` is the id of one of the former. */
const subsetOfTests = fc
  .record({
    tests: fc.shuffledSubarray([...directedTests], { minLength: 1 }),
    count: fc.oneof({ weight: 49, arbitrary: fc.integer({ min: 1, max: 12 }) }, fc.constant(Infinity)),
    choice: fc.nat(),
    randomPoints: fc.constantFrom(undefined, 0, 5),
  })
  .map(({ tests, count, choice, randomPoints }) => {
    const names = tests.slice(0, count).map(({ name }) => name);
    const items: RubricItem[] = names.map((id) => ({ id, title: id, points: 1, tests: [id] }));
    items.push({ id: 'function', title: 'Function', points: 1, tests: [teachersFunction] });
    if (randomPoints !== undefined)
      items.push({ id: 'random', title: 'Random', points: randomPoints, random: {} });
    return {
      rubric: { title: 'Lab', items },
      source: names[choice % names.length]!,
      randomPays: randomPoints === 5,
    };
  });

function lostIn(grades: readonly ItemGrade[]): readonly string[] {
  return grades.filter(({ status }) => status !== 'passed').map(({ id }) => id);
}

describeDeeper('the marker, on any subset of the tests,', (isDeep) => {
  const runs = runsFor(isDeep);

  it('takes an item only for what it asks, and reports what no item asks', async () => {
    // No symptom stands for a program that does not recover after the steps.
    const law = fc.property(subsetOfTests, fc.constantFrom(undefined, ...allSymptoms), (given, symptom) => {
      const { rubric, source, randomPays } = given;
      const failure: Result = symptom ? { outcome: 'violated', symptoms: [symptom] } : { outcome: 'vacuous' };
      const grades = gradesOf({
        rubric,
        results: { [`${source}/${source}`]: { ...failure, meetsOwnChecks: true } },
      });
      const lost = lostIn(grades);
      for (const id of lost)
        assert.ok(id === 'random' || (symptom !== undefined && directedTestNamed(id)?.owns === symptom), id);
      assert.equal(lost.length + grades.flatMap(({ uncharged = [] }) => uncharged).length, 1);
      if (randomPays) assert.equal(lost.length, 1);
    });
    await fc.assert(law, runs);
  });

  it('charges a broken invariant where it broke, unless an item with points owns it', async () => {
    const law = fc.property(subsetOfTests, ({ rubric, source, randomPays }) => {
      const broken: Result = { outcome: 'violated', brokenInvariant: 'election-safety' };
      const isAsked = directedTestNamed(source)!.invariants?.includes('election-safety') === true;
      const grades = gradesOf({ rubric, results: { [`${source}/${source}`]: broken } });
      assert.deepEqual(lostIn(grades), [randomPays && !isAsked ? 'random' : source]);
    });
    await fc.assert(law, runs);
  });

  it("charges a teacher's function to its own item alone", async () => {
    const law = fc.property(subsetOfTests, violation, ({ rubric }, failure) => {
      const grades = gradesOf({ rubric, results: { [`function/${teachersFunction}`]: failure } });
      assert.deepEqual(lostIn(grades), ['function']);
    });
    await fc.assert(law, runs);
  });
});

describeDeeper('the marker', (isDeep) => {
  const runs = runsFor(isDeep);

  it('imports nothing that could read a file', () => {
    const reached = new Set(['harness/grading/scoring/mark.ts']);
    const builtIn = new Set<string>();
    for (const file of reached)
      for (const [, path = ''] of readFileSync(file, 'utf8').matchAll(
        /^(?:im|ex)port (?!type)[^;']*?from '(.*?)'/gm,
      ))
        if (path.startsWith('.')) reached.add(join(dirname(file), path));
        else if (path.startsWith('node:')) builtIn.add(path);
    assert.deepEqual(builtIn, new Set(['node:util']));
  });

  it('gives the same answer for any order of the trials, and changes none', async () => {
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
    await fc.assert(law, runs);
  });

  it('asks for no trial twice, and for every trial of a correct program', async () => {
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
    await fc.assert(law, runs);
  });

  it('raises no score for an item that is worth nothing', async () => {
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
    await fc.assert(law, runs);
  });

  it('raises no mark for a further violation', async () => {
    const diverged = fc.constant<Result>({ outcome: 'violated', symptoms: ['diverged'] });
    const law = fc.property(searchedExamination, fc.oneof(violation, diverged), (given, further) => {
      const before = gradesWithSearch(given);
      const held = Object.keys(given.results).filter((slot) => given.results[slot]!.outcome === undefined);
      for (const slot of held)
        assertNoHigherMark(
          before,
          gradesWithSearch({ ...given, results: { ...given.results, [slot]: further } }),
        );
    });
    await fc.assert(law, runs);
  });

  it('raises no mark for a further broken promise, even if the search finds it first', async () => {
    const law = fc.property(searchedExamination, fc.constantFrom(...promiseNames), (given, further) => {
      assertNoHigherMark(
        gradesWithSearch(given),
        gradesWithSearch({ ...given, broken: [further, ...given.broken] }),
      );
    });
    await fc.assert(law, runs);
  });

  it('never says that a search held for an item with a broken promise', async () => {
    const law = fc.property(searchedExamination, (given) => {
      for (const [at, { id, trials }] of gradesWithSearch(given).entries())
        if (given.rubric.items[at]!.promises!.some(({ rule }) => given.broken.includes(`${id}/${rule}`)))
          assert.ok(!trials.some(({ name, outcome }) => name === 'search' && outcome === 'held'));
    });
    await fc.assert(law, runs);
  });

  it('skips no trial whose pass would have changed the points', async () => {
    const pointsIn = (grades: readonly ItemGrade[]): readonly number[] => grades.map(({ points }) => points);
    const law = fc.property(examination, (given) => {
      assert.deepEqual(pointsIn(gradesWithSkipping(given)), pointsIn(gradesOf(asFarAsRun(given))));
    });
    await fc.assert(law, runs);
  });

  it('marks each of two programs as if it were alone', async () => {
    const law = fc.property(examination, examination, (one, other) => {
      const first = ofProgram('first', one);
      const second = ofProgram('second', other);
      const both = {
        rubric: { title: 'Course', items: [...first.rubric.items, ...second.rubric.items] },
        results: { ...first.results, ...second.results },
      };
      for (const grade of [gradesOf, gradesWithSkipping])
        assert.deepEqual(grade(both), [...grade(first), ...grade(second)]);
    });
    await fc.assert(law, runs);
  });

  it('gives full marks despite a violation in an item that has to hold only if no item owns it, and reports it', async () => {
    const law = fc.property(examination, ({ rubric, results }) => {
      const strict = rubric.items.filter(({ points, policy }) => points > 0 && typeof policy !== 'object');
      fc.pre(strict.flatMap(slotsOf).some((slot) => results[slot]!.outcome === 'violated'));
      // A rubric may let an item without points pay for a lack of durability.
      const sparing = rubric.items.flatMap(({ random }) => random?.crashesRequire ?? []);
      fc.pre(rubric.items.every(({ id, points }) => points > 0 || !sparing.includes(id)));
      const grades = marked(rubric, resultIn(results), paceTest);
      if (sumOf(grades, 'points') < sumOf(grades, 'max')) return;
      const paper = paperOf(rubric, paceTest);
      for (const { source, record, trial, owners } of findingsOf(
        paper,
        neededRecords(paper, resultIn(results)),
      )) {
        if (!strict.includes(source) || record.isMeasurement || trial.outcome !== 'violated') continue;
        const test = directedTestNamed(trial.name);
        assert.ok(test !== undefined && source.random === undefined && trial.brokenInvariant === undefined);
        assert.ok(trial.meetsOwnChecks ?? trial.symptoms!.every((symptom) => !isShownBy(test, symptom)));
        assert.deepEqual(owners, []);
      }
      // An item without points may show the same mistake instead.
      const shown = grades.flatMap(({ trials, uncharged = [] }) => [...trials, ...uncharged]);
      assert.ok(shown.some(({ outcome }) => outcome === 'violated'));
    });
    await fc.assert(law, runs);
  });

  it('shows no hidden test under a visible item', async () => {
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
    await fc.assert(law, runs);
  });
});
