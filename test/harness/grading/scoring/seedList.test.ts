import assert from 'node:assert/strict';
import {
  isListDecided,
  verdictOfList,
  verdictOfTest,
  type ListVerdict,
} from '../../../../harness/grading/scoring/seedList.ts';
import { findingOf } from '../../../../harness/grading/simulation/tasks.ts';
import { english } from '../../../english.ts';
import { outage, runs, seedPlan, type RunName } from '../../results/recordedRuns.ts';

const findingsOf = (names: readonly RunName[]) =>
  names.map((name, at) => findingOf(seedPlan({}, at + 1), runs[name]));
const correct = (count: number): RunName[] => Array<RunName>(count).fill('correct');

describe('a list of graded seeds', () => {
  const held = { kind: 'held' } as const;
  const loop = { kind: 'undecided', why: 'a message loop', at: 1 } as const;
  const silent = 'a simulated run had no verdict: n2 never responded: timeout';
  const rows: readonly (readonly [string, readonly RunName[], ListVerdict])[] = [
    ['holds if every seed does', correct(2), held],
    ['fails by one violation', [...correct(5), 'stale'], { kind: 'failed', at: 5 }],
    ['fails by a violation before a run was given up', ['staleAndAbandoned'], { kind: 'failed', at: 0 }],
    ['fails if a third did not recover', [...correct(2), 'stuck'], { kind: 'failed', at: 2 }],
    ['holds if fewer did not recover', [...correct(3), 'stuck'], held],
    ['fails if a node was silent in a third', [...correct(2), 'silentNode'], { kind: 'failed', at: 2 }],
    ['holds if it was in fewer', [...correct(3), 'silentNode'], held],
    [
      'suspects the simulator too if it was in all',
      ['silentNode', 'silentNode'],
      { kind: 'undecided', why: silent, at: 0, isSuspect: true },
    ],
    ['is undecided if a third has no verdict', ['correct', 'abandoned', 'correct'], loop],
    ['holds if half are vacuous', ['noWrite', 'correct'], held],
    [
      'is undecided if more are',
      ['noWrite', 'noWrite', 'correct'],
      {
        kind: 'undecided',
        why: 'a pass needs half of the runs checked, and 1 of 3 could be',
        isSuspect: true,
      },
    ],
    ['holds if two of many were cut short', ['abandoned', 'abandoned', ...correct(5)], held],
    ['is undecided if three were', ['correct', 'abandoned', 'abandoned', 'abandoned', ...correct(7)], loop],
    [
      'sets no crash aside',
      ['crashed', ...correct(9)],
      { kind: 'undecided', why: 'n2 threw\n  at node.js:1', at: 0, isSuspect: true },
    ],
    ['holds if one seed had a fault', ['noFault', 'correct'], held],
    [
      'is undecided if that seed was set aside',
      ['noFault', 'noFault', 'noFault', 'stuck'],
      { kind: 'undecided', why: 'only seeds without a fault had enough to check', isSuspect: true },
    ],
  ];
  for (const [name, names, expected] of rows)
    it(name, () => assert.deepEqual(english(verdictOfList(findingsOf(names))), expected));

  it('fails by the first seed that served only after its faults, if a third did', () => {
    const [first, second, third] = findingsOf(correct(3));
    const unserved = { ...second!, trial: { ...second!.trial, outcome: 'unserved' } } as const;
    const verdict = verdictOfList([first!, unserved, unserved, unserved, third!]);
    assert.deepEqual(verdict, { kind: 'failed', at: 1 });
  });

  it('sets no seed aside whose violation rests on an assumption, and lets no real run clear it', () => {
    const [first, ...others] = findingsOf(correct(10));
    const trial = { ...first!.trial, outcome: 'undecided', isAssumed: true } as const;
    const verdict = verdictOfList([{ ...first!, outcome: 'undecided', trial }, ...others]);
    assert(verdict.kind === 'undecided' && verdict.isSuspect === true);
  });

  it('sets no seed aside in which a value crossed a cut', () => {
    const [first, ...others] = findingsOf(correct(10));
    const trial = { ...first!.trial, outcome: 'undecided', hasCrossing: true } as const;
    const verdict = verdictOfList([...others, { ...first!, outcome: 'undecided', trial }]);
    assert(verdict.kind === 'undecided' && verdict.at === 9);
  });

  it('fails by one stall, which is unavailability unless the history is wrong too', () => {
    const failure = { kind: 'stall', node: 'n1', timeNs: 9e9, explanation: 'n1 and n2 accepted no write' };
    const stalled = findingOf(seedPlan({}, 9), { ...runs.correct, failure });
    assert.deepEqual([stalled.outcome, stalled.isUnavailable], ['vacuous', true]);
    assert.deepEqual(english(verdictOfList([...findingsOf(correct(8)), stalled])), {
      kind: 'failed',
      at: 8,
    });
    const stale = findingOf(seedPlan({}, 9), { ...runs.stale, failure });
    assert.deepEqual([stale.outcome, stale.trial.kind], ['violated', 'linearizable']);
  });

  it('sets no endless loop aside', () => {
    const failure = { kind: 'endless-loop', node: 'n1', timeNs: 9e9, explanation: 'n1 never yields' };
    const looping = findingOf(seedPlan({}, 9), { ...runs.crashed, failure });
    assert.deepEqual(english(verdictOfList([looping, ...findingsOf(correct(8))])), {
      kind: 'undecided',
      why: 'n1 never yields',
      at: 0,
      isSuspect: true,
    });
  });

  it('fails if most seeds were outages', () => {
    const finding = findingOf(seedPlan({}, 9), outage());
    assert.equal(verdictOfList([...findingsOf(correct(1)), finding, finding]).kind, 'failed');
    assert.equal(verdictOfList([...findingsOf(correct(1)), finding]).kind, 'held');
  });

  it('earns nothing without a fault, or without a seed that held', () => {
    const verdict = (...names: RunName[]): string =>
      JSON.stringify(english(verdictOfList(findingsOf(names))));
    assert.match(verdict('noFault', 'noFault'), /"undecided".*no seed injected partition/);
    assert.match(verdict('noWrite', 'noWrite'), /"undecided".*no verdict: too little to check/);
  });

  it('goes on while later seeds can change its outcome', () => {
    assert.equal(isListDecided(findingsOf(['stuck', 'crashed', 'abandoned', 'silentNode'])), false);
  });

  it('does not lend its rule for faults to a directed test, whose own outcome decides', () => {
    assert.deepEqual(english(verdictOfTest(findingsOf(['noFault'])[0]!)), held);
  });
});

describe('a simulated directed test', () => {
  const verdictOf = (name: RunName) => english(verdictOfTest(findingsOf([name])[0]!));

  it('fails by a violation, or if the system did not recover', () => {
    for (const name of ['stale', 'stuck'] as const)
      assert.deepEqual(verdictOf(name), { kind: 'failed', at: 0 }, name);
  });

  it('is left to real processes if it was cut short, or had too little to check', () => {
    assert.equal(verdictOfTest(findingsOf(['noWrite'])[0]!).kind, 'undecided');
    assert.deepEqual(verdictOf('abandoned'), { kind: 'undecided', why: 'a message loop', at: 0 });
  });
});
