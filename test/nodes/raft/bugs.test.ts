/**
 * Each planted bug causes a failure in a run small enough to follow by hand, and the same run passes without it. A
 * failure is a violated invariant or a wrong response to a client.
 */
import assert from 'node:assert/strict';
import { raft } from '../../../nodes/raft/model.ts';
import { clientScenarios } from './bugs/clients.ts';
import { logScenarios } from './bugs/log.ts';
import { readScenarios } from './bugs/reads.ts';
import { Stepper } from './stepper.ts';
import { journalBugs } from '../../../nodes/kernel/bugs.ts';

/** In the order in which the model lists its bugs. */
const scenarios = [...logScenarios, ...clientScenarios, ...readScenarios];

describe('raft bugs', () => {
  for (const { bug, size = 3, play, ...setup } of scenarios) {
    const doesHarm = (planted: string | null): boolean => {
      const { options = {}, joining = 0 } = setup;
      const cluster = new Stepper(size, { options, joining, ...(planted !== null && { bug: planted }) });
      let isWrong: boolean | undefined;
      try {
        isWrong = play(cluster);
      } catch (error) {
        // With a bug, a script may fail before it finishes.
        if (planted === null || cluster.violations.length === 0) throw error;
      }
      return isWrong === true || cluster.violations.length > 0;
    };
    it(`${bug} fails its scenario, which passes with the correct rules`, () => {
      assert.equal(doesHarm(null), false, 'without the bug');
      assert.equal(doesHarm(bug), true, 'with the bug');
    });
  }

  it('all have a scenario, except those of the journal, which have pinned seeds', () => {
    assert.deepEqual(
      raft.bugs.map(({ name }) => name).filter((name) => !Object.values<string>(journalBugs).includes(name)),
      scenarios.map(({ bug }) => bug),
    );
  });
});
