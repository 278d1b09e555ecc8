/** What the results of a run say besides the verdict. */
import assert from 'node:assert/strict';
import type { Checker } from '../../../harness/checkers/checker.ts';
import type { Results } from '../../../harness/contract/results.ts';
import type { Verdict } from '../../../harness/contract/verdict.ts';
import { claimHeld, meaningsOf, type CheckRunInput } from '../../../harness/results/checkRun.ts';
import { register } from '../../../workloads/register.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import { event, fault, heal, read, resultsOf, write } from './evidence/runs.ts';

const config = { ...defaultConfig, faults: [] };
const steps = [write(1), read(1)];
const observed = { ordered: {}, applied: {} };

function checkerWith(name: string, verdict: Partial<Verdict>): Checker {
  const check = (): Verdict => ({ valid: false, anomalies: [], stats: {}, ...verdict });
  return { name, meaning: `what ${name} means`, evidence: [], check };
}

describe('the results of a run', () => {
  it('omit the fields that do not apply', () => {
    const results = resultsOf(steps);
    for (const field of ['ledger', 'testEnding', 'mismatches', 'failover', 'situations'])
      assert.equal(field in results, false, field);
  });

  it('have the ledger if a campaign needs it', () => {
    assert.notEqual(resultsOf(steps, { inCampaign: true }).ledger, undefined);
  });

  it('count the changes of leader', () => {
    const { failover } = resultsOf(steps, {
      config: { ...config, failover: 'required' },
      observed: { ...observed, leader: { isNamed: true, isKnown: true, changes: 2 } },
    });
    assert.deepEqual(failover, { leaderChanges: 2 });
  });

  it('list a planned situation even if it was never tried', () => {
    const params = { situation: 'leader-crashes' };
    const schedule = [{ id: 0, fault: 'kill', atMs: 0, durationMs: 1, params, seed: '' }];
    const { situations } = resultsOf(steps, { config: { ...config, schedule } });
    assert.deepEqual(situations, { 'leader-crashes': { tried: 0, arose: 0 } });
  });

  it('say what was left untested, unless they are brief or those of a test function', () => {
    const model = { nodesDefault: 5, workloads: [], options: [], survives: () => ['pauses'] as const };
    const untested = (more: Partial<CheckRunInput>) =>
      resultsOf(steps, { model, ...more }).untested?.map(({ what, how }) => `${what}: ${how}`);
    assert.deepEqual(untested({}), ['paused nodes: --faults pause']);
    assert.equal(untested({ isBrief: true }), undefined);
    assert.equal(untested({ workload: { ...register, isTestFunction: true } }), undefined);
  });

  it('say how a test function ended', () => {
    const ending = { outcome: 'failed', place: 'a.js:1' };
    assert.deepEqual(resultsOf([...steps, event('test-ended', ending)]).testEnding, ending);
  });

  it('call a fault effective only if the runtime applied it', () => {
    const isEffective = (applied: number): boolean | undefined =>
      resultsOf([write(1), fault('partition', {}, read(1)), heal, read(1)], {
        config: { ...config, faults: ['partition'] },
        faults: { partition: { injected: 1, unavailable: 0, activeMs: 300, leaderHit: 1, effective: true } },
        observed: { ordered: { 'link-cut': 1 }, applied: { 'link-cut': applied }, linkMessages: 9 },
      }).faults['partition']?.effective;
    assert.deepEqual([isEffective(1), isEffective(0)], [true, false]);
  });

  it('name the weaker levels that held, unless they are brief', () => {
    const strongest = (more: Partial<CheckRunInput>): readonly string[] =>
      resultsOf([write(1), write(2), read(1), read(2)], more).guarantee.strongestHeld;
    assert.notDeepEqual(strongest({}), []);
    assert.deepEqual(strongest({ isBrief: true }), []);
  });
});

describe('the explanation of a violation', () => {
  const anomalies = ['first', 'second'].map((explanation) => ({ kind: 'stale-read', ops: [2], explanation }));
  const always = [checkerWith('fresh', { anomalies }), checkerWith('silent', { valid: 'unknown' })];
  const workload = { ...register, always };
  const explained = (more: Partial<CheckRunInput> = {}): Results => resultsOf(steps, { workload, ...more });

  it('quotes the first anomaly, counts the others, and names a checker without a verdict', () => {
    assert.deepEqual(explained().reasons, [
      'fresh: first (and 1 more)',
      'silent: unknown, with no reason given',
    ]);
  });

  const rows: readonly (readonly [string, Partial<CheckRunInput>, readonly boolean[]])[] = [
    ['every anomaly', {}, [true, true]],
    ['only the first anomaly if it is brief', { isBrief: true }, [true, false]],
    [
      "no anomaly of a user's checker",
      { workload: { ...workload, custom: { spec: undefined, generate: () => assert.fail() } } },
      [false, false],
    ],
  ];
  for (const [name, more, expected] of rows)
    it(`can translate ${name}`, () => {
      const found = explained(more).checkers['fresh']!.anomalies;
      assert.deepEqual(
        found.map(({ coded }) => coded !== undefined),
        expected,
      );
    });

  it('describes only the checkers that the workload has', () => {
    const claim = { guarantees: [], because: '' };
    const meanings = meaningsOf(described({ config, claim, workload: { ...workload, checker: () => null } }));
    assert.deepEqual(Object.keys(meanings).sort(), ['edge-cases', 'fresh', 'silent', 'staleness', 'stats']);
    assert.equal(meanings['fresh'], 'what fresh means');
  });
});

describe('a claim of two levels, if a stronger one was requested and violated', () => {
  const rows = [
    ['holds if both held', ['pram', 'ccv'], [], true],
    ['is open if one is undecided', ['pram'], [], null],
    ['is broken if one was violated', ['pram'], ['ccv'], false],
  ] as const;
  for (const [name, held, violated, expected] of rows)
    it(name, () => {
      const levels = { valid: false, held, violated: ['linearizable', ...violated] } as const;
      assert.equal(claimHeld({ guarantees: ['pram', 'ccv'] }, 'linearizable', levels), expected);
    });
});
