import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { replaySummary } from '../../../../harness/campaign/replay/summary.ts';
import { summaryOf } from '../../../../harness/campaign/result.ts';
import { referenceSubject, shrinkSeed } from '../../../../harness/campaign/serve.ts';
import { planScenario } from '../../../../harness/campaign/trials/planScenario.ts';
import { planTrial, type TrialPlan } from '../../../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan, trialOf } from '../../../../harness/campaign/trials/trial.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { localized, message } from '../../../../harness/contract/messages/index.ts';
import type { WireOutcome } from '../../../../harness/contract/runtime.ts';
import { missedKey } from '../../../../harness/run/progress/missedWrite.ts';
import { overwrittenValues } from '../../../../harness/run/progress/overwrittenValues.ts';
import type { RunnerOptions } from '../../../../harness/run/runnerOptions.ts';
import { nameOfValue } from '../../../../harness/specs/describe.ts';
import { modelNamed } from '../../../../nodes/index.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import { register } from '../../../../workloads/register.ts';
import { timedCampaignOf } from '../../../timedCampaign.ts';
import { alteredRun, type Alter, type AlteredRun, type Exchange } from '../alteredRun.ts';

describe('a node whose commit index is behind', () => {
  const options = { model: 'leader-follower', set: [], nodes: 3, timeLimit: 1, faults: 'none', rate: 20 };
  const nothing = { journal: [], sends: [], replies: [], timers: [], probes: [] };

  /** These nodes hear nothing from half a second after their start. */
  function deafUntil(plan: TrialPlan<NodeModel>, untilMs: number, deaf = [nodeId(3)]): TrialPlan<NodeModel> {
    const create: NodeModel['create'] = (init) => {
      const core = plan.model.create(init);
      let startMs: number | undefined;
      return {
        status: () => core.status(),
        step(event, now) {
          const ageMs = now.monotonicMs - (startMs ??= now.monotonicMs);
          const isDeaf =
            deaf.includes(init.self) && event.kind === 'message' && ageMs > 500 && ageMs < untilMs;
          return isDeaf ? nothing : core.step(event, now);
        },
      };
    };
    return { ...plan, model: { ...plan.model, create } };
  }
  const planOf = (untilMs: number, set: string[] = []): TrialPlan<NodeModel> =>
    deafUntil(planTrial(timedCampaignOf({ ...options, set }), 1), untilMs);

  it('is a stall if it never catches up, although the others serve', () => {
    const plan = planOf(Infinity);
    const simulated = simulatePlan(plan);
    assert.deepEqual([simulated.failure?.node, simulated.failure?.isLeftBehind], ['n3', true]);
    const { kind, explanation } = trialOf(plan, simulated);
    assert.equal(kind, 'stall');
    assert.match(
      explanation,
      /^n3 did not catch up for \d+ s.*: its commit index stayed at \d+, and n1 had reached \d+/,
    );
  });

  it('leaves the run as it was if it catches up late', () => {
    const plan = planOf(15_000);
    assert.deepEqual(simulatePlan(plan), simulatePlan({ ...plan, awaitsCatchUp: false }));
  });

  /** The leader needs no acknowledgement, so it goes on serving. */
  function majorityBehind(seed: number): TrialPlan<NodeModel> {
    const plan = planTrial(timedCampaignOf({ ...options, set: ['ack=none'] }), seed);
    return deafUntil(plan, Infinity, [nodeId(2), nodeId(3)]);
  }

  it('is unknown if a majority is behind, and keeps its hash', () => {
    const plan = majorityBehind(1);
    const trial = trialOf(plan, simulatePlan(plan));
    assert.deepEqual([trial.outcome, trial.caveats], ['undecided', undefined]);
    assert.match(
      trial.unknown!,
      /^gave up waiting for n2 to catch up after \d+ s: its commit index stayed at \d+, .* At least half of the nodes/,
    );
    assert.equal(trial.hash, simulatePlan({ ...plan, awaitsCatchUp: false }).hash);
    const passed = trialOf(planOf(0), simulatePlan(planOf(0)));
    assert.equal(summaryOf([trial, { ...passed, seed: 2 }]).valid, 'unknown');
  });

  function unseenIn(seed: number) {
    const plan = planTrial(timedCampaignOf(options), seed);
    const caveats = [message('catch-up-no-commit', { node: 'n2' })];
    return trialOf(plan, { ...simulatePlan(plan), caveats });
  }

  it('gets one line in a campaign, however many seeds could not see it and in whichever order', () => {
    const trials = [3, 1, 2].map(unseenIn);
    const unseen = (caveats: readonly string[]): string[] => caveats.filter((one) => one.includes('n2'));
    const summary = summaryOf(trials);
    assert.deepEqual(unseen(summary.caveats), [`3 seeds, first seed 1: ${unseen(trials[1]!.caveats!)[0]}`]);
    assert.deepEqual(summaryOf(trials.toReversed()).caveats, summary.caveats);
    assert.match(unseen(localized(summary, 'es').caveats).join(), /^3 semillas, la primera 1: no se pudo/);
  });

  it('gets one line in a replay, whether its scenario could not see it or only another timing', () => {
    const unseen = unseenIn(1);
    for (const own of [unseen, trialOf(planOf(0), simulatePlan(planOf(0)))]) {
      const exact = { what: 'scenario', trials: [own] } as const;
      const { caveats } = replaySummary([exact, { what: 'timings', trials: [unseen, unseen] }], false, true);
      const lines = caveats.filter((caveat) => caveat.includes('could not check'));
      assert.match(lines.join('\n'), /^seed 1: could not check that n2 [^\n]*$/);
    }
  });

  it('is no stall if the claim does not promise that it catches up', () => {
    assert.equal(simulatePlan(planOf(Infinity, ['failover=highest-log', 'ack=none'])).failure, null);
  });

  it('is not looked for after a change of members, and the trial says so', () => {
    const caveatsIn = (profile: string): unknown => {
      const plan = planTrial(timedCampaignOf({ model: 'raft', set: [], timeLimit: 3, profile }), 1);
      return trialOf(plan, simulatePlan(plan)).caveats;
    };
    assert.deepEqual(caveatsIn('members'), [
      'could not check that every node catches up after a change of members',
    ]);
    assert.equal(caveatsIn('partition'), undefined);
  });

  it('stalls again in its scenario, but not in one from before that was demanded', async () => {
    const reference = await referenceSubject(options);
    const simulate = (plan: TrialPlan<NodeModel>) => simulatePlan(deafUntil(plan, Infinity));
    const campaign = timedCampaignOf(options);
    const scenario = await shrinkSeed({ ...reference, campaign, simulate }, 1, { attempts: 0, steps: 0 });
    assert.equal(simulate(planScenario(campaign, scenario)).failure?.isLeftBehind, true);
    const { demandsCatchUp: _, ...earlier } = scenario;
    assert.equal(simulate(planScenario(campaign, earlier)).failure, null);
  });
});

