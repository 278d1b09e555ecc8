import assert from 'node:assert/strict';
import { nodeIds } from '../../../harness/base/ids.ts';
import { replicasEventOf } from '../../../harness/checkers/objects/behindProxy.ts';
import type { Observed } from '../../../harness/contract/evidence.ts';
import { faultEventsIn } from '../../../harness/contract/faultEvent.ts';
import { withoutHiddenConvergence } from '../../../harness/results/hiddenReplicas.ts';
import type { CheckOutcome } from '../../../harness/verdict/runChecks.ts';
import { defaultConfig } from '../run/defaultConfig.ts';

const levels = ['convergence', 'no-lost-writes'];
const passed = {
  valid: true,
  plan: { levels },
  levels: { held: levels, undecided: [] },
  checkers: new Map(levels.map((level) => [level, { valid: true, anomalies: [] }])),
  deciding: levels,
} as unknown as CheckOutcome;

function converges(isThroughProxy: boolean, observed: object): boolean {
  const event = replicasEventOf(nodeIds(2), [], isThroughProxy);
  const events = faultEventsIn([{ index: 0, timeNs: 0, process: 'nemesis', type: 'info', ...event }]);
  const run = { config: defaultConfig, observed: observed as Observed };
  return withoutHiddenConvergence(passed, events, run).levels.held.includes('convergence');
}

describe('replicas behind a proxy', () => {
  it('are compared by cutting each off only if the proxy uses the links', () => {
    assert.equal(converges(true, { linkMessages: 9 }), true);
    assert.equal(converges(true, { linkMessages: 0 }), false);
    assert.equal(converges(true, { linkMessages: 9, bypass: { from: 'n3', to: 'n1' } }), false);
  });

  it('need no links if they were read directly', () => {
    assert.equal(converges(false, { linkMessages: 0 }), true);
  });
});
