/** CI grades a sample of the reference models' bugs, and the long run all of them. */
import assert from 'node:assert/strict';
import { expectedLosses } from '../../../../harness/grading/calibration/expectedLosses.ts';
import { misattributionsOf } from '../../../../harness/grading/calibration/misattributions.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';
import { models } from '../../../../nodes/index.ts';
import { protocolBugs } from '../../../../nodes/kernel/processConfig.ts';
import { itLong } from '../../../depth.ts';
import { itemGrade } from '../exports/grades.ts';
import { gradeBug } from './gradeBug.ts';

const sample: readonly string[] = [
  'causal context-ignored',
  'crdt delta-dropped-on-loss',
  'eventual unreachable-peer-given-up',
  'leader-follower stale-leader-read',
  'quorum quorum-of-live-nodes',
  'raft definite-error-after-append',
];

/** It fails an assertion of the model, after which a grading turns to real processes. */
const needsProcesses = 'leader-follower ack-received-not-persisted';

describe('the expected losses', () => {
  it('report a contradicted item that is kept, and an unrelated one that is lost or blocked', () => {
    const grades = [
      itemGrade('versions', 1, { max: 1, status: 'passed' }),
      itemGrade('majority', 0, { status: 'blocked' }),
      itemGrade('fresh-reads', 0),
      itemGrade('durable', 0, { status: 'withheld' }),
    ];
    const found = misattributionsOf('quorum', 'hint-overwrites-newer', grades);
    assert.deepEqual(
      found.map(({ kind, item }) => `${kind} ${item}`),
      ['kept versions', 'lost majority'],
    );
  });

  for (const family of families) {
    const model = models.find(({ name }) => name === family.model)!;
    const bugs = protocolBugs(model);

    it(`${model.name}: have a row for each planted bug, which names items of the rubric`, () => {
      const rows = expectedLosses[model.name]!;
      const planted = bugs.map(({ name }) => name);
      assert.deepEqual(new Set(Object.keys(rows)), new Set(planted));
      const ids = rubrics[model.name]!.items.map(({ id }) => id);
      for (const { must, may } of Object.values(rows))
        for (const id of [...must, ...may]) assert(ids.includes(id), id);
    });

    for (const bug of bugs) {
      const name = `${model.name} ${bug.name}`;
      if (name === needsProcesses) continue;
      const test = sample.includes(name) ? it : itLong;
      test(`${name}: are what the bug costs`, async () => {
        const found = misattributionsOf(model.name, bug.name, await gradeBug(model, bug.name));
        assert.deepEqual(
          found.map(({ kind, item }) => `${kind} ${item}`),
          [],
        );
      });
    }
  }
});