describe('a node whose copy is behind', () => {
  const model = modelNamed('leader-follower') as NodeModel;
  const missing: WireOutcome = { kind: 'answer', status: 404, body: { error: 'not found' } };
  const current: WireOutcome = { kind: 'answer', status: 200, body: { value: 12_345 } };
  const inVirtualTime = { stalls: {} };

  /** The second node's copy is current. The runner sees no state, and `third` gets the number of probes so far. */
  function runWith(
    third: (exchange: Exchange, probes: number) => WireOutcome | undefined,
    more: Partial<RunnerOptions> = inVirtualTime,
  ): AlteredRun {
    let probes = 0;
    const alter = (exchange: Exchange): WireOutcome | undefined => {
      const { node, request } = exchange;
      if (node === nodeId(1) && JSON.stringify(request).includes('probe999999')) probes++;
      if (request.isOfOwnCopy !== true || node === nodeId(1)) return undefined;
      return node === nodeId(2) ? current : third(exchange, probes);
    };
    return alteredRun(model, register, { timeLimitSeconds: 1, rate: 20 }, alter, {
      ...more,
      awaitsCatchUp: true,
    });
  }

  it('is a stall if it never gets an acknowledged write', () => {
    assert.match(
      runWith(() => missing).runner.stall?.explanation ?? '',
      /^n3 did not .* has k\d+ = null, and n1 has \d+/,
    );
  });

  it('is only a doubt outside virtual time', () => {
    const { runner, endMs } = runWith(() => missing, {});
    assert.equal(runner.stall, undefined);
    assert.match(runner.view(0).warnings.join(), /^n3 did not catch up for 30 s/);
    assert.ok(endMs < 35_000, `${endMs} ms`);
  });

  const correct: Record<string, Parameters<typeof runWith>[0]> = {
    'catches up after a long back-off': ({ nowMs }) => (nowMs < 20_000 ? missing : current),
    'gets one entry with each write': (_, probes) => (probes < 12 ? missing : current),
  };
  for (const [name, third] of Object.entries(correct))
    it(`is not accused if it ${name}`, () => {
      const { runner, commands } = runWith(third);
      assert.ok(commands.some((one) => one.kind === 'send' && one.request.isOfOwnCopy === true));
      assert.deepEqual([runner.stall, runner.view(0).warnings], [undefined, []]);
    });

  /** The warnings of a run that accuses no node. */
  function warningsOf({ runner }: AlteredRun): string {
    assert.equal(runner.stall, undefined);
    return runner.view(0).warnings.join('\n');
  }

  it('is not accused if it has never served a read, which a warning says', () => {
    assert.match(
      warningsOf(runWith(() => undefined)),
      /^could not check that n3 catches up: .*never served a read[^\n]*$/,
    );
  });

  const timeout: WireOutcome = { kind: 'timeout' };
  const isProbe = ({ request }: Exchange, key: string): boolean => JSON.stringify(request).includes(key);
  const runAltered = (
    alter: Alter,
    changes: Partial<RunConfig> = {},
    more: Partial<RunnerOptions> = inVirtualTime,
  ): AlteredRun =>
    alteredRun(model, register, { timeLimitSeconds: 1, rate: 20, ...changes }, alter, {
      ...more,
      awaitsCatchUp: true,
    });

  it('is not accused if no write succeeds meanwhile, which a warning says', () => {
    const run = runAltered((exchange) => {
      if (isProbe(exchange, 'probe999999')) return timeout;
      if (exchange.request.isOfOwnCopy !== true) return undefined;
      return exchange.node === nodeId(3) ? missing : current;
    });
    assert.match(
      warningsOf(run),
      /^gave up waiting for n3 to catch up after \d+ s: it still has .* too few succeeded/,
    );
  });

  it('is not accused if it is still getting further when the time is up, which a warning says', () => {
    const firstAskedMs = new Map<string, number>();
    const run = runAltered(
      ({ node, request, nowMs }) => {
        if (request.isOfOwnCopy !== true) return undefined;
        const key = JSON.stringify(request);
        firstAskedMs.set(key, firstAskedMs.get(key) ?? nowMs);
        return node === nodeId(3) && nowMs < firstAskedMs.get(key)! + 24_000 ? missing : current;
      },
      { rate: 200, timeLimitSeconds: 3 },
      {},
    );
    assert.match(
      warningsOf(run),
      /^gave up waiting for n3 to catch up after 60 s. It was behind, but not stuck/,
    );
  });

  it('cannot be found, as a warning says, if the nodes stop serving their copies', () => {
    let reads = 0;
    const run = runAltered(({ request }) => {
      if (request.isOfOwnCopy !== true) return undefined;
      return ++reads <= 3 ? current : timeout;
    });
    assert.match(warningsOf(run), /^could not check .*: fewer than two served a read of k\d+ within \d+ s/);
  });

  it('cannot be made to miss a write, as a warning says, if none is acknowledged without it', () => {
    const run = runAltered(
      (exchange) => {
        if (isProbe(exchange, missedKey)) return timeout;
        return exchange.request.isOfOwnCopy === true ? current : undefined;
      },
      { faults: ['partition'], failover: 'fixed-leader' },
      {},
    );
    assert.match(warningsOf(run), /^could not check that n3 gets a write that it missed/);
  });

  it('cannot be found, as a warning says, if only the leader serves reads', () => {
    const { runner } = alteredRun(model, register, { timeLimitSeconds: 1, rate: 20 }, undefined, {
      ...inVirtualTime,
      awaitsCatchUp: true,
    });
    assert.equal(runner.stall, undefined);
    assert.match(runner.view(0).warnings.join(), /^could not check that every node catches up: that needs/);
  });

  it('is judged only by values that an acknowledged write has certainly replaced', () => {
    const events = [
      [0, 'invoke', 'write', 1],
      [0, 'ok', 'write', 1],
      [0, 'invoke', 'write', 2],
      [0, 'info', 'write', 2],
      [1, 'invoke', 'write', 3],
      [2, 'invoke', 'cas', [1, 4]],
      [1, 'ok', 'write', 3],
      [2, 'ok', 'cas', [1, 4]],
      [1, 'invoke', 'write', 5],
      [1, 'fail', 'write', 5],
    ] as const;
    const history = events.map(([process, type, f, value], index): Op => ({
      index,
      timeNs: index,
      process,
      type,
      f,
      key: 'x',
      value,
    }));
    assert.deepEqual(overwrittenValues(history), new Map([['x', new Set([null, 1].map(nameOfValue))]]));
    assert.equal(overwrittenValues(history.slice(2, 4)).size, 0);
  });
});
