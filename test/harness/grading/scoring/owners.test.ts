import assert from 'node:assert/strict';
import type { GradedTrial, ItemGrade, RubricItem } from '../../../../harness/contract/grading.ts';
import type { Symptom } from '../../../../harness/contract/symptom.ts';
import { unchargedLines } from '../../../../reports/grade/itemEvidence.ts';
import { gradeWords } from '../../../../reports/grade/words.ts';
import { item } from '../items.ts';
import { gradeWith, recorded } from '../trials/givenResults.ts';
import type { Result } from './examinations.ts';
import { marked, neededRecords, paperOf, statusesOf } from './marked.ts';

/** By test. All others pass. */
type Violations = Readonly<Record<string, readonly Symptom[]>>;

function graded(
  items: readonly RubricItem[],
  violations: Violations,
  model = 'quorum',
): Promise<readonly ItemGrade[]> {
  return gradeWith({ model, runtime: 'sim', items }, (task) => {
    const symptoms = violations[task.options.test ?? ''];
    return symptoms === undefined ? recorded('correct')(task) : recorded('stale', { symptoms })(task);
  });
}

const reads = item('reads', { tests: ['stale-read'] });
const majority = item('majority', { tests: ['no-majority'] });
const versions = item('versions', { tests: ['late-writer'] });
const faults = item('faults', { random: { simulatedSeeds: 3, faults: ['pause'] } });
const stale: Violations = { 'no-majority': ['stale-read'] };
const localReads: Violations = { ...stale, 'stale-read': ['stale-read'], 'late-writer': ['unstable-read'] };

