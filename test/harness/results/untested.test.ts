import assert from 'node:assert/strict';
import { localized, message, withCoded } from '../../../harness/contract/messages/index.ts';
import type { UntestedReason } from '../../../harness/contract/failover.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import type { SituationReports } from '../../../harness/contract/situation.ts';
import { planRun } from '../../../harness/engine/plan.ts';
import { resultsOf } from '../../../harness/engine/results.ts';
import { untestedIn, withoutUntestedWarnings } from '../../../harness/results/untested.ts';
import { simulatedReference } from '../../../harness/targets/reference/simulated.ts';
import { models } from '../../../nodes/index.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import { play } from '../run/situations/play.ts';

function untestedWith(settings: RunSettings, language = 'en'): Record<string, string> {
  const { plan, recorded } = play({ nodes: 3, rate: 20, timeLimit: 6, ...settings }, undefined, true);
  const { untested } = localized(resultsOf(plan, recorded), language);
  return Object.fromEntries(untested.map(({ code, what, how }) => [code, `${what}: ${how}`]));
}

function planOf(settings: RunSettings): ReturnType<typeof planRun> {
  const target = simulatedReference({ seed: 1, ...settings });
  return planRun(target, target.settings);
}

describe('what a run did not test', () => {
  const givenUp = (settings: RunSettings): readonly string[] =>
    untestedIn(planOf(settings), {}, { guarantee: {} })
      .filter(({ what }) => what.includes('give up'))
      .map(({ how }) => how);

  it('has the guarantee that its options give up, unless it is checked', () => {
    const weak = { model: 'quorum', set: ['r=1', 'w=1'] };
    assert.deepEqual(givenUp(weak), ['--guarantee linearizable']);
    assert.deepEqual(givenUp({ model: 'raft', set: ['reads=leader'] }), ['--guarantee linearizable']);
    assert.deepEqual(givenUp({ ...weak, guarantee: 'linearizable' }), []);
    assert.deepEqual(givenUp({ model: 'quorum', set: ['r=1', 'w=3'] }), []);
  });

  it('has no such guarantee with the defaults of any model', () => {
    for (const { name } of models) assert.deepEqual(givenUp({ model: name }), [], name);
  });

  it('has the claimed faults that took no effect, until their flag is given', () => {
    const { faults } = untestedWith({ faults: 'partition,disk' });
    assert.equal(
      faults,
      'paused nodes, clock skew and changes of membership: --faults pause,clock,membership',
    );
    assert.match(
      untestedWith({ faults: 'pause,clock,membership', timeLimit: 20 }, 'es').faults,
      /^particiones de red, caídas y cortes de corriente: --faults partition,kill,disk$/,
    );
  });

  it('has no fault that a single node cannot have', () => {
    assert.doesNotMatch(untestedWith({ nodes: 1, faults: 'kill' }).faults, /partition/);
  });

  it('has no fault that the runtime could not inject', () => {
    const run = { config: defaultConfig, model: { survives: () => ['partitions', 'pauses'] as const } };
    const untested = untestedIn(described({ ...run, defaultFaults: ['pause'] }), {}, { guarantee: {} });
    assert.deepEqual(
      untested.map(({ how }) => how),
      ['--faults pause'],
    );
  });

  it('names workloads that check the other levels of the claim', () => {
    const idle = { set: ['reads=follower'], faults: 'none', timeLimit: 1 };
    const { levels } = untestedWith(idle);
    assert.equal(
      levels,
      'transactions, locks and sales from a stock: --workload list-append, lock or inventory',
    );
    const objects = { 'list-append': /transactions/, lock: /locks/, inventory: /stock/ };
    for (const [workload, name] of Object.entries(objects))
      assert.doesNotMatch(untestedWith({ ...idle, workload }).levels ?? '', name);
  });

  it('counts the situations that the run did not reach', () => {
    assert.match(
      untestedWith({ timeLimit: 15, rate: 3 }).situations,
      /^\d+ of the \d+ planned situations: a longer --time-limit/,
    );
  });

  it('advises more time only for the situations that lacked it', () => {
    const textFor = (situations: SituationReports): string =>
      untestedIn(described({ config: defaultConfig }), {}, { guarantee: {}, situations })
        .map(({ what, how }) => `${what}: ${how}`)
        .join();
    const [once, twice, never] = [1, 2, 0].map((times) => ({ tried: times, arose: times }));
    assert.equal(textFor({ 'leader-pauses': once }), '');
    assert.match(
      textFor({ 'leader-pauses': once, 'full-restart': never }),
      /^1 of .*: a longer --time-limit$/,
    );
    assert.match(
      textFor({ 'leader-pauses': twice, 'behind-snapshot': never }),
      /^1 of .*: frequent snapshots/,
    );
    const missed = { 'leader-pauses': { tried: 1, arose: 0 } };
    assert.match(textFor(missed), /^1 of .*: another --seed/);
    assert.match(
      textFor({ ...missed, 'full-restart': never }),
      /^2 of .*: a longer --time-limit and another/,
    );
  });

  it('gives a program the field for power losses in place of the warning, and no level of its model', () => {
    const submission = { folder: '.', manifest: { name: 'a', model: 'raft', run: ['node'] } };
    const config = { ...defaultConfig, faults: [], submission };
    const findings = { guarantee: { instead: { 'mutual-exclusion': [] } } };
    const untested = untestedIn(described({ config }), {}, findings);
    assert.deepEqual(
      untested.map(({ what, how }) => [what, how]),
      [
        ['power loss', '"survivesPowerLoss": true in submission.json'],
        ['errors of the disk, a full disk and corrupt files', '--faults disk-error,disk-full,corrupt'],
        ['clock skew', '"survivesClockSkew": true in submission.json'],
      ],
    );
    const results = withCoded({ warnings: [message('syncs-untested'), 'other'] });
    assert.deepEqual(withoutUntestedWarnings({ ...results, untested }).warnings, ['other']);
    assert.deepEqual(untestedIn(described({ config: { ...config, test: 'leader-lost' } }), {}, findings), []);
  });

  it('has failover only if the system claims one', () => {
    const codesFor = (untested: UntestedReason) =>
      untestedIn(
        described({ config: defaultConfig }),
        {},
        { guarantee: {}, failover: { leaderChanges: 0, untested } },
      );
    assert.deepEqual(codesFor('fixed-leader'), []);
    assert.match(codesFor('own-timing')[0].how, /^leave out --faults, --schedule and --time-limit$/);
  });
});
