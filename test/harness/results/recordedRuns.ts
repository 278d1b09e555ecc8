/** One small recorded run of each standing, and the plans that they follow. */
import assert from 'node:assert/strict';
import type { Recorded } from '../../../harness/contract/recorded.ts';
import type { InternalFailure, Problem, Results } from '../../../harness/contract/results.ts';
import { campaignOf, withDefaults, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { planTrial, type TrialPlan } from '../../../harness/campaign/trials/trialPlan.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { judge, type JudgedPlan } from '../../../harness/results/judge.ts';
import type { Simulated } from '../../../harness/simulator/simulation.ts';
import { event, fault, heal, historyOf, read, times, write, type Step } from './evidence/runs.ts';

export const options = withDefaults({ model: 'raft', workload: 'register', nodes: 3, faults: 'partition' });

/** The plan of one seed among many. */
export function seedPlan(more: Partial<CampaignOptions> = {}, seed = 1): TrialPlan {
  return planTrial(campaignOf({ ...options, ...more }), seed);
}

/** The plan of a run that stands alone. */
export function runPlan(more?: Partial<CampaignOptions>): TrialPlan {
  const { inCampaign: _, ...plan } = seedPlan(more);
  return plan;
}

export function recorded(steps: readonly Step[], more: Partial<Recorded> = {}): Simulated {
  return { history: historyOf(steps), failure: null, probes: {}, steps: 0, hash: '0', timeNs: 0, ...more };
}

/** The full results. */
export function judged(run: Recorded, plan: JudgedPlan = runPlan()): Results {
  const results = judge(plan, run, { budget: nodeBudget(1_000_000) });
  assert.deepEqual(schemaProblems('results', results), []);
  return results;
}

export const twoLeaders: InternalFailure = {
  kind: 'election-safety',
  node: 'n2',
  timeNs: 5e8,
  explanation: 'n1 and n2 both lead term 2',
};
export const crash: InternalFailure = {
  ...twoLeaders,
  kind: 'crash',
  explanation: 'n2 threw\n  at node.js:1',
};
export const sampled = { hasState: true, invariants: ['election-safety'], warnings: [] };

export const untestable = (kind: Problem['kind'], explanation = 'it failed\n  details'): Simulated =>
  recorded([], { problem: { kind, explanation } });

const rejected = { error: '500' };
export const partition = fault('partition', {}, read(1));
export const noRecovery = event('recovery-write', { ok: false, node: 'n1', error: 'timeout' });
/** With enough successes to earn points. */
export const working = [write(1), times(20, read(1))];
const correct = [...working, partition, heal, read(1)];
const stale = [...working, partition, write(2), read(1), heal, read(2)];
export const silenceOf = (node: string): Step => times(3, read(null, { node, error: 'timeout' }));
export const readOnly = [write(1, rejected), fault('partition', {}, read(null)), heal, read(null)];

export const runs = {
  correct: recorded(correct),
  stale: recorded(stale),
  invariant: recorded(correct, { failure: twoLeaders, sampled }),
  staleAndInvariant: recorded(stale, { failure: twoLeaders, sampled }),
  crashed: recorded(working, { failure: crash }),
  abandoned: recorded(correct, { abandoned: 'a message loop' }),
  staleAndAbandoned: recorded(stale, { abandoned: 'a message loop' }),
  noFault: recorded([...working, heal, read(1)]),
  noWrite: recorded(readOnly),
  neverWorked: recorded([write(1), read(null, rejected), fault('partition'), heal, read(null, rejected)]),
  stuck: recorded([...correct, noRecovery]),
  stuckAfterTrap: recorded([...working, partition, fault('message'), heal, read(1), noRecovery]),
  unreadable: recorded([...working, partition, heal, read(null, rejected)]),
  silentNode: recorded([silenceOf('n2'), ...correct]),
  notRestarted: notRestarted('bad checksum'),
  notUnderstood: recorded(stale, { problem: { kind: 'api', explanation: 'it has no such route\n  GET /x' } }),
};

export type RunName = keyof typeof runs;

/** No write succeeds, and n2 responds to no client. `toProbe` has the nodes that responded to a probe. */
export function outage(
  steps: readonly Step[] = readOnly,
  toProbe: Record<string, number> = { n2: 1 },
): Simulated {
  const effects = { 'link-cut': 1 };
  const observed = {
    ordered: effects,
    applied: effects,
    linkMessages: 9,
    lastResponses: { toClient: {}, toProbe },
  };
  return recorded([silenceOf('n2'), ...steps], { observed });
}

/** n2 exits with this error when it is started again. */
export function notRestarted(why: string): Simulated {
  const exit = event('node-exited', { node: 'n2', why });
  return recorded([...working, partition, exit, event('heal', { started: ['n2'] }), exit, read(1)]);
}