describe('a violation in a directed test', () => {
  const rows: readonly (readonly [string, readonly RubricItem[], Violations, string])[] = [
    ['goes to an owner that has already passed', [reads, majority], stale, 'failed, passed'],
    ['goes to a later owner', [majority, reads, faults], stale, 'passed, failed, passed'],
    ['goes to random runs if no test owns it', [majority, faults], stale, 'passed, failed'],
    ['costs nothing without an owner', [majority, versions], stale, 'passed, passed'],
    [
      'costs nothing if the owner is worth nothing',
      [{ ...reads, points: 0 }, majority],
      stale,
      'passed, passed',
    ],
    [
      'costs nothing if the owner might not lose by it',
      [{ ...reads, policy: { atLeast: 1 } }, majority],
      stale,
      'passed, passed',
    ],
    [
      'costs nothing if the owner has other options',
      [{ ...reads, options: { handoff: 'off' } }, majority],
      stale,
      'passed, passed',
    ],
    [
      'costs nothing if the owner has another guarantee',
      [{ ...reads, guarantee: 'regular' }, majority],
      stale,
      'passed, passed',
    ],
    [
      'passes over random runs that cannot pay',
      [majority, { ...faults, id: 'practice', points: 0 }, faults],
      stale,
      'passed, passed, failed',
    ],
    [
      'blocks what requires its owner',
      [reads, { ...majority, requires: ['reads'] }],
      stale,
      'failed, blocked by reads',
    ],
    ['stays hidden', [reads, { ...majority, visibility: 'hidden' }], stale, 'passed, passed'],
    ['stays with an item that names the guarantee', [{ ...majority, guarantee: 'regular' }], stale, 'failed'],
    [
      "stays in a unit's test",
      [item('unit', { tests: ['writes-need-quorum'] })],
      { 'writes-need-quorum': ['stale-read'] },
      'failed',
    ],
    [
      "stays beside the test's own symptom",
      [reads, majority],
      { ...localReads, 'no-majority': ['not-refused', 'stale-read'] },
      'failed, failed',
    ],
    [
      'earns nothing in an incomplete run',
      [reads, majority],
      { ...localReads, 'no-majority': ['incomplete', 'stale-read'] },
      'failed, blocked by reads',
    ],
    [
      'goes to its owner from an incomplete run too',
      [reads, majority],
      { 'no-majority': ['incomplete', 'stale-read'] },
      'failed, blocked by reads',
    ],
    [
      'goes to random runs, and earns nothing, if it is not recognized',
      [majority, faults],
      { 'no-majority': ['wrong-result'] },
      'blocked by faults, failed',
    ],
    [
      'is not about versions if a failed write took effect',
      [versions, faults],
      { 'late-writer': ['aborted-read'] },
      'passed, failed',
    ],
    [
      'blocks only an item whose answer it hides',
      [versions, reads, majority],
      localReads,
      'blocked by reads, failed, passed',
    ],
    [
      'does not hide a second mistake',
      [reads, versions],
      { ...localReads, 'late-writer': ['lost-write'] },
      'failed, failed',
    ],
    [
      'is not blocked by a hidden item',
      [{ ...reads, visibility: 'hidden' }, versions],
      localReads,
      'failed, failed',
    ],
  ];
  for (const [title, items, violations, expected] of rows)
    it(title, async () => assert.equal(statusesOf(await graded(items, violations)), expected));

  it('is listed once by its owner, whichever of them ran first', async () => {
    for (const items of [
      [reads, majority],
      [majority, reads],
    ]) {
      const { trials } = (await graded(items, stale)).find(({ id }) => id === 'reads')!;
      assert.deepEqual(
        trials.filter(({ isCharged }) => isCharged).map(({ name }) => name),
        ['no-majority'],
      );
    }
  });

  it('is put down to missing repair only if the tests of repair fail', async () => {
    const items = [
      item('causes', { tests: ['effect-before-cause'] }),
      item('repair', { tests: ['missed-while-away'] }),
    ];
    const diverged: Violations = { 'effect-before-cause': ['diverged'] };
    assert.equal(statusesOf(await graded(items, diverged, 'causal')), 'failed, passed');
    const unrepaired: Violations = { ...diverged, 'missed-while-away': ['diverged'] };
    assert.equal(statusesOf(await graded(items, unrepaired, 'causal')), 'passed, failed');
  });

  it('is not excused by a failed measurement of the pace, which costs nothing', async () => {
    const items = [item('newer', { tests: ['older-arrives'] })];
    const diverged: Violations = { 'older-arrives': ['diverged'] };
    assert.equal(statusesOf(await graded(items, diverged, 'eventual')), 'failed');
    assert.equal(
      statusesOf(await graded(items, { ...diverged, 'missed-twice': ['diverged'] }, 'eventual')),
      'failed',
    );
  });

  it('is put down to elections only if their tests lose a write too', async () => {
    const items = [
      majority,
      item('elections', { tests: ['late-node-leads'] }),
      item('refusals', { tests: ['failed-but-stored'] }),
      item('durable', { tests: ['forgets-after-kill'] }),
      faults,
    ];
    const lost: Violations = {
      'no-majority': ['lost-write'],
      'failed-but-stored': ['lost-write'],
      'forgets-after-kill': ['lost-write'],
    };
    assert.equal(
      statusesOf(await graded(items, lost, 'raft')),
      'failed, passed, blocked by faults, failed, failed',
    );
    assert.equal(
      statusesOf(await graded(items, { ...lost, 'late-node-leads': ['lost-write'] }, 'raft')),
      'blocked by elections, failed, blocked by elections, failed, passed',
    );
  });

  it('is put down to the elections even if another test has already lost their item', async () => {
    const items = [
      item('majority', { tests: ['confirmed-too-early'] }),
      item('elections', { tests: ['leader-lost', 'late-node-leads'] }),
    ];
    const lost: Violations = { 'confirmed-too-early': ['lost-write'], 'leader-lost': ['lost-write'] };
    const statusesWith = async (more: Violations): Promise<string> =>
      statusesOf(await graded(items, { ...lost, ...more }, 'raft'));
    assert.equal(await statusesWith({ 'late-node-leads': ['lost-write'] }), 'blocked by elections, failed');
    assert.equal(await statusesWith({}), 'failed, failed');
  });

  it('is shown at no cost if it was seen only while the pace was measured', async () => {
    const down: Violations = { 'one-node-down': ['incomplete'] };
    const grades = await graded([reads], down);
    assert.equal(statusesOf(grades), 'passed');
    assert.match(
      unchargedLines(grades, gradeWords('en'), 'en').join(),
      /costs no points \(one-node-down\): \w/,
    );
    const available = item('available', { tests: ['one-node-away', 'one-node-down'] });
    const owned = await graded([reads, available], { ...down, 'one-node-away': ['incomplete'] });
    assert.equal(statusesOf(owned), 'passed, failed');
    assert.deepEqual(unchargedLines(owned, gradeWords('en'), 'en'), []);
  });

  for (const [model, measured, paid, symptom] of [
    ['quorum', 'one-node-down', 'forgets-after-kill', 'lost-write'],
    ['eventual', 'missed-twice', 'missed-while-away', 'diverged'],
  ] as const)
    it(`is not called free if ${measured} repeats the mistake of ${paid}`, async () => {
      const notices = async (violations: Violations): Promise<number> => {
        const grades = await graded([item('own', { tests: [paid] })], violations, model);
        return unchargedLines(grades, gradeWords('en'), 'en').length;
      };
      assert.equal(await notices({ [measured]: [symptom] }), 1);
      assert.equal(await notices({ [measured]: [symptom], [paid]: [symptom] }), 0);
    });
});

