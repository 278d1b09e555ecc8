/** What single seeds report about failovers, and how a campaign adds that up. */
import assert from 'node:assert/strict';
import type { FailoverReport } from '../../../../harness/contract/failover.ts';
import { message, type Phrase } from '../../../../harness/contract/messages/index.ts';
import { heldEntries } from '../../../../harness/faults/heldFault.ts';
import {
  combinedFailover,
  failoverReport,
  failoverSightings,
} from '../../../../harness/results/evidence/failover.ts';
import type { RunFacts } from '../../../../harness/results/evidence/scene.ts';
import { described } from '../../run/described.ts';
import { event, fault, type Step } from './runs.ts';
import { assertSame, config, observing, sceneOf } from './scenes.ts';

const leader = { isNamed: true, isKnown: true, changes: 0 };
const run: RunFacts = { ...observing({ leader }), config: { ...config, failover: 'required' } };

describe('a failover in a run whose links carried nothing', () => {
  const held = heldEntries([{ fault: 'kill', params: {} }], config);
  const schedule = [{ ...held[0]!, fault: 'pause', params: {} }, ...held];
  const replaced = { ...observing({ leader: { ...leader, changes: 1 } }), config: run.config };
  const kept = event('failover', { outcome: 'kept' });
  const seen = [{ seen: 1, due: 1 }];
  const missed = (due: number, text: Phrase, more = {}) => [
    { seen: 0, due, otherwise: { code: 'no-situation', text, ...more } },
  ];
  const rows: readonly (readonly [string, Partial<RunFacts>, unknown, ...Step[]])[] = [
    ['is seen if the leader changed', replaced, seen, fault('partition')],
    ['is seen if a kill was held to its limit', {}, seen, fault('partition'), fault('kill'), kept],
    [
      'is due in full if a partition was',
      {},
      missed(2, message('leader-not-cut-off'), { faults: ['partition'] }),
      fault('partition'),
      kept,
    ],
    [
      'is due in full if the held fault never started',
      { config: { ...run.config, schedule } },
      missed(2, message('leader-not-removed'), { faults: ['kill'] }),
    ],
    ['is due in part without a held fault', {}, missed(1, message('faults-too-short', { seconds: 60 }))],
    ['is not due after an interruption', { interrupted: true }, []],
    ['is not due if the configuration asks for none', { config }, []],
  ];
  for (const [title, more, expected, ...steps] of rows)
    it(title, () => assertSame(failoverSightings(sceneOf(steps, { run: { ...run, ...more } })), expected));
});

describe('the report on failovers', () => {
  const untested = (reason: NonNullable<FailoverReport['untested']>) => ({
    leaderChanges: 0,
    untested: reason,
  });

  it('is absent if no leader was watched', () =>
    assert.equal(failoverReport(described({ config: run.config }), []), undefined));

  it("takes an interruption for the user's own timing", () =>
    assert.deepEqual(failoverReport(described({ ...run, interrupted: true }), []), untested('own-timing')));

  it('starts as that of the first seed', () => {
    for (const first of [untested('no-fault'), { leaderChanges: 2 }, { leaderChanges: 0 }])
      assert.deepEqual(combinedFailover(undefined, first), first);
  });

  for (const [title, one, other, sum] of [
    ['adds up the changes', { leaderChanges: 1 }, { leaderChanges: 2 }, { leaderChanges: 3 }],
    ['has no reason once a leader changed', untested('kept'), { leaderChanges: 1 }, { leaderChanges: 1 }],
    ['keeps the most telling reason', untested('no-leader'), untested('too-short'), untested('too-short')],
  ] as const)
    it(title, () =>
      assert.deepEqual([combinedFailover(one, other), combinedFailover(other, one)], [sum, sum]),
    );
});
