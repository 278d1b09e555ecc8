/** What a broken promise costs, and the searches that the marker asks for. */
import assert from 'node:assert/strict';
import {
  textIn,
  type GradedTrial,
  type Rubric,
  type RubricItem,
} from '../../../../harness/contract/grading.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { realCrashIn, searchCrashOf } from '../../../../harness/grading/simulation/searchCrash.ts';
import { searchEnd, type SearchFinding } from '../../../../harness/grading/simulation/searchEnd.ts';
import { estimatedSeconds } from '../../../../harness/grading/trials/estimate.ts';
import { searchTrialOf } from '../../../../harness/grading/trials/searchTrial.ts';
import { evidenceLine } from '../../../../reports/grade/itemEvidence.ts';
import { gradeWords } from '../../../../reports/grade/words.ts';
import { gradesFrom, neededRecords, paperOf, searchResult, statusesOf } from './marked.ts';

function item(id: string, fields: Partial<RubricItem> = {}): RubricItem {
  return { id, title: id, points: 1, tests: ['write-and-read'], promises: [{ rule: 'fresh' }], ...fields };
}

const small = item('small', { points: 8, promises: [{ rule: 'answered' }] });
const medium = item('medium', { points: 20, policy: { atLeast: 1 } });
const large = item('large', { points: 28 });
const items = [small, medium, large];
const rubric: Rubric = { version: 1, title: 'A', model: 'quorum', conditions: {}, items };
const breaking = (id: string) =>
  ({ outcome: 'violated', brokenPromise: { rule: 'fresh', item: id } }) as const;

interface Given {
  readonly items?: readonly RubricItem[];
  /** The results of the items' own tests, by item. All others hold. */
  readonly tests?: Readonly<Record<string, Partial<GradedTrial>>>;
  readonly broken?: readonly string[];
  /** What every search finds besides. */
  readonly facts?: Partial<GradedTrial>;
}

function graded(given: Given) {
  const { tests = {}, broken = [], facts } = given;
  const paper = { ...paperOf({ ...rubric, items: given.items ?? items }), searchable: [undefined] };
  const records = neededRecords(paper, ({ item: id, search }) =>
    search ? { runtime: 'sim', ...facts, ...searchResult(search, broken) } : tests[id],
  );
  return { grades: gradesFrom(paper, records), searches: records.flatMap(({ search }) => search ?? []) };
}

