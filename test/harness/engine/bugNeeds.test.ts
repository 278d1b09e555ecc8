/** A planted bug gets what it needs, and no setting under which it is known to act is changed or rejected. */
import assert from 'node:assert/strict';
import { Command } from 'commander';
import { addRunFlags, settingsIn } from '../../../harness/cli/jepsen/flags.ts';
import { isBadDisk } from '../../../harness/contract/diskTrouble.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import { planRun } from '../../../harness/engine/plan.ts';
import { campaignOf, withDefaults } from '../../../harness/campaign/campaign.ts';
import { runTrial } from '../../../harness/campaign/trials/trial.ts';
import { effectiveOptions } from '../../../harness/campaign/userOptions.ts';
import { effectiveSettings } from '../../../harness/engine/userSettings.ts';
import { withBugOptions } from '../../../harness/engine/bugNeeds.ts';
import { reproLine } from '../../../harness/results/repro.ts';
import { missingForPowerLoss } from '../../../harness/runtime/power/unplug.ts';
import { referenceTarget } from '../../../harness/targets/reference/target.ts';
import { models } from '../../../nodes/index.ts';
import { plantableBugs } from '../../../nodes/kernel/processConfig.ts';
import { pins } from '../../nodes/pinnedBugs.ts';

const raft = (bug: string, more: RunSettings = {}): RunSettings => ({ model: 'raft', bug, ...more });

