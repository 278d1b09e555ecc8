import assert from 'node:assert/strict';
import { phraseIn } from '../../../harness/contract/messages/index.ts';
import { models } from '../../../nodes/index.ts';
import { directedTestNamed, directedTests, faultsIn, namedTests } from '../../../harness/directed/index.ts';
import { faultNamed } from '../../../harness/faults/index.ts';
import { workloadNamed } from '../../../workloads/index.ts';
import { standingOf } from '../../../harness/results/standing.ts';
import { itDeeper } from '../../depth.ts';
import { passingSeeds, play } from './simulated.ts';

describe('the directed tests', () => {
  it('are plain data with unique names, and use only known models, workloads and faults', () => {
    const names = namedTests.map(({ name }) => name);
    assert.deepEqual(names, [...new Set(names)]);
    for (const test of namedTests) {
      assert.notEqual(workloadNamed(test.workload), undefined, test.name);
      assert.deepEqual(
        test.models.filter((name) => !models.some((model) => model.name === name)),
        [],
      );
      assert.deepEqual(
        faultsIn(test).filter((fault) => faultNamed(fault) === undefined),
        [],
      );
      assert.deepEqual(JSON.parse(JSON.stringify(test)), test);
    }
  });

  it('each have their mistake in Spanish', () => {
    for (const { name, mistake } of namedTests) {
      assert.equal(mistake.code, `mistake-${name}`);
      assert.notEqual(phraseIn(mistake, 'es'), mistake.text);
    }
  });

  for (const test of directedTests)
    for (const model of models.filter(({ name }) => test.models.includes(name)))
      itDeeper(`${test.name}: ${model.name} passes it with every seed`, (isDeep) => {
        for (const seed of passingSeeds(isDeep)) {
          const { results } = play(test, model, { seed });
          assert.deepEqual([results.valid, results.reasons], [true, []], `seed ${seed}`);
        }
      });

  const handsOff = { readRepair: 'off', handoff: 'on', antiEntropyInterval: 0 };
  const verdicts = [
    ['never-repaired', handsOff, true],
    ['read-does-not-repair', handsOff, false],
    ['read-does-not-repair', { ...handsOff, readRepair: 'async', handoff: 'off' }, true],
    ['too-few-confirmations', { ack: 'none' }, false],
    ['lost-with-leader', { ack: 'none' }, false],
    ['follower-stays-behind', { reads: 'leader', failover: 'highest-log' }, true],
    ['two-leaders-stay', { failover: 'none' }, false],
    ['wrong-role', {}, true],
    ['unlogged-write', { heartbeatInterval: 400, heartbeatTimeout: 1000 }, true],
    ['unlogged-write', { heartbeatInterval: 400, heartbeatTimeout: 1000, ack: 'none' }, false],
  ] as const;
  for (const [name, options, isValid] of verdicts)
    it(`${name}: ${isValid ? 'passes' : 'fails'} with ${JSON.stringify(options)}`, () => {
      const test = directedTestNamed(name) ?? assert.fail();
      const model = models.find((each) => test.models.includes(each.name)) ?? assert.fail();
      assert.equal(play(test, model, { options }).results.valid, isValid);
    });

  it('leave it open whether a follower catches up if it neither serves reads nor takes over', () => {
    const test = directedTestNamed('follower-stays-behind') ?? assert.fail();
    const model = models.find(({ name }) => name === 'leader-follower') ?? assert.fail();
    const { results } = play(test, model, { options: { reads: 'leader' } });
    assert.equal(standingOf(results), 'undecided');
  });

  it('never fail a correct Raft of four nodes, where cutting off two leaves no majority', () => {
    const raft = models.find(({ name }) => name === 'raft') ?? assert.fail();
    const failed = directedTests
      .filter(({ models: names, nodesMin = 3 }) => names.includes('raft') && nodesMin <= 4)
      .filter((test) => play(test, raft, { nodes: 4 }).results.valid === false);
    assert.deepEqual(failed, []);
  });

  it('forgets-after-kill: makes no final reads, which could fail for an unrelated reason', () => {
    const test = directedTestNamed('forgets-after-kill') ?? assert.fail();
    const quorum = models.find(({ name }) => name === 'quorum') ?? assert.fail();
    const { history } = play(test, quorum, { seed: 1 });
    const healed = history.findIndex(({ f }) => f === 'heal');
    assert(healed > 0);
    assert.deepEqual(
      history.slice(healed).filter(({ process }) => process !== 'nemesis'),
      [],
    );
  });

  it('additions-at-once: increments overlap at one node, so that one can overwrite another', () => {
    const test = directedTestNamed('additions-at-once') ?? assert.fail();
    const crdt = models.find(({ name }) => name === 'crdt') ?? assert.fail();
    let open = 0;
    const met = play(test, crdt, { seed: 1 }).history.filter(({ f, type }) => {
      if (f === 'add') open += type === 'invoke' ? 1 : -1;
      return open === 3;
    });
    assert(met.length >= 30, `${met.length} times`);
  });
});
