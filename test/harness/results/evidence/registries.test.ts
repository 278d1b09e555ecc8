/** Every registered fault and checker passes with its evidence, and cannot pass without it. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { Tally } from '../../../../harness/campaign/trials/tally.ts';
import { judgeTrial, runSetupOf, trialOf } from '../../../../harness/campaign/trials/trial.ts';
import type { TrialPlan } from '../../../../harness/campaign/trials/trialPlan.ts';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import { withDefaultEvidence } from '../../../../harness/checkers/evidence.ts';
import { expectations } from '../../../../harness/checkers/expectations.ts';
import { objectCheckers } from '../../../../harness/checkers/objects/index.ts';
import { effectsOf } from '../../../../harness/contract/effects.ts';
import { witnessesOf, type Witness } from '../../../../harness/contract/evidence.ts';
import { guarantees } from '../../../../harness/contract/guarantee.ts';
import type { ClusterAction } from '../../../../harness/contract/runtime.ts';
import type { Validity } from '../../../../harness/contract/verdict.ts';
import { execute } from '../../../../harness/engine/execute.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import { customFault } from '../../../../harness/faults/custom.ts';
import { faults } from '../../../../harness/faults/index.ts';
import { outcomeOf } from '../../../../harness/grading/trials/outcome.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { requiringEvidence } from '../../../../harness/results/evidence/index.ts';
import { stats } from '../../../../harness/results/evidence/successes.ts';
import type { SimCluster } from '../../../../harness/simulator/cluster.ts';
import { startSimulation, type Simulated } from '../../../../harness/simulator/simulation.ts';
import { specNamed, specs } from '../../../../harness/specs/index.ts';
import { createRunFolder } from '../../../../harness/store/runFolder.ts';
import { withPerform } from '../../../../harness/targets/deployment/start.ts';
import { checkPlanOf } from '../../../../harness/verdict/checkPlan.ts';
import { checkerOf, measuresOf } from '../../../../harness/verdict/levels.ts';
import { runChecks } from '../../../../harness/verdict/runChecks.ts';
import { modelNamed } from '../../../../nodes/index.ts';
import { workloads } from '../../../../workloads/index.ts';
import { itLong } from '../../../depth.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { described } from '../../run/described.ts';
import { seedPlan } from '../recordedRuns.ts';
import { heal, historyOf, read, times, write, type Step } from './runs.ts';

const harmless = (actions: readonly ClusterAction[]): readonly ClusterAction[] =>
  actions.filter((action) => effectsOf(action).length === 0);

/** The cluster reports success for every action, but performs no harmful one. */
function disarm(cluster: SimCluster): void {
  const original = cluster.perform;
  const perform: typeof original = (actions, ...rest) =>
    original(harmless(actions.filter(({ kind }) => kind !== 'disk')), ...rest);
  Object.assign(cluster, { perform });
}

/** Members are changed by requests, and not by actions. */
function misrouteChanges(cluster: SimCluster): void {
  const ask = cluster.ask.bind(cluster);
  cluster.ask = (node, request, ...rest) =>
    ask(node, request.path.startsWith('/members/') ? { ...request, path: '/nowhere' } : request, ...rest);
}

function planWith(names: string): TrialPlan {
  const plan = seedPlan({ faults: names, profile: 'crash', timeLimit: 6, faultInterval: 2, rate: 40 });
  if (names !== 'rejoin-empty') return plan;
  // Clients forget an erased node. If it were the leader and lived on, they could reach no other.
  const schedule = [{ ...plan.config.schedule[0]!, params: { nodes: ['n2'] } }];
  return { ...plan, config: { ...plan.config, schedule } };
}

function simulated(plan: TrialPlan, tamper?: (cluster: SimCluster) => void): Simulated {
  const simulation = startSimulation({
    ...runSetupOf(plan),
    model: modelNamed('raft')!,
    options: plan.config.options,
    bug: null,
    nodes: [1, 2, 3].map(nodeId),
  });
  tamper?.(simulation.cluster);
  while (!simulation.isOver) simulation.step();
  return simulation.result();
}

/** As a run of its own, and as a campaign of one seed. */
function verdictsOf(plan: TrialPlan, run: Simulated): readonly Validity[] {
  const tally = new Tally();
  tally.add(trialOf(plan, run));
  return [judgeTrial({ ...plan, inCampaign: undefined }, run).valid, tally.summary().valid];
}