describe("a planted bug's needs", () => {
  const added: readonly (readonly [RunSettings, RunSettings])[] = [
    [raft('ack-before-commit', { faults: 'none' }), {}],
    [raft('follower-read-without-index'), { set: ['proxy=on'] }],
    [raft('lease-too-long', { set: ['checkQuorum=off'] }), { set: ['checkQuorum=off', 'reads=lease'] }],
    [raft('stale-leader-read'), { set: ['checkQuorum=off'] }],
    [raft('stale-leader-read', { set: ['checkQuorum=on'] }), {}],
    [{ model: 'quorum', bug: 'no-write-back', set: ['w=3'] }, { set: ['w=3', 'r=1'] }],
    [{ model: 'quorum', bug: 'no-write-back', set: ['w=2'] }, {}],
    [{ model: 'quorum', bug: 'no-write-back', set: ['n=2'] }, {}],
    [{ model: 'quorum', bug: 'no-write-back', nodes: 5 }, {}],
    [{ model: 'crdt', bug: 'escrow-without-transfer-record' }, { workload: 'inventory' }],
    [raft('statements-split'), { set: ['machine=sql'], workload: 'bank' }],
    [raft('statements-split', { test: 'all' }), { set: ['machine=sql'] }],
    [raft('two-changes-at-once'), { faults: 'partition,kill,pause,disk,slow,flaky,membership' }],
    [raft('log-not-persisted', { faults: 'all' }), {}],
    [raft('log-not-persisted', { faults: 'slow, disk' }), {}],
    [raft('log-not-persisted', { test: 'forgets-after-kill' }), {}],
    [raft('sessions-not-in-snapshot'), { set: ['snapshotEntries=4'] }],
    [raft('sessions-not-in-snapshot', { set: ['snapshotEntries=50'] }), {}],
    [{ model: 'crdt', bug: 'remove-unseen', workload: 'set' }, {}],
    [
      { model: 'leader-follower', bug: 'counts-same-follower-twice' },
      { set: ['failover=highest-log'], nodes: 5 },
    ],
  ];
  for (const [given, more] of added)
    it(`add ${JSON.stringify(more)} to ${JSON.stringify(given)}`, () => {
      assert.deepEqual(effectiveSettings(given), { set: [], ...given, ...more });
    });

  const rejected: readonly (readonly [RunSettings, RegExp])[] = [
    [raft('lease-too-long', { set: ['reads=leader'] }), /with --set reads=leader: it needs reads=lease$/],
    [
      raft('statements-split', { workload: 'register' }),
      /with --workload register: it needs the workload bank$/,
    ],
    [raft('statements-split', { test: 'stale-read' }), /with --test stale-read: it needs the workload bank$/],
    [raft('log-not-persisted', { faults: 'none' }), /with --faults none: it needs one of the faults kill, /],
    [raft('log-not-persisted', { test: 'stale-read' }), /with --test stale-read: it needs one of the faults/],
    [raft('log-not-persisted', { schedule: 'test/samples/short-cuts.json' }), /cannot act with --schedule/],
    [raft('lease-survives-transfer'), /only after POST \/transfer/],
  ];
  for (const [given, message] of rejected)
    it(`rule out ${JSON.stringify(given)}`, () => {
      assert.throws(() => effectiveSettings(given), { name: 'UsageError', message });
    });

  it('rule out a profile without the fault, except to repeat one seed', () => {
    const options = { model: 'raft', bug: 'two-changes-at-once', profile: 'crash', set: [] };
    assert.throws(() => effectiveOptions(options), /cannot act with --profile crash/);
    for (const allowed of [
      { ...options, seeds: 1 },
      { ...options, profile: 'members' },
    ])
      assert.deepEqual(effectiveOptions(allowed), allowed);
  });

  it('are only options for a cluster that is driven by hand', () => {
    assert.deepEqual(withBugOptions(raft('lease-survives-transfer')).set, ['reads=lease']);
  });

  it('can be planned for every bug that a run can reach', () => {
    for (const model of models)
      for (const { name: bug, needs = {}, options } of plantableBugs(model)) {
        if (needs.request !== undefined) continue;
        const plan = () => planRun(referenceTarget(effectiveSettings({ model: model.name, bug })));
        if (isBadDisk(needs.fault ?? '') && missingForPowerLoss().length > 0) {
          assert.throws(plan, new RegExp(`${needs.fault} cannot be injected`));
          continue;
        }
        const { config } = plan();
        assert.deepEqual(config.options, { ...config.options, ...options }, bug);
        assert.notDeepEqual(model.claim(config.options).guarantees, [], bug);
        for (const [name, value] of Object.entries(config.options))
          assert.notEqual(needs.options?.[name]?.includes(String(value)), false, `${bug}: ${name}`);
      }
  });

  it('do not override the quorum sizes that the user chose', () => {
    const set = ['r=2', 'w=2'];
    assert.deepEqual(effectiveSettings({ model: 'quorum', bug: 'hint-lost-on-crash', set }).set, set);
  });

  it('do not change a run when its command is repeated', () => {
    for (const given of [
      { model: 'leader-follower', bug: 'counts-same-follower-twice', nodes: 3 },
      { model: 'leader-follower', bug: 'counts-same-follower-twice' },
      { model: 'quorum', bug: 'last-range-skipped', set: ['handoff=on'] },
      { model: 'quorum', bug: 'no-write-back', set: ['w=2'] },
      { model: 'quorum', bug: 'no-write-back', nodes: 5 },
      { model: 'quorum', bug: 'hint-lost-on-crash' },
      { model: 'crdt', bug: 'escrow-without-transfer-record', workload: 'counter' },
      raft('stale-leader-read', { set: ['checkQuorum=on'] }),
    ]) {
      const { config, model } = planRun(referenceTarget(effectiveSettings({ ...given, seed: 1 })));
      const words = reproLine(config, model).split(' -- ')[1]!.split(' ');
      const repeated = settingsIn(addRunFlags(new Command()).parse(words, { from: 'user' }));
      assert.deepEqual(planRun(referenceTarget(effectiveSettings(repeated))).config, config);
    }
  });

  it('leave the seeds that reveal bugs as they are', () => {
    for (const { bug, options, seed } of pins) {
      const given = withDefaults({ ...options, bug });
      const effective = withDefaults(effectiveOptions(given));
      if (JSON.stringify(effective) === JSON.stringify(given)) continue;
      assert.equal(runTrial(campaignOf(effective), seed).hash, runTrial(campaignOf(given), seed).hash, bug);
    }
  });
});
