/** What lost writes, and faults that never took effect, do to verdicts and recommendations. */
import assert from 'node:assert/strict';
import { withAnswers } from '../../../../harness/bench/recommendations.ts';
import { comparisonsOf } from '../../../../harness/bench/statistics/comparisons.ts';
import { toleranceOf } from '../../../../harness/bench/tolerance.ts';
import { checkLostWrites, missingFault } from '../../../../harness/bench/verdicts.ts';
import type { BenchResults, Measured, SubjectResults } from '../../../../harness/contract/bench.ts';
import { worstUnavailability } from '../../../../harness/decision/availability.ts';
import { plotsOf, renderBench } from '../../../../reports/bench/report.tsx';
import { shortTable } from '../../../../reports/bench/shortTable.ts';
import { viewOf } from '../../../../reports/bench/view.ts';
import { load, measured, results, subject, times, withTotals } from '../plan/measured.ts';
import { systemNamed } from '../simulated/systems.ts';

function counted(lost: number | null, ms = 5): Measured {
  const all = times({ p50: ms });
  const available = { read: 1, write: 1, all: 1 };
  return measured({
    loads: [load({ read: all, write: all, all })],
    failures: [withTotals({ failure: 'node-down', goodput: 1, available, recoveredMs: 0 })],
    lostWrites: { lost, acknowledged: 100, outageMs: null },
  });
}

function setting(name: string, lost: number | null, ms: number): SubjectResults {
  return { ...subject(name, { real: counted(lost, ms) }), claim: { guarantees: [], because: '' } };
}

function answerTo(subjects: readonly SubjectResults[], changes: Partial<BenchResults> = {}) {
  const [answer] = withAnswers({
    ...results(...subjects),
    requirements: { guarantee: 'none' },
    ...changes,
  }).answers;
  return { subject: answer!.subject, notes: answer!.tradeOffs!.join('\n') };
}

describe('a claim to keep writes', () => {
  const validOf = (lost: number | null, faults = ['partition']) =>
    checkLostWrites(counted(lost), ['no-lost-writes'], faults).verdict.valid;

  it('holds only after a count of zero', () => {
    assert.deepEqual([validOf(0), validOf(null), validOf(24)], [true, 'unknown', false]);
  });

  it('is not violated by a fault that the system is not tested with, or if it was not made', () => {
    assert.equal(validOf(24, ['kill']), 'unknown');
    assert.equal(checkLostWrites(counted(24), [], ['partition']).verdict.valid, true);
  });

  it('needs a partition that took effect, or a crash of a single node', () => {
    const { description } = systemNamed('raft', '1ms');
    assert.equal(missingFault(description, ['kill', 'pause']), 'partition');
    assert.equal(missingFault(description, ['partition']), undefined);
    assert.equal(missingFault(systemNamed('raft', '1ms', [], 1).description, ['pause']), 'kill');
  });
});

describe('the recommendation among the settings of a database', () => {
  const [lossy, untested, safe] = [
    setting('lossy', 24, 1),
    setting('untested', null, 2),
    setting('safe', 0, 9),
  ];

  it('passes over those that lost writes, or were not tested', () => {
    const { subject: best, notes } = answerTo([lossy, untested, safe]);
    assert.equal(best, 'safe');
    assert.match(
      notes,
      /^Required: keep serving with 1 node down and lose no acknowledged write in a partition/,
    );
    assert.match(notes, /^Reads may be stale\.$/m);
    assert.match(answerTo([lossy]).notes, /If you accept that a partition lost 24 acknowledged writes/);
    assert.match(answerTo([untested]).notes, /If you accept that lost writes were not tested/);
  });

  it('names the loss if the requirements allow it', () => {
    const { subject: best, notes } = answerTo([lossy, safe], {
      requirements: { guarantee: 'none', lostDisks: 0 },
    });
    assert.equal(best, 'lossy');
    assert.match(notes, /A partition lost 24 of its 100/);
    assert.doesNotMatch(notes, /lose no/);
  });

  it('comes with the count of each setting in the plot and the table', () => {
    const all = withAnswers(results(lossy, untested, safe));
    const plot = plotsOf(renderBench(all, {})).get('lost-writes.svg') ?? '';
    assert.match(plot, />24 of 100<.*>not tested<.*>0 of 100</s);
    assert.match(shortTable(viewOf(all, {})), /lost writes \(measured\).*\n.*,24,.*\n.*,not tested,/s);
  });

  it('offers no saving that a test could not confirm', () => {
    const test = {
      a: 'lossy',
      b: 'safe',
      figure: 'p50',
      differenceMs: 8,
      low: -1,
      high: 9,
      pairs: 8,
      p: 0.2,
    } as const;
    const notesIf = (isSignificant: boolean): string =>
      answerTo([lossy, safe], { comparisons: [{ ...test, isSignificant }] }).notes;
    assert.match(notesIf(true), /lossy, would save 8 ms, but lose acknowledged writes/);
    assert.doesNotMatch(notesIf(false), /would save/);
  });
});

describe('a figure that a default cannot support', () => {
  it('is withheld for fresh reads on a pruned grid', () => {
    const whole = results(subject('only', { sim: counted(0) }));
    const fresh = (all: BenchResults) => withAnswers(all).answers[1]?.subject;
    assert.deepEqual([fresh(whole), fresh({ ...whole, isGridPruned: true })], ['only', null]);
  });

  it('is withheld for a test between two clusters that were kept', () => {
    const on = (name: string, keptCluster: number, ms: number) => ({
      name,
      keptCluster,
      runs: Array.from({ length: 8 }, (_, block) => ({ block, all: { p50: ms, p90: null, p99: null } })),
    });
    const tests = comparisonsOf([on('a', 0, 1), on('b', 0, 2), on('c', 1, 3)]);
    assert.deepEqual(
      tests.map(({ a, b }) => a + b),
      ['ab'],
    );
  });

  it('is corrected for availability, which includes one failover for each hour that a leader is down', () => {
    const downOf = (model: string, ...set: string[]): number =>
      worstUnavailability(toleranceOf(systemNamed(model, '1ms', set))!, 0.01);
    const inFailovers = downOf('raft', 'electionTimeoutMs=1800') - downOf('quorum', 'r=2', 'w=2');
    assert.ok(Math.abs(inFailovers - (0.01 * 3.6) / 3600) < 1e-12, String(inFailovers));
  });
});
