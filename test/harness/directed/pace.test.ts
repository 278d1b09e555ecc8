import assert from 'node:assert/strict';
import type { Op } from '../../../harness/contract/event.ts';
import type { Pace } from '../../../harness/contract/pace.ts';
import { measuredPace } from '../../../harness/directed/measuredPace.ts';
import { stepsOfTurns } from '../../../harness/directed/turns.ts';
import { planRun } from '../../../harness/engine/plan.ts';
import { reproLine } from '../../../harness/results/repro.ts';
import { submissionTarget } from '../../../harness/targets/submission/target.ts';

describe('the measured pace', () => {
  const historyOf = (responseMs: number, expected: object): readonly Op[] => [
    { index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
    { index: 1, timeNs: responseMs * 1e6, process: 0, type: 'ok', f: 'write', value: 1 },
    {
      index: 2,
      timeNs: 1e11,
      process: 'nemesis',
      type: 'info',
      f: 'expected',
      value: { op: 0, ...expected },
    },
  ];

  it('is absent if every time is ordinary', () => {
    assert.equal(measuredPace(historyOf(500, { outcome: 'answer', tookMs: 2000 })), undefined);
  });

  it('has the longer times in whole seconds, up to the limit', () => {
    assert.deepEqual(measuredPace(historyOf(501, { outcome: 'answer', tookMs: 7100 })), {
      failoverSeconds: 8,
      responseSeconds: 1,
    });
    assert.deepEqual(measuredPace(historyOf(5, { outcome: 'repair', tookMs: 55_000 })), {
      convergenceSeconds: 30,
    });
  });

  it('is empty if a wait never ended', () => {
    assert.deepEqual(measuredPace(historyOf(5, { outcome: 'answer' })), {});
  });

  it('is not set by a repair that never came', () => {
    assert.equal(measuredPace(historyOf(5, { outcome: 'repair' })), undefined);
  });
});

describe('the plan for a slow program', () => {
  const planOf = (model: string, pace: Pace) => {
    const manifest = { name: 'slow', model, run: ['node', 'node.mjs', '{peers}'], pace };
    const settings = { seed: 1, timeLimit: 10, rate: 50, faults: 'partition,kill' };
    return planRun(submissionTarget({ folder: '/slow', manifest }, settings), settings);
  };

  it('has the same faults and number of operations in slow motion, and the same command', () => {
    const [usual, slow] = [{}, { failoverSeconds: 7 }].map((pace) => planOf('raft', pace).config);
    assert(usual!.schedule.length > 0);
    assert.deepEqual(
      slow!.schedule,
      usual!.schedule.map((entry) => ({ ...entry, atMs: 7 * entry.atMs, durationMs: 7 * entry.durationMs })),
    );
    assert.deepEqual([slow!.timeLimitSeconds, slow!.rate], [70, 50 / 7]);
    assert.equal(reproLine(slow!), reproLine(usual!));
  });

  it('gives replicas that seldom sync longer to converge, but is no longer for that', () => {
    const { model, config } = planOf('eventual', { convergenceSeconds: 30 });
    assert.deepEqual(
      [model.claim(config.options).converges?.intervalMs, config.timeLimitSeconds],
      [30_000, 10],
    );
  });
});

describe('taking each node away in turn', () => {
  const turnsOf = (hasLeader: boolean, hasFixedLeader: boolean, more = {}): string => {
    const steps = [0, 1].map(() => ({ ask: 'read', at: 'any' }) as const);
    return stepsOfTurns({ withoutEachNode: { start: 'pause' }, steps, ...more }, 3, hasLeader, hasFixedLeader)
      .filter((step) => !('wait' in step))
      .map((step) => ('start' in step ? `-${String(step.nodes)}` : 'ask' in step ? String(step.at) : '|'))
      .join(' ');
  };

  it('asks every other node if there is no leader', () => {
    assert.equal(turnsOf(false, false), '-1 2 3 | -2 1 3 | -3 1 2 |');
  });

  it('looks for the leader among the others, or spares one that is never replaced', () => {
    assert.equal(turnsOf(true, false), '-1 2,3 2,3 | -2 1,3 1,3 | -3 1,2 1,2 |');
    assert.equal(turnsOf(true, true), '-2 1 1 | -3 1 1 |');
  });

  it('spares any leader if the test says so, but no other node', () => {
    assert.equal(turnsOf(true, false, { sparesLeader: true }), '-2 1,3 1,3 | -3 1,2 1,2 |');
    assert.equal(turnsOf(false, false, { sparesLeader: true }), turnsOf(false, false));
  });
});
