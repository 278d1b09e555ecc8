import assert from 'node:assert/strict';
import { nextStep, type Standby } from '../../../../harness/targets/database/postgresql/failover.ts';

describe("PostgreSQL's failover manager", () => {
  const orphan = (received: number, isDetached = true): Standby => ({
    orphanedMs: 1500,
    isDetached,
    received,
  });
  const stepsOf = (visible: readonly Standby[], count: number, any: number): readonly string[] =>
    visible.map((standby) => nextStep(standby, visible, { count, any }));

  it('promotes only the longest log, once no log can grow', () => {
    assert.deepEqual(stepsOf([orphan(5, false), orphan(9)], 2, 1), ['detach', 'wait']);
    assert.deepEqual(stepsOf([orphan(5), orphan(9)], 2, 1), ['wait', 'promote']);
    assert.deepEqual(stepsOf([orphan(9), orphan(9)], 2, 1), ['promote', 'wait']);
  });

  it('waits while a standby has a primary', () => {
    const streaming = { orphanedMs: null, isDetached: false, received: 1 };
    assert.deepEqual(stepsOf([orphan(5, false), streaming], 2, 0), ['wait', 'wait']);
  });

  it('goes on if the primary comes back to one standby after another was detached', () => {
    const streaming = { orphanedMs: null, isDetached: false, received: 7 };
    assert.deepEqual(stepsOf([orphan(5), streaming], 2, 2), ['wait', 'detach']);
  });

  it('waits while a commit may be only on a standby that is down', () => {
    assert.deepEqual(
      [0, 1, 2].flatMap((any) => stepsOf([orphan(5)], 2, any)),
      ['promote', 'wait', 'promote'],
    );
  });
});
