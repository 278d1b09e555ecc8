import assert from 'node:assert/strict';
import { message } from '../../../../harness/contract/messages/index.ts';
import type { Gap, GapCode, Results } from '../../../../harness/contract/results.ts';
import type { DirectedTest, Step } from '../../../../harness/directed/directedTest.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { meetsOwnChecks } from '../../../../harness/grading/scoring/ownChecks.ts';
import { symptomEvidence } from '../../../../harness/grading/scoring/symptoms.ts';
import { historyOf } from '../histories.ts';
import { invalid, resultsOf, unknown, valid } from '../verdicts.ts';

type Checkers = Results['checkers'];

const shared = 'w1@1 r1@2';
const unshared = 'w1@1 r1@1 r-@2';
const stale = 'w1@1 r-@2 r1@2';
const unstable = 'w1@1 w2@1? r2@1 r1@2';
const wrong = invalid('other');
const diverged = { convergence: invalid('diverged') };
const gap = (code: GapCode): Gap => ({ code, text: code });

describe('the symptoms of a run', () => {
  const refusal = invalid('not-refused');
  const lag = invalid('lost-write', 'lost', 'missing-write', 'resurrected');
  const late = 'w1@1 r-@2 heal r1@2';
  const rows: readonly (readonly [string, test: string, Checkers, history: string, expected: string])[] = [
    ['a missing refusal', 'no-majority', { expectations: refusal, regular: valid }, shared, 'not-refused'],
    ['a missing repair', 'missed-twice', { expectations: invalid('not-repaired') }, shared, 'diverged'],
    ['a missing response', 'leader-down', { expectations: invalid('unanswered') }, shared, 'incomplete'],
    ['any other expectation', 'leader-down', { expectations: wrong }, shared, 'wrong-result'],
    [
      'an undecided level',
      'no-majority',
      { expectations: refusal, regular: unknown },
      shared,
      'incomplete,not-refused',
    ],
    [
      'an unserved step',
      'no-majority',
      { expectations: { ...refusal, stats: { unserved: 1 } } },
      shared,
      'incomplete,not-refused',
    ],
    ['a late write', 'stale-read', { regular: wrong }, late, 'stale-read'],
    ['a late write', 'no-majority', { regular: wrong }, late, 'lost-write'],
    ['a read that goes back', 'stale-read', { linearizable: wrong }, unstable, 'unstable-read'],
    ['an unexplained violation', 'stale-read', { regular: wrong }, unstable, 'wrong-result'],
    [
      'causal levels alone',
      'conflict',
      { convergence: valid, cc: wrong, ccv: wrong, cm: wrong },
      shared,
      'misordered-read',
    ],
    ['a causal level', 'older-wins', { convergence: valid, cc: wrong }, shared, 'wrong-result'],
    ['a causal level without convergence', 'conflict', { cc: wrong }, shared, 'wrong-result'],
    [
      'a causal level and another',
      'conflict',
      { convergence: valid, cc: wrong, 'no-lost-writes': lag },
      shared,
      'wrong-result',
    ],
    ['a replica that lags', 'conflict', { ...diverged, 'no-lost-writes': lag }, shared, 'diverged'],
    ['a loss at every replica', 'conflict', { 'no-lost-writes': lag }, shared, 'wrong-result'],
    ['more than a lag', 'conflict', { ...diverged, cc: wrong }, shared, 'wrong-result'],
    ['nodes that share nothing', 'conflict', diverged, unshared, 'diverged,incomplete'],
    ['nodes that share nothing', 'forgets-after-kill', diverged, unshared, 'diverged'],
  ];
  for (const [title, test, checkers, history, expected] of rows)
    it(`are ${expected} for ${title} in ${test}`, () => {
      assert.equal(symptomEvidence(test, resultsOf(checkers), historyOf(history)).symptoms?.join(), expected);
    });

  it('include that evidence is missing', () => {
    const results = resultsOf({ expectations: refusal }, { gaps: [gap('no-final')] });
    assert.deepEqual(symptomEvidence('no-majority', results, []), {
      symptoms: ['incomplete', 'not-refused'],
    });
  });

  it('are absent from a random run, a pass, a failure inside the cluster and a run without a verdict', () => {
    const internalFailure = { kind: 'crash', node: 'n1', timeNs: 0, explanation: 'n1 threw' };
    assert.deepEqual(symptomEvidence(undefined, resultsOf(diverged), []), {});
    for (const results of [
      resultsOf({ convergence: valid }),
      resultsOf(diverged, { internalFailure }),
      resultsOf({ convergence: unknown }),
    ])
      assert.deepEqual(symptomEvidence('conflict', results, historyOf(shared)), {});
  });
});