async function verdictOnProcesses(fault: string, performed: typeof harmless): Promise<Validity> {
  // After a restart of all nodes, nothing is served until they are up and have elected a leader.
  const faultInterval = fault === 'restart-all' ? 4 : 1;
  const plan = await planTest({
    model: 'raft',
    nodes: 3,
    faults: fault,
    timeLimit: 3 * faultInterval,
    faultInterval,
    rate: 30,
    seed: 1,
  });
  const start: typeof plan.target.start = async (...args) => {
    const system = await plan.target.start(...args);
    const { cluster } = system;
    return { ...system, cluster: withPerform(cluster, (actions) => cluster.perform(performed(actions))) };
  };
  const out = mkdtempSync(join(tmpdir(), 'ordeal-evidence-'));
  try {
    const folder = createRunFolder(plan.config, { out, startedAt: new Date() });
    const observer = { onRecord: () => undefined, onView: () => undefined };
    const context = { signal: new AbortController().signal };
    return judgeTrial(
      plan,
      await execute({ ...plan, target: { ...plan.target, start } }, folder, observer, context),
    ).valid;
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

describe('the evidence of every fault', () => {
  for (const { name } of faults) {
    it(`${name} passes, but not if its injector does nothing`, () => {
      assert.deepEqual(verdictsOf(planWith(name), simulated(planWith(name))), [true, true]);
      const plan = planWith(name);
      const run = simulated(plan, name === 'membership' ? misrouteChanges : disarm);
      assert.deepEqual(verdictsOf(plan, run), ['unknown', 'unknown']);
      const results = judgeTrial({ ...plan, inCampaign: undefined }, run);
      assert.deepEqual(
        results.gaps?.map(({ code, owner }) => [code, owner]),
        [['no-fault', 'setup']],
      );
      assert.equal(results.faults[name]?.effective, false);
      const mark = outcomeOf({ hasFaults: true, options: {} }, results, {
        sawWritten: true,
        isOverloaded: false,
      });
      assert.equal(mark.outcome, 'undecided');
    });

    // Its witness is the cluster's own answer, in both runtimes.
    if (name === 'membership') continue;
    itLong(`${name} does the same on real processes`, async function () {
      this.timeout(120_000);
      assert.equal(await verdictOnProcesses(name, (actions) => actions), true);
      assert.equal(await verdictOnProcesses(name, harmless), 'unknown');
    });
  }

  const ignore = (): number => 0;
  const deafParts: Readonly<Record<string, (cluster: SimCluster) => void>> = {
    partition: ({ network }) => (network.setRule = ignore),
    kill: ({ all }) => all.forEach((host) => (host.kill = ignore)),
    pause: ({ all }) => all.forEach((host) => (host.pause = ignore)),
  };
  for (const [name, tamper] of Object.entries(deafParts))
    it(`other faults do not make up for a ${name} that the links or nodes ignore`, () => {
      const plan = planWith(`${name},clock`);
      const results = judgeTrial(plan, simulated(plan, tamper));
      assert.equal(results.faults['clock']?.effective, true);
      assert.deepEqual([results.valid, results.gaps?.map((gap) => gap.faults)], ['unknown', [[name]]]);
    });
});

const findsNothing: Checker['check'] = () => ({ valid: true, anomalies: [], stats: {} });

const checkers: readonly Checker[] = [
  stats,
  expectations,
  withDefaultEvidence({ name: "a user's checker", meaning: '', check: findsNothing }),
  ...specs.flatMap((spec) => [
    ...guarantees.flatMap((level) => checkerOf(level, { spec }) ?? []),
    ...objectCheckers(spec),
    ...measuresOf({ spec }),
  ]),
  ...workloads.flatMap((workload) => [
    ...guarantees.flatMap((level) => workload.checker(level) ?? []),
    ...workload.always,
    ...Object.values(workload.entails ?? {}).flat(),
  ]),
];

/** The verdict if this checker alone decides, and finds no anomaly: only its evidence can then withhold the pass. */
function verdictWith(checker: Checker, steps: readonly Step[]): Validity {
  const spec = specNamed('register')!;
  const history = History.of(historyOf(steps));
  const plan = { ...checkPlanOf({ spec }, []), always: [{ ...checker, check: findsNothing }] };
  const run = {
    config: { ...defaultConfig, faults: [] },
    observed: { ordered: {}, applied: {}, linkMessages: 1 },
  };
  const effort = { budget: nodeBudget(1000), strongest: 'never' } as const;
  return runChecks(history, requiringEvidence(plan, history, spec, run && described(run)), effort).valid;
}

describe('the evidence of every checker', () => {
  const failing = { error: '500' };
  const main = [read(null), write(1), read(1), heal];
  const finals = [read(1), read(1, { node: 'n2' })];
  /** Each history lacks that witness, and no other. */
  const without: Readonly<Partial<Record<Witness, readonly Step[]>>> = {
    success: [read(null), write(1, failing), heal, ...finals],
    'final-read': [...main, read(null, failing)],
    'usable-read': [times(3, read(null, { node: 'n3', error: '200' })), ...main, ...finals],
    'replica-read': [...main, ...finals, read(null, { node: 'n3', ...failing })],
    'update-seen': [read(null), times(3, write(1)), heal, read(null), read(null, { node: 'n2' })],
  };
  const distinct = new Map(
    checkers.map((one) => [`${one.name} needs [${witnessesOf(one.evidence).join(', ')}]`, one]),
  );
  for (const [title, checker] of distinct)
    it(title, () => {
      assert.equal(verdictWith(checker, [...main, ...finals]), true);
      const missed = Object.entries(without).filter(([, steps]) => verdictWith(checker, steps) === 'unknown');
      assert.deepEqual(missed.map(([witness]) => witness).sort(), witnessesOf(checker.evidence).toSorted());
    });

  it('includes successes and usable reads, unless the checker is known to need less', () => {
    const lacking = (witness: Witness): readonly string[] => {
      const some = checkers.filter(({ evidence }) => !witnessesOf(evidence).includes(witness));
      return [...new Set(some.map(({ name }) => name))].sort();
    };
    assert.deepEqual(lacking('success'), ['staleness']);
    assert.deepEqual(lacking('usable-read'), ['echoes', 'leader-terms', 'staleness', 'stats', 'unique-ids']);
  });
});

describe('the exemptions from evidence', () => {
  it("are a measurement and a user's own fault", () => {
    const exempt = [...checkers, ...faults, customFault('own')].filter(
      ({ evidence }) => 'exempt' in evidence,
    );
    assert.deepEqual([...new Set(exempt.map(({ name }) => name))], ['staleness', 'own']);
  });
});