describe('a violation while the pace is measured', () => {
  const available = item('available', {
    points: 6,
    tests: ['leader-away', 'leader-down'],
    policy: 'proportional',
  });
  const durable = item('durable', { points: 1, tests: ['forgets-after-kill'] });
  const random = { ...faults, points: 3 };
  const outage = { isUnavailable: true, symptoms: ['incomplete'] } as const;
  type Failures = Readonly<
    Record<string, Pick<GradedTrial, 'isUnavailable' | 'symptoms' | 'brokenInvariant'>>
  >;
  const stalls: Failures = { 'one-node-down': outage };
  const rows: readonly (readonly [string, readonly RubricItem[], Failures, readonly number[]])[] = [
    ['costs a share of availability', [available, { ...durable, points: 3 }, random], stalls, [4, 3, 3]],
    ['costs no more than durability', [available, durable, random], stalls, [5, 1, 3]],
    ['costs that share once', [available, durable], { ...stalls, 'leader-away': outage }, [3, 1]],
    ['is free if no item demands restarts', [available, random], stalls, [6, 3]],
    [
      'is free if no item demands a failover',
      [{ ...available, tests: ['follower-down'] }, durable],
      stalls,
      [6, 1],
    ],
    [
      'is free if the program pays for its restarts',
      [available, durable],
      { ...stalls, 'forgets-after-kill': { symptoms: ['lost-write'] } },
      [6, 0],
    ],
    [
      'goes to random runs if it breaks an invariant',
      [available, { ...durable, points: 3 }, random],
      { 'one-node-down': { brokenInvariant: 'election-safety' } },
      [6, 3, 0],
    ],
  ];
  for (const [name, items, failures, expected] of rows)
    it(name, async () => {
      const grades = await gradeWith({ runtime: 'sim', items }, (task) => {
        const failure = failures[task.options.test ?? ''];
        return recorded(failure === undefined ? 'correct' : 'stale', failure)(task);
      });
      assert.deepEqual(
        grades.map(({ points }) => points),
        expected,
      );
    });
});