describe('marking with a search', () => {
  const fails = { outcome: 'violated' } as const;
  const doubts = [{ why: 'a file was not readable', cause: { kind: 'sandbox' } }] as const;
  const cutShort = { outcome: 'undecided', whyNotSimulated: 'too costly' } as const;
  const crash = { ...cutShort, crashOutput: 'AssertionError' };
  const rareStorm = { ...cutShort, cause: { kind: 'storm', isRare: true } } as const;
  const broken = ['large/fresh'];
  const smallLost = { tests: { small: fails }, broken };
  const rows: readonly (readonly [string, Given, points: string])[] = [
    [
      'takes only the item of the broken promise, whatever requires it and whatever its policy',
      { items: [medium, { ...large, requires: ['medium'] }], broken: ['medium/fresh'] },
      '0 28',
    ],
    [
      'charges only the most costly promise',
      { broken: ['small/answered', 'medium/fresh', ...broken] },
      '8 20 0',
    ],
    ['charges what an item is worth beyond a lost one', smallLost, '0 20 8'],
    ['charges nothing below a greater loss', { tests: { large: fails }, broken: ['medium/fresh'] }, '8 20 0'],
    [
      'charges all if the lost item does not excuse the rule',
      { ...smallLost, items: [{ ...small, excuses: ['agreed'] }, large] },
      '0 0',
    ],
    [
      'counts a blocked item as lost',
      { ...smallLost, items: [small, { ...medium, requires: ['small'] }, large] },
      '0 0 28',
    ],
    [
      'lets no other program excuse anything',
      { ...smallLost, items: [{ ...small, program: 'second' }, large] },
      '0 0',
    ],
    [
      'lets no withheld item excuse anything',
      { tests: { small: { outcome: 'undecided' } }, broken },
      '? 20 0',
    ],
    [
      'withholds the item if the machine may have broken the promise',
      { broken, facts: { doubts } },
      '8 20 ?',
    ],
    [
      'withholds it for a doubt in another test too',
      { tests: { small: { ...fails, doubts } }, broken },
      '? 20 ?',
    ],
    ['withholds the items of a search that was cut short', { facts: cutShort }, '? ? ?'],
    [
      'keeps an item whose promise could not have cost anything in such a search',
      { tests: { medium: fails }, facts: cutShort },
      '8 0 ?',
    ],
    [
      'charges a crash to the item that promises responses, and withholds those that it left unchecked',
      { broken: ['small/answered'], facts: crash },
      '0 ? ?',
    ],
    [
      "withholds the item of a node that only reached the simulator's limit",
      { broken: ['small/answered'], facts: { ...crash, isAtLimit: true } },
      '? ? ?',
    ],
    [
      'withholds every item if a compiled program reached that limit, which ends the search',
      { facts: { ...cutShort, crashOutput: '', isAtLimit: true, cause: { kind: 'search' } } },
      '? ? ?',
    ],
    ['withholds them too if that item is lost', { tests: { small: fails }, facts: crash }, '0 ? ?'],
    [
      'withholds nothing for a crash that costs more than any other promise could',
      { items: [{ ...small, points: 40 }, medium, large], broken: ['small/answered'], facts: crash },
      '0 20 28',
    ],
    [
      'withholds every item after a crash that breaks no promise',
      { items: [medium, large], facts: crash },
      '? ?',
    ],
    ['withholds every item after a rare storm', { facts: rareStorm }, '? ? ?'],
    ['withholds none for it after a loss', { tests: { small: fails }, facts: rareStorm }, '0 20 28'],
    [
      'does for frequent storms',
      { tests: { small: fails }, facts: { ...cutShort, cause: { kind: 'storm' } } },
      '0 ? ?',
    ],
    [
      'charges a crash on real processes, whatever the simulator could run',
      {
        items: [small],
        tests: { small: { whyNotSimulated: 'n1 crashed' } },
        broken: ['small/answered'],
        facts: { crashOutput: 'fatal error', runtime: 'process' },
      },
      '0',
    ],
    [
      'withholds a crash if a test passed only on real processes',
      { tests: { large: { whyNotSimulated: 'n1 crashed' } }, broken: ['small/answered'], facts: crash },
      '? ? ?',
    ],
  ];
  for (const [title, given, expected] of rows)
    it(title, () => {
      const shown = graded(given).grades.map(({ status, points }) => (status === 'withheld' ? '?' : points));
      assert.equal(shown.join(' '), expected);
    });

  it('goes on only with promises that cost more, and shrinks only the run that is charged', () => {
    const { searches } = graded({ broken: ['small/answered', 'medium/fresh'] });
    assert.deepEqual(
      searches.map(
        ({ promises, seedToShrink = 'all' }) => `${promises.map((each) => each.item).join()} ${seedToShrink}`,
      ),
      ['small,medium,large all', 'medium,large all', 'large all', 'medium 7'],
    );
  });

  it('lets a crash that is withheld spare no cheaper promise', () => {
    const paper = {
      ...paperOf({ ...rubric, items: [{ ...small, points: 40 }, large] }),
      searchable: [undefined],
    };
    const records = neededRecords(paper, ({ search }) => {
      if (search === undefined) return { whyNotSimulated: 'n1 crashed' };
      const crashed = searchResult(search, ['small/answered']);
      return crashed === undefined ? searchResult(search, broken) : { ...crash, ...crashed };
    });
    assert.equal(statusesOf(gradesFrom(paper, records)), 'withheld, failed');
  });

  it('withholds the item if its search was cut short after a cheaper promise of the same item broke', () => {
    const promising: RubricItem = { ...large, promises: [{ rule: 'fresh' }, { rule: 'written' }] };
    for (const points of [8, 28]) {
      const lost: RubricItem = { ...small, points, excuses: ['fresh'] };
      const grade = graded({ ...smallLost, items: [lost, promising], facts: cutShort }).grades[1]!;
      assert.equal(grade.status, 'withheld');
    }
  });

  it('generates the same runs whatever was lost', () => {
    assert.deepEqual(graded(smallLost).searches[0]!.items, items);
  });

  it('keeps hidden items out of the search of visible ones', () => {
    const hidden: RubricItem = { ...large, visibility: 'hidden' };
    assert.deepEqual(graded({ items: [hidden, medium] }).searches, [
      { items: [hidden, medium], promises: [{ item: 'large', rule: 'fresh' }] },
      { items: [medium], promises: [{ item: 'medium', rule: 'fresh' }] },
    ]);
  });

  it('says why an item keeps a part of its points', () => {
    const { why = '' } = graded(smallLost).grades[2]!;
    assert.match(textIn(why, 'en'), /^A promise broke\. The item keeps part of its points/);
    assert.match(textIn(why, 'es'), /conserva parte de sus puntos/);
  });

  it('reports a broken promise that costs nothing', () => {
    const { uncharged = [] } = graded({ broken: ['small/answered', ...broken] }).grades[0]!;
    assert.deepEqual(
      uncharged.map(({ brokenPromise }) => brokenPromise?.rule),
      ['answered'],
    );
  });

  it('lists the search only under items for which it was completed', () => {
    const lines = graded({ broken: ['medium/fresh'] }).grades.map((grade) =>
      evidenceLine(grade, gradeWords('en')),
    );
    assert.match(lines[0]!, /^Real processes: write-and-read\. Evidence: /);
    assert.match(lines[2]!, /^Simulated: search\./);
  });
});