describe('a test whose own level holds', () => {
  const rows: readonly (readonly [string, test: string, Checkers, history: string, isMet: boolean])[] = [
    ['a symptom that it does not name', 'stale-read', { linearizable: wrong }, unstable, true],
    ['a symptom that shows its mistake', 'followers-forget', { linearizable: wrong }, unstable, false],
    ['the symptom that it owns', 'stale-read', { linearizable: wrong }, stale, false],
    ['an unrecognized violation', 'older-arrives', { cc: wrong, convergence: valid }, shared, true],
    ['a replica that may have discarded its write', 'older-arrives', diverged, shared, false],
    ['a replica that lags', 'seen-elsewhere', diverged, shared, true],
    ['nodes that share nothing', 'seen-elsewhere', diverged, unshared, false],
  ];
  for (const [title, test, checkers, history, isMet] of rows)
    it(`is ${isMet ? 'met despite' : 'not met with'} ${title}`, () => {
      const results = resultsOf({ ...checkers, [directedTestNamed(test)!.level!]: valid });
      assert.equal(symptomEvidence(test, results, historyOf(history)).meetsOwnChecks ?? false, isMet);
    });
});

describe('the level and expectations of a test', () => {
  const write: Step = { ask: 'write', value: 1, at: 1 };
  const read: Step = { ask: 'read', at: 2 };
  const { mistake } = directedTestNamed('stale-read')!;
  const unlevelled: DirectedTest = {
    name: 'test',
    mistake,
    models: [],
    workload: 'register',
    steps: [write, read],
  };
  const meets = (fields: Partial<DirectedTest>, results: Results, history = shared): boolean =>
    meetsOwnChecks({ ...unlevelled, level: 'regular', ...fields }, results, historyOf(history));

  const verdicts: readonly (readonly [string, Partial<DirectedTest>, Checkers, history: string, boolean])[] =
    [
      ['only a stronger level is violated', {}, { linearizable: wrong }, unstable, true],
      ['the history violates both levels', {}, { linearizable: wrong, convergence: valid }, stale, false],
      ['the level is undecided', {}, { regular: unknown, expectations: valid }, shared, false],
      ['an expectation failed', {}, { regular: valid, expectations: wrong }, shared, false],
      ['no read shows an update', {}, { regular: valid }, 'r-@1', false],
      ['there are only expectations', { level: 'none' }, { expectations: valid }, stale, true],
      ['a claim beside those fails', { level: 'none' }, { regular: wrong }, stale, false],
      ['it tests availability', { level: 'none', steps: [{ ...read, expect: 'answer' }] }, {}, shared, false],
      ['convergence has held', { level: 'convergence' }, { convergence: valid, cc: valid }, shared, true],
      ['convergence was not checked', { level: 'convergence' }, {}, shared, false],
      ['lost writes were not checked', { level: 'no-lost-writes' }, {}, shared, false],
    ];
  for (const [title, fields, checkers, history, areMet] of verdicts)
    it(`are ${areMet ? 'met' : 'not met'} if ${title}`, () => {
      assert.equal(meets(fields, resultsOf(checkers), history), areMet);
    });

  it('are not met if it asks for the whole claim, or the program could not be tested', () => {
    assert(!meetsOwnChecks(unlevelled, resultsOf({ regular: valid }), historyOf(shared)));
    assert(!meets({}, resultsOf({}, { problem: { kind: 'api', explanation: 'no such route' } })));
  });

  const noFinal = [gap('no-final')];
  const unread = { ...gap('no-read'), coded: [message('replicas-unread', { nodes: 'n2', cause: '' })] };
  const gaps: readonly (readonly [string, Partial<DirectedTest>, readonly Gap[], boolean])[] = [
    ['a write after the steps', { steps: [write] }, [gap('no-write')], true],
    ['that write and a fault', {}, [gap('no-write'), gap('no-fault')], false],
    ['final reads, after a read', { steps: [write, write, read] }, noFinal, true],
    ['final reads, after a write', { steps: [read, write] }, noFinal, false],
    ['final reads, after a wait', { steps: [read, { wait: 1 }] }, noFinal, false],
    ['final reads, if the steps read all', { steps: [write], readsAll: true }, noFinal, true],
    ['final reads, if no level needs them', { steps: [write], level: 'none' }, noFinal, true],
    ['final reads for convergence', { level: 'convergence' }, noFinal, false],
    ['final reads for lost writes', { level: 'no-lost-writes' }, noFinal, false],
    ['final reads at one replica', {}, [unread], true],
    ['other reads', {}, [{ ...unread, coded: [message('no-written-value')] }], false],
    ['a response from one node', {}, [gap('no-response')], true],
    [
      'that response, if a step accepts anything',
      { steps: [write, { ...read, expect: 'anything' }] },
      [gap('no-response')],
      false,
    ],
  ];
  for (const [title, fields, missing, areMet] of gaps)
    it(`are ${areMet ? 'met' : 'not met'} without ${title}`, () => {
      const checkers = { regular: valid, convergence: valid, 'no-lost-writes': valid };
      assert.equal(meets(fields, resultsOf(checkers, { gaps: missing })), areMet);
    });
});
