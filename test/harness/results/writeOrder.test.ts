/** One history, in which an older write wins, judged for each kind of system. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { unlimited } from '../../../harness/checkers/budget.ts';
import type { Claim } from '../../../harness/contract/claim.ts';
import type { Results } from '../../../harness/contract/results.ts';
import { check } from '../../../harness/check/library.ts';
import { campaignOf } from '../../../harness/campaign/campaign.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { parseDrawing } from '../checkers/notation.ts';
import { described } from '../run/described.ts';
import { checkRun } from './checkedRun.ts';

const history = parseDrawing(
  [
    'p0  |- write 1 -|',
    'p1                 |- write 2 -|  |- write 3 -|',
    'p2                                               |- read -> 1 -|',
  ].join('\n'),
).history.map((op) => ({ ...op, node: nodeId(1) }));

interface OwnTest {
  readonly nodes: number;
  readonly isNamed: boolean;
}

function resultsOf(name: string, claim?: Claim, own?: OwnTest): Results {
  const { config, model, workload } = planTrial(
    campaignOf({ model: name, set: [], workload: 'register', timeLimit: 1 }),
    1,
  );
  const ofTest = own && claim && { nodes: own.nodes, system: { given: 'test', version: null, claim } };
  const leader = own && { isNamed: own.isNamed, isKnown: own.isNamed, changes: 0 };
  return checkRun(
    described({
      observed: leader && { ordered: {}, applied: {}, linkMessages: 1, leader },
      history,
      workload,
      config: { ...config, ...ofTest, guarantee: 'no-lost-writes' },
      claim: claim ?? model.claim(config.options),
      budget: unlimited,
      faults: {},
    }),
  );
}

describe('a write that an older one replaces', () => {
  for (const model of ['raft', 'leader-follower'])
    it(`is lost in ${model}`, () => {
      const { valid, checkers } = resultsOf(model);
      assert.deepEqual([valid, checkers['no-lost-writes']?.anomalies[0]?.kind], [false, 'lost-write']);
    });

  for (const model of ['eventual', 'causal', 'quorum'])
    it(`is counted as the loser of a conflict in ${model}`, () => {
      const { checkers } = resultsOf(model);
      const { valid, stats } = checkers['no-lost-writes']!;
      assert.deepEqual([valid, stats['lostConflicts']], [true, 2]);
    });

  const ownTests = [
    [undefined, { nodes: 1, isNamed: false }, false],
    [undefined, { nodes: 3, isNamed: true }, 'unknown'],
    [undefined, { nodes: 3, isNamed: false }, 'unknown'],
    ['log', { nodes: 3, isNamed: false }, false],
    ['merged', { nodes: 1, isNamed: true }, true],
  ] as const;
  for (const [writeOrder, own, expected] of ownTests)
    it(`gives ${expected} in a test with the order ${writeOrder} and ${JSON.stringify(own)}`, () => {
      const claim = { guarantees: [], because: '', ...(writeOrder && { writeOrder }) };
      const { valid, reason = '' } = resultsOf('raft', claim, own).checkers['no-lost-writes']!;
      assert.deepEqual([valid, reason.includes('writeOrder')], [expected, expected === 'unknown']);
    });

  it('keeps its counterexample if only a named leader suggests a log', () => {
    const { valid, gaps, checkers } = resultsOf(
      'raft',
      { guarantees: [], because: '' },
      { nodes: 3, isNamed: true },
    );
    const { anomalies, reason } = checkers['no-lost-writes']!;
    assert.deepEqual([valid, gaps?.[0]?.code, anomalies[0]?.kind], ['unknown', 'assumed', 'lost-write']);
    assert.match(reason!, /writeOrder: 'log'$/);
  });

  it('is unknown if the kind of system is not known', () => {
    assert.equal(
      resultsOf('raft', { guarantees: [], because: '' }).checkers['no-lost-writes']?.valid,
      'unknown',
    );
    const options = { spec: 'register', guarantee: 'no-lost-writes' } as const;
    const verdicts = ([undefined, 'log', 'merged'] as const).map(
      (writeOrder) => check(history, { ...options, ...(writeOrder && { writeOrder }) }).valid,
    );
    assert.deepEqual(verdicts, ['unknown', false, true]);
    assert.ok(!check(history, { ...options, guarantee: 'strongest' }).levels.held.includes('no-lost-writes'));
  });
});