describe('a violation in a test that kills nodes', () => {
  const durable = item('durable', { tests: ['forgets-after-kill'] });
  const restarts = item('restarts', { tests: ['followers-forget'] });
  const statusesWith = (items: readonly RubricItem[], violations: Violations): string =>
    statusesOf(
      marked(
        { title: 'Lab', items },
        ({ name }) => violations[name] && { outcome: 'violated', symptoms: violations[name] },
      ),
    );

  it('does not take the points for durability twice', () => {
    const items = [durable, restarts, item('faults', { random: { crashesRequire: ['durable'] } })];
    const stale: Violations = { 'followers-forget': ['stale-read'] };
    assert.equal(statusesWith(items, stale), 'passed, passed, failed');
    assert.equal(
      statusesWith(items, { ...stale, 'forgets-after-kill': ['lost-write'] }),
      'failed, passed, passed',
    );
  });

  it('is reported, and costs nothing more, once the item for durability is blocked', () => {
    const blocked = { ...durable, requires: ['majority'] };
    const crashing = item('faults', { random: { crashesRequire: ['durable'] } });
    const items = [majority, blocked, restarts, crashing];
    const stale: Violations = { 'no-majority': ['not-refused'], 'followers-forget': ['stale-read'] };
    const forgets: Violations = { ...stale, 'forgets-after-kill': ['lost-write'] };
    assert.equal(statusesWith(items, stale), 'failed, blocked by majority, passed, passed');
    const grades = marked(
      { title: 'Lab', items },
      ({ name }) => stale[name] && { outcome: 'violated', symptoms: stale[name] },
    );
    assert.deepEqual(
      grades.at(-1)!.uncharged?.map(({ name }) => name),
      ['followers-forget'],
    );
    assert.equal(statusesWith(items, forgets), 'failed, blocked by majority, passed, passed');

    const resultOf = ({ name }: { name: string }): Result | undefined =>
      forgets[name] && { outcome: 'violated', symptoms: forgets[name] };
    const reported = marked({ title: 'Lab', items }, resultOf).flatMap(({ uncharged = [] }) => uncharged);
    assert.deepEqual(
      reported.map(({ name }) => name),
      ['forgets-after-kill', 'followers-forget'],
    );

    const bothBlocked = [majority, blocked, { ...crashing, requires: ['majority'] }];
    const run = neededRecords(paperOf({ title: 'Lab', items: bothBlocked }), resultOf);
    assert.deepEqual(
      run.map(({ name }) => name),
      ['no-majority'],
    );
  });

  it('withholds what was lost if the machine may have caused it, even if its item is blocked', () => {
    const crashing = item('faults', { random: { crashesRequire: ['durable'] } });
    const items = [majority, { ...durable, requires: ['majority'] }, crashing];
    const doubts = [{ why: 'a file was not readable', cause: { kind: 'sandbox' } }] as const;
    const results: Record<string, Result> = {
      'no-majority': { outcome: 'violated', symptoms: ['not-refused'] },
      'forgets-after-kill': { outcome: 'violated', symptoms: ['lost-write'], doubts },
    };
    assert.deepEqual(
      marked({ title: 'Lab', items }, ({ name }) => results[name]).map(({ status }) => status),
      ['withheld', 'withheld', 'passed'],
    );
  });

  it('withholds what was lost if the machine may have caused it, even if its owner is blocked', () => {
    const items = [majority, restarts, item('faults', { random: {}, requires: ['majority'] })];
    const doubts = [{ why: 'a file was not readable', cause: { kind: 'sandbox' } }] as const;
    const results: Record<string, Result> = {
      'no-majority': { outcome: 'violated', symptoms: ['not-refused'] },
      'followers-forget': { outcome: 'violated', symptoms: ['stale-read'], doubts },
    };
    assert.deepEqual(
      marked({ title: 'Lab', items }, ({ name }) => results[name]).map(({ status }) => status),
      ['withheld', 'passed', 'withheld'],
    );
  });

  it('is put down to missing repair, even if that is tested by the random item and it is already lost', () => {
    const items = [
      majority,
      durable,
      item('faults', { tests: ['missed-while-away'], random: { crashesRequire: ['durable'] } }),
    ];
    const sendsOnce: Violations = { 'forgets-after-kill': ['diverged'], 'missed-while-away': ['diverged'] };
    assert.equal(statusesWith(items, sendsOnce), 'passed, passed, failed');
    assert.equal(statusesWith(items, { ...sendsOnce, ...stale }), 'passed, blocked by faults, failed');
    assert.equal(statusesWith(items, { 'forgets-after-kill': ['diverged'] }), 'passed, failed, passed');
  });

  it('goes to random runs if the write has survived, and no item tests repair', () => {
    const causes = item('causes', { tests: ['effect-before-cause'] });
    const items = [causes, durable, item('faults', { random: { crashesRequire: ['durable'] } })];
    assert.equal(statusesWith(items, { 'forgets-after-kill': ['diverged'] }), 'passed, passed, failed');
    assert.equal(statusesWith(items, { 'effect-before-cause': ['diverged'] }), 'failed, passed, passed');
  });
});
