import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { summary } from '../../../harness/cli/summary.ts';
import type { Results } from '../../../harness/contract/results.ts';

const held: Results = {
  valid: true,
  reasons: [],
  model: 'raft',
  workload: 'inventory',
  seed: 1,
  guarantee: {
    claimed: ['linearizable'],
    claimHeld: true,
    judged: ['never-oversold'],
    instead: { linearizable: ['never-oversold'] },
    held: ['never-oversold'],
    violated: [],
    undecided: [],
    strongestHeld: ['never-oversold'],
  },
  checkers: { 'never-oversold': { valid: true, anomalies: [], stats: {} } },
  operations: { ok: 5, fail: 0, info: 0 },
  figures: {
    convergedMs: 120,
    lost: 0,
    staleReads: null,
    whyNot: { staleReads: 'only reads of single values have an age' },
  },
  faults: {},
  probes: {},
  warnings: [],
  repro: 'npm run jepsen -- --model raft',
};

const linesOf = (results: Results): string[] => stripVTControlCharacters(summary(results)).split('\n');

describe('the summary of a run', () => {
  it('begins with the verdict, and tells what was judged, when nodes agreed, and what was lost', () => {
    assert.deepEqual(linesOf(held), [
      '✓ no violation found in 5 operations',
      '  raft, inventory: 5 ok, 0 fail, 0 info',
      '  held: never-oversold, which is what this workload shows of linearizable',
      '  all nodes agreed 120 ms after the last fault was healed',
      '  acknowledged writes lost: none',
      'repeat  npm run jepsen -- --model raft',
    ]);
  });

  it('begins with a violation and its proof, then what stayed open', () => {
    const anomaly = { kind: 'k', ops: [1], explanation: 'e' };
    const told = linesOf({
      ...held,
      valid: false,
      checkers: {
        stats: { valid: 'unknown', anomalies: [], stats: {}, reason: 'too little' },
        'never-oversold': { valid: false, anomalies: [anomaly], stats: {} },
      },
    });
    assert.deepEqual(told.slice(0, 4), [
      '✗ violation found',
      '  never-oversold is violated',
      '      k: e',
      '  stats is undecided: too little',
    ]);
  });

  it('begins with what happened, the likely cause and what to try, if that is known', () => {
    const rows = [
      { label: 'broken', text: 'a promise' },
      { label: 'try', text: 'something' },
    ];
    const explanation = { what: 'n3 answered \u001b null.', rows };
    const told = stripVTControlCharacters(summary({ ...held, valid: false }, explanation)).split('\n');
    assert.deepEqual(told.slice(0, 4), [
      '✗ violation found',
      '  n3 answered \\u{1b} null.',
      '  broken  a promise',
      '  try     something',
    ]);
  });

  it('gives the reason of an undecided run first', () => {
    const reasons = ['no guarantee is claimed, so none was checked'];
    const told = linesOf({ ...held, valid: 'unknown', reasons });
    assert.deepEqual(told.slice(0, 2), ['? undecided', `  ${reasons[0]}`]);
  });

  it('says last what this workload does not show of the claim', () => {
    const instead = { linearizable: ['leader-terms'], 'no-lost-writes': [] };
    const guarantee = { ...held.guarantee, judged: ['convergence'] as const, instead };
    const told = linesOf({ ...held, guarantee });
    assert.equal(
      told[2],
      '  held: convergence, leader-terms, which is what this workload shows of linearizable',
    );
    assert.equal(told.at(-2), '  not judged: no-lost-writes, of which this workload shows nothing');
  });

  it('says that the claim fell where only another level was judged, and held', () => {
    const guarantee = { ...held.guarantee, claimHeld: false };
    assert.equal(linesOf({ ...held, guarantee }).at(-2), '  the claim is violated: linearizable');
  });

  it('spells out what programs under test have said and a terminal would obey', () => {
    const anomaly = { kind: 'lost', ops: [1], explanation: 'answered \u001b[2J\nand \u009b31m' };
    const told = linesOf({
      ...held,
      valid: false,
      checkers: { 'never-oversold': { valid: false, anomalies: [anomaly], stats: {} } },
      warnings: ['node n1 exited on its own: \u001b]0;title\u0007'],
    });
    assert(told.includes('      lost: answered \\u{1b}[2J'), told.join('\n'));
    assert(told.includes('      and \\u{9b}31m'));
    assert(told.includes('  ! node n1 exited on its own: \\u{1b}]0;title\\u{7}'));
  });

  it('tells the same operations once, and says so', () => {
    const verdict = {
      valid: false,
      anomalies: [{ kind: 'k', ops: [1], explanation: 'e' }],
      stats: {},
    } as const;
    const told = linesOf({ ...held, valid: false, checkers: { bank: verdict, 'leader-terms': verdict } });
    const lines = ['  bank is violated', '      k: e', '  leader-terms is violated by the same operations'];
    assert.deepEqual(told.slice(1, 4), lines);
  });

  it('tells once what leaves several levels open', () => {
    const open = { valid: 'unknown', anomalies: [], reason: 'n1 is gone', stats: {} } as const;
    const judged = ['convergence', 'no-lost-writes'] as const;
    const checkers = { convergence: open, 'no-lost-writes': open };
    const told = linesOf({ ...held, valid: 'unknown', guarantee: { ...held.guarantee, judged }, checkers });
    assert.equal(told[1], '  convergence is undecided: n1 is gone');
    assert.equal(told.filter((line) => line.includes('n1 is gone')).length, 1);
  });

  it('counts what was lost and how stale reads were, if the run shows it', () => {
    const figures = { convergedMs: null, lost: 3, staleReads: { stale: 1, reads: 4 } };
    const staleness = { valid: true, anomalies: [], stats: { reads: 4, staleReads: 1 } } as const;
    const counted = linesOf({ ...held, figures, checkers: { staleness } });
    assert(counted.includes('  acknowledged writes lost: 3'));
    assert(counted.some((line) => /^ {2}1 of 4 reads were stale/.test(line)));
    const unknown = linesOf({ ...held, figures: { convergedMs: null, lost: null, staleReads: null } });
    assert(!unknown.some((line) => /agreed|lost|stale/.test(line)));
  });
});
