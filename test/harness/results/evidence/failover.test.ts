import assert from 'node:assert/strict';
import type { Observed } from '../../../../harness/contract/evidence.ts';
import type { FailoverReport } from '../../../../harness/contract/failover.ts';
import { heldEntries } from '../../../../harness/faults/heldFault.ts';
import type { CheckRunInput } from '../../../../harness/results/checkRun.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { event, fault, heal, read, resultsOf, write, type Step } from './runs.ts';

const timed = {
  ...defaultConfig,
  faults: ['partition', 'pause'],
  schedule: [],
  failover: 'required',
} as const;
const config = { ...timed, schedule: heldEntries([{ fault: 'partition', params: {} }], timed) };
const effects = { 'link-cut': 1, 'node-paused': 1 };
const leader = { isNamed: true, isKnown: true, changes: 0 };
const observed: Observed = { ordered: effects, applied: effects, linkMessages: 1, leader };
const ended = (outcome: string): Step => event('failover', { outcome });
const kept = [fault('partition'), ended('kept')];

type Row = readonly [
  title: string,
  held: readonly Step[],
  more: Partial<CheckRunInput>,
  untested: FailoverReport['untested'],
  leavesGap: boolean,
];

describe('the evidence of a failover, after a held fault that', () => {
  const replaced = { observed: { ...observed, leader: { ...leader, changes: 1 } } };
  const leaderless = { observed: { ...observed, leader: { ...leader, isKnown: false } } };
  const bypassed = { observed: { ...observed, bypass: { from: 'n1', to: 'n2' } } } as const;
  const failed = event('start-partition', { entry: 0, changed: true, problems: ['refused'] });
  const rows: readonly Row[] = [
    ['replaced the leader', [fault('partition'), ended('replaced')], replaced, undefined, false],
    ['was not needed', [], replaced, undefined, false],
    ['was held to its limit', kept, {}, 'kept', false],
    ['could not reach the leader', [ended('out-of-reach')], {}, 'no-fault', false],
    ['had no leader to remove', [], leaderless, 'no-leader', false],
    ['was not planned', [], { config: timed }, 'too-short', false],
    [
      'the timing of the user left out',
      [],
      { config: { ...config, failover: 'own-timing' } },
      'own-timing',
      false,
    ],
    ['never started', [], {}, 'too-short', true],
    ['could not be injected', [fault('partition'), failed], {}, 'too-short', true],
    ['cut links that nobody uses', kept, { observed: { ...observed, linkMessages: 0 } }, 'kept', true],
    ['cut links that the nodes bypass', kept, bypassed, 'kept', true],
  ];
  for (const [title, held, more, untested, leavesGap] of rows)
    it(`${title}, ${leavesGap ? 'is missing' : 'suffices'}`, () => {
      const steps = [fault('pause'), ...held, write(1), heal, read(1)];
      const { valid, failover, gaps } = resultsOf(steps, { config, observed, ...more });
      const ofFailover = gaps.filter(({ code }) => code === 'no-situation');
      assert.deepEqual(
        [valid, failover?.untested, ofFailover.map(({ owner, faults }) => ({ owner, faults }))],
        leavesGap ? ['unknown', untested, [{ owner: 'setup', faults: ['partition'] }]] : [true, untested, []],
      );
    });
});