describe('a crash in a generated run', () => {
  it('breaks the first promise of a response that applies', () => {
    const crash = { kind: 'crash', node: 'n1', timeNs: 0, explanation: 'n1 threw' };
    const others = [
      { item: 'a', rule: 'fresh' },
      { item: 'b', rule: 'answered', after: ['kill'] },
    ] as const;
    assert.equal(searchCrashOf(crash, others, []).outcome, 'undecided');
    assert.equal(
      searchCrashOf(crash, [...others, { item: 'c', rule: 'answered' }], []).brokenPromise?.item,
      'c',
    );
  });

  it("is in doubt at the simulator's limits", () => {
    const atLimit = ['crash', 'endless-loop', 'out-of-memory'].map(
      (kind) => searchCrashOf({ kind, node: 'n1', timeNs: 0, explanation: '' }, [], []).isAtLimit,
    );
    assert.deepEqual(atLimit, [undefined, true, true]);
  });
});

describe('a node that dies on real processes', () => {
  const promises = [{ item: 'c', rule: 'answered' }] as const;
  const crashAfter = (ending: Json, isOwnFault = true, output = '') => {
    const value = { node: 'n1', why: 'exited', failures: { n1: { ending, output } } };
    const exit = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: 'node-exited', value } as const;
    return realCrashIn([exit], promises, () => isOwnFault)?.brokenPromise;
  };

  it('breaks the promise of responses, unless a limit or the machine ended it', () => {
    assert.deepEqual(crashAfter({ kind: 'exit', code: 2 }), promises[0]);
    assert.equal(crashAfter({ kind: 'exit', code: 2 }, false), undefined);
    assert.equal(crashAfter({ kind: 'limit' }), undefined);
    for (const output of ['fatal error: runtime: out of memory', 'runtime: failed to create new OS thread'])
      assert.equal(crashAfter({ kind: 'exit', code: 2 }, true, output), undefined);
  });
});

describe('a search', () => {
  it('depends on hidden seeds', () => {
    const seedsOf = (hidden: number[]) =>
      searchTrialOf({ ...rubric, seeds: { public: [1], hidden } }, items).seeds;
    assert.notDeepEqual(seedsOf([]), seedsOf([2]));
  });

  it('counts in the estimate, and takes longer on real processes', () => {
    const secondsOf = (runtime: 'auto' | 'process', runs: number) =>
      estimatedSeconds({ ...rubric, runtime, conditions: { runs } }, { language: 'Python' });
    assert(secondsOf('auto', 21) > secondsOf('auto', 1) + 10);
    assert(secondsOf('process', 21) > secondsOf('process', 1) + 100);
  });

  const vacuous = { outcome: 'vacuous' } as const;
  const crashed = { outcome: 'undecided', crashOutput: 'crash' } as const;
  const ends: readonly [string, Partial<SearchFinding>[], string | undefined][] = [
    ['goes on after a crash', [crashed], undefined],
    ['ends at a broken promise', [crashed, breaking('a')], 'broken'],
    ['holds despite a run without evidence', [vacuous, {}], 'held'],
    ['does not hold without any evidence', [vacuous, vacuous], 'cut-short'],
    ['does not hold with evidence from less than half', [vacuous, vacuous, {}], 'cut-short'],
    ['does not hold after a crash', [crashed, {}], 'crashed'],
    ['does not hold after endless messages', [{ outcome: 'undecided', cutShort: 'loop' }, {}], 'cut-short'],
    ['does not hold after another violation', [{ outcome: 'violated' }, {}], 'cut-short'],
    ['goes on after a storm', [{ storm: 'storm' }], undefined],
    ['does not hold after a storm', [{ storm: 'storm' }, {}], 'cut-short'],
    ['stops once its budget is spent', [{ calls: 1e7 }], 'cut-short'],
  ];
  const findingOf = (run: Partial<SearchFinding>): SearchFinding => {
    const counted: Record<string, string> = { held: 'passed', vacuous: 'vacuous' };
    const trial = { outcome: counted[run.outcome ?? 'held'] ?? 'failed' } as SearchFinding['trial'];
    return { outcome: 'held', calls: 0, trial, ...run };
  };
  for (const [name, runs, kind] of ends)
    it(name, () => assert.equal(searchEnd(runs.map(findingOf), 2)?.kind, kind));

  it('calls a storm rare only if all other runs were played, and hold', () => {
    const storm = { storm: 'storm', outcome: 'undecided' } as const;
    const isRare = (runs: Partial<SearchFinding>[], planned = runs.length) => {
      const end = searchEnd(runs.map(findingOf), planned);
      return end?.kind === 'cut-short' && end.cause?.isRare === true;
    };
    assert(isRare([storm, {}, {}]));
    assert(!isRare([storm, vacuous, {}]));
    assert(!isRare([storm, { outcome: 'violated' }, {}, {}]));
    assert(!isRare([{}, {}, {}, {}, storm, storm, storm], 8));
    assert(!isRare([{}, {}, {}, {}, storm, storm, storm]));
  });
});
