import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { summary } from '../../../harness/cli/summary.ts';
import { verdictText } from '../../../harness/cli/jepsen/output.ts';
import { message, withCoded } from '../../../harness/contract/messages/index.ts';
import type { Results } from '../../../harness/contract/results.ts';
import type { Explanation } from '../../../harness/contract/explanation.ts';

const held: Results = {
  valid: true,
  reasons: [],
  gaps: [],
  deciding: ['never-oversold'],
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
    convergedSince: 'last-fault',
    lost: 0,
    staleReads: null,
    whyNot: { staleReads: 'only reads of single values have an age' },
  },
  faults: {},
  probes: {},
  warnings: [],
  repro: 'npm run jepsen -- --model raft',
};

const explanation: Explanation = {
  headline: 'Violates never-oversold: oversold on p0',
  checkers: ['never-oversold', 'bank'],
  others: 2,
  what: 'n3 sold 3.',
  rows: [
    { label: 'Likely cause', text: 'a race' },
    { label: 'Fix', text: 'take a lock' },
  ],
};

const linesOf = (results: Results, explained?: Explanation): string[] =>
  stripVTControlCharacters(summary(results, explained)).split('\n');

describe('the summary of a run', () => {
  it('starts with the verdict, then lists what was checked and measured', () => {
    assert.deepEqual(linesOf(held), [
      '✓ The stock limit: no violation found in 5 operations',
      '  tested: raft with the workload inventory',
      '  held: never-oversold (this workload can check linearizable only in part)',
      '  5 ok, 0 failed, 0 unknown',
      '  replicas converged 120 ms after the last fault was healed',
      '  acknowledged writes lost: none',
      'repeat  npm run jepsen -- --model raft',
    ]);
  });

  it('names the guarantee that was required, and none that the workload could not break', () => {
    const levels = {
      judged: ['linearizable', 'strict-serializable'],
      instead: {},
      strongestHeld: ['strict-serializable'],
    } as const;
    const results = { ...held, guarantee: { ...held.guarantee, ...levels } };
    assert.equal(linesOf(results)[0], '✓ Linearizable: no violation found in 5 operations');
    assert.doesNotMatch(summary(results), /serializable/);
    assert.match(summary(results, undefined, 'es'), /Cumple la linealizabilidad: ninguna violación/);
  });

  it('names strict serializability if the workload had transactions', () => {
    const levels = { judged: ['strict-serializable'], instead: { linearizable: [] } } as const;
    assert.match(
      summary({ ...held, guarantee: { ...held.guarantee, ...levels } }),
      /✓ Strictly serializable: /,
    );
  });

  it('shortens a long list of guarantees in the headline only', () => {
    const judged = ['monotonic-reads', 'monotonic-writes', 'convergence', 'no-lost-writes'] as const;
    const lines = linesOf({ ...held, guarantee: { ...held.guarantee, judged, instead: {} } });
    assert.match(lines[0]!, /^✓ Monotonic reads, monotonic writes and 2 more: /);
    assert.equal(lines[2], `  held: ${judged.join(', ')}`);
  });

  it('counts a cas that found another value apart from failures', () => {
    const lines = linesOf({ ...held, operations: { ok: 5, fail: 9, info: 1 }, mismatches: 7 });
    assert.equal(lines[3], '  5 ok, 7 refused, 2 failed, 1 unknown');
  });

  it('has a row for each kind of operation, and says what its errors mean', () => {
    const read = { kind: 'read', ok: 1200, refused: 0, fail: 3, info: 0, medianMs: 2, p99Ms: 40 };
    const byKind = [
      { ...read, errors: [{ error: '503 no leader', count: 3 }], longestOutage: null },
      {
        ...{ ...read, kind: 'cas\u001b', ok: 7, refused: 20, fail: 0, info: 5 },
        errors: [{ error: 'timeout', count: 5 }],
        longestOutage: { atMs: 900, ms: 3700 },
      },
    ];
    const faults = { kill: { injected: 1, activeMs: 3700 } };
    assert.deepEqual(linesOf({ ...held, byKind, faults }).slice(3, 9), [
      '  faults: kill 1×',
      '  operation     ok  refused  failed  unknown  median    p99  longest outage',
      '  read       1,200        0       3        0    2 ms  40 ms            none',
      '  cas\\u{1b}      7       20       0        5    2 ms  40 ms           3.7 s',
      '  (refused: the answer was no, as when a cas finds another value; failed: an error, without effect; unknown: an error, and it may have taken effect)',
      '  errors and outages are allowed, above all during faults. Commonest: "timeout", "no leader"',
    ]);
    const stalled = byKind.map((row) => ({ ...row, errors: [] }));
    assert.match(summary({ ...held, byKind: stalled, faults }), /outages are allowed/);
    const directed = { ...held, operations: { ok: 1207, fail: 23, info: 5 }, byKind };
    const expectations = { valid: true, anomalies: [], stats: {} } as const;
    assert.match(summary({ ...directed, checkers: { expectations } }), /20 refused, 3 failed/);
    assert.match(summary({ ...held, byKind }), /errors are no violation, but no fault explains them/);
    assert.doesNotMatch(summary({ ...held, byKind, faults, valid: 'unknown' }), /allowed|no violation/);
    const traffic = {
      messagesPerOperation: null,
      spreadMs: null,
      availability: 0.9,
      missed: ['availability'],
    };
    assert.match(summary({ ...held, byKind, faults, traffic }), /\n {2}commonest errors: "timeout"/);
  });

  it('says only that a run was stopped, or that its test passed', () => {
    const result = { ...held, folder: 'absent', warnings: ['no fault ever hit the leader'] };
    const textOf = (interrupted: boolean): string =>
      stripVTControlCharacters(
        verdictText({ kind: 'checked', result, explanation: undefined, interrupted }, 'en', 'stale-read'),
      );
    assert.equal(textOf(true), '? Stopped after 5 operations. No violation had been found');
    assert.match(textOf(false), /^✓ stale-read passed\n/);
  });

  it('leaves out a guarantee that nobody asked about', () => {
    const excused = withCoded({ ...held, warnings: [message('claim-excused', { excused: 'sequential' })] });
    assert.doesNotMatch(summary(excused), /sequential/);
  });

  it('speaks of a leader only if there are several nodes', () => {
    const faults = { kill: { injected: 2, activeMs: 1, leaderHit: 2 } };
    const failover = { leaderChanges: 0, untested: 'fixed-leader' } as const;
    assert.match(summary({ ...held, faults, failover }), /kill 2×; 2 hit the leader[^]*leader changes: 0/);
    assert.doesNotMatch(
      summary({ ...held, faults, failover: { ...failover, isSingleNode: true } }),
      /leader/,
    );
  });

  it('says what a pass did not test and how to, but not after a violation', () => {
    const untested = [{ code: 'faults', what: 'clock skew', how: '--faults clock' }] as const;
    assert.equal(
      linesOf({ ...held, untested }).at(-2),
      '  not tested: clock skew. To test that: --faults clock',
    );
    assert.doesNotMatch(summary({ ...held, untested, valid: false }, explanation), /not tested/);
  });

  it('explains one violation, once, and counts the others', () => {
    const violated = {
      valid: false,
      anomalies: [{ kind: 'k', ops: [1], explanation: 'e' }],
      stats: {},
    } as const;
    const checkers = {
      stats: { valid: 'unknown', anomalies: [], stats: {}, reason: 'too little' },
      ...{ 'never-oversold': violated, bank: violated, 'leader-terms': violated, pram: violated },
    } as const;
    const results = {
      ...held,
      valid: false,
      checkers,
      guarantee: { ...held.guarantee, strongestHeld: ['cc'] },
    } as const;
    assert.deepEqual(linesOf(results, explanation), [
      '✗ Violates never-oversold: oversold on p0',
      '  n3 sold 3.',
      '  Likely cause: a race.',
      '  Fix: take a lock.',
      '',
      '  2 more violations in the report',
      '  also violated: leader-terms (the rules of leadership)',
      '  no verdict on stats: too little',
      'repeat  npm run jepsen -- --model raft',
    ]);
  });

  it('falls back on the reasons if a violation has no explanation', () => {
    assert.deepEqual(linesOf({ ...held, valid: false, reasons: ['bank: wrong total'] }).slice(0, 2), [
      '✗ violation found',
      '  bank: wrong total',
    ]);
  });

  it('names a failure inside the cluster, unless clients saw a violation', () => {
    const failed = (kind: string): Results => ({
      ...held,
      valid: false,
      internalFailure: { kind, node: 'n2', timeNs: 1, explanation: 'e' },
    });
    assert.equal(linesOf(failed('election-safety'))[0], '✗ Invariant violated: one leader per term');
    assert.match(summary(failed('election-safety'), undefined, 'es'), /✗ Invariante violado: un solo líder/);
    assert.equal(linesOf(failed('crash'))[0], '✗ n2 crashed');
    assert.equal(linesOf(failed('crash'), explanation)[0], `✗ ${explanation.headline}`);
  });

  it('gives the reason for an unknown verdict first', () => {
    const reasons = ['no guarantee is claimed, so none was checked'];
    const lines = linesOf({ ...held, valid: 'unknown', reasons });
    assert.deepEqual(lines.slice(0, 2), ['? verdict unknown', `  ${reasons[0]}`]);
  });

  it('says in the first line what evidence is missing, and says it once', () => {
    const gaps = [
      { code: 'no-restart', text: 'n1 could not restart: bad checksum' },
      { code: 'no-final', text: 'no final read succeeded' },
    ] as const;
    const checkers = {
      linearizable: { valid: 'unknown', anomalies: [], stats: {}, reason: gaps[1].text },
    } as const;
    const lines = linesOf({
      ...held,
      valid: 'unknown',
      reasons: gaps.map(({ text }) => text),
      gaps,
      checkers,
    });
    assert.deepEqual(lines.slice(0, 2), [`? verdict unknown: ${gaps[0].text}`, `  ${gaps[1].text}`]);
    assert.doesNotMatch(lines.slice(2).join(), /restart|final/);
  });

  it('ends with the parts of the claim that the workload cannot check', () => {
    const instead = { linearizable: ['leader-terms'], 'no-lost-writes': [] };
    const guarantee = { ...held.guarantee, judged: ['convergence'] as const, instead };
    const lines = linesOf({ ...held, guarantee });
    assert.equal(
      lines[2],
      '  held: convergence, leader-terms (this workload can check linearizable only in part)',
    );
    assert.equal(lines.at(-2), '  not tested: no-lost-writes. To test that: another --workload');
  });

  it('says that the claim is violated even if the selected level held', () => {
    const guarantee = { ...held.guarantee, claimHeld: false, violated: ['linearizable'] as const };
    assert.equal(
      linesOf({ ...held, guarantee }).at(-2),
      "  the system's own claim is violated: linearizable",
    );
  });

  it('escapes control characters that come from the system under test', () => {
    const hostile = { ...explanation, headline: 'on \u001b[1m', what: 'returned \u001b[2J\nand \u009b31m' };
    const warnings = ['node n1 exited on its own: \u001b]0;title\u0007'];
    const lines = linesOf({ ...held, valid: false, warnings }, hostile);
    assert.deepEqual(lines.slice(0, 3), ['✗ on \\u{1b}[1m', '  returned \\u{1b}[2J', '  and \\u{9b}31m']);
    assert(lines.includes('  ! node n1 exited on its own: \\u{1b}]0;title\\u{7}'));
  });

  it('gives a reason once if it leaves several guarantees unknown', () => {
    const open = { valid: 'unknown', anomalies: [], reason: 'n1 is gone', stats: {} } as const;
    const judged = ['convergence', 'no-lost-writes'] as const;
    const checkers = { convergence: open, 'no-lost-writes': open };
    const lines = linesOf({ ...held, valid: 'unknown', guarantee: { ...held.guarantee, judged }, checkers });
    assert.equal(lines[1], '  no verdict on convergence, no-lost-writes: n1 is gone');
    assert.equal(lines.filter((line) => line.includes('n1 is gone')).length, 1);
  });

  it('counts lost writes and stale reads, if the run measured them', () => {
    const figures = { convergedMs: null, lost: 3, staleReads: { stale: 1, reads: 4 } };
    const staleness = { valid: true, anomalies: [], stats: { reads: 4, staleReads: 1 } } as const;
    const counted = linesOf({ ...held, figures, checkers: { staleness } });
    assert(counted.includes('  acknowledged writes lost: 3'));
    assert(
      counted.some((line) => /^ {2}1 of 4 reads was stale, which the tested guarantee allows/.test(line)),
    );
    const unknown = linesOf({ ...held, figures: { convergedMs: null, lost: null, staleReads: null } });
    assert(!unknown.some((line) => /converged|lost|stale/.test(line)));
  });
});
