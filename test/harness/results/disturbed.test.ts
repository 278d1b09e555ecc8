import assert from 'node:assert/strict';
import { expectedEvent } from '../../../harness/checkers/expectations.ts';
import { outsideSignalOf, type Disturbance } from '../../../harness/contract/disturbance.ts';
import { localized } from '../../../harness/contract/messages/index.ts';
import type { Recorded } from '../../../harness/contract/recorded.ts';
import { stallKind, type Results } from '../../../harness/contract/results.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { campaignOf, withDefaults } from '../../../harness/campaign/campaign.ts';
import type { JudgedPlan } from '../../../harness/results/judge.ts';
import { isVoided, standingOf } from '../../../harness/results/standing.ts';
import { described } from '../run/described.ts';
import { event, heal, read, times, write } from './evidence/runs.ts';
import {
  crash,
  judged,
  partition,
  recorded,
  runPlan,
  runs,
  seedPlan,
  twoLeaders,
  untestable,
  working,
} from './recordedRuns.ts';

const suspended = (atSeconds: number, lengthMs = 20_000): Disturbance => ({
  kind: 'suspended',
  timeNs: atSeconds * 1e9,
  lengthMs,
});
const killed = (atSeconds: number): Disturbance => ({
  kind: 'node-killed',
  timeNs: atSeconds * 1e9,
  node: 'n2',
  signal: 'SIGKILL',
});
const after = (disturbance: Disturbance, run: Recorded, plan?: JudgedPlan): Results =>
  judged({ ...run, disturbances: [disturbance] }, plan);

function surviving(kind: 'crashes' | 'pauses'): JudgedPlan {
  const plan = runPlan();
  return described({ ...plan, model: { ...plan.model, survives: () => ['partitions', kind] } });
}

describe('the judge of a disturbed run', () => {
  const explained: Readonly<Record<string, Recorded>> = {
    'a pass': runs.correct,
    'a fault that was never injected': runs.noFault,
    'a system that did not recover': runs.stuck,
    'a node that did not restart': runs.notRestarted,
    'a program that did not start': untestable('start'),
    'responses that were not understood': runs.notUnderstood,
    'a stall': { ...runs.stuck, failure: { ...twoLeaders, kind: stallKind } },
    'a failure to restart': { ...runs.correct, failure: crash },
  };
  for (const [name, run] of Object.entries(explained))
    it(`gives the disturbance as the only reason for ${name}`, () => {
      for (const [disturbance, cause] of [
        [suspended(0), /^Ordeal was suspended for 20 s/],
        [killed(0), /^n2 was killed by a SIGKILL/],
      ] as const) {
        const results = after(disturbance, run);
        const { reasons, gaps, warnings, guarantee, problem, disturbances } = results;
        assert.deepEqual([standingOf(results), isVoided(results)], ['undecided', true]);
        assert.deepEqual([reasons.length, gaps.length, warnings.length, guarantee.held], [1, 1, 1, []]);
        assert.deepEqual([problem, disturbances], [undefined, [disturbance]]);
        assert.match(reasons[0]!, cause);
        assert.doesNotMatch(localized(results, 'es').reasons[0]!, cause);
      }
    });

  it('adds up suspensions, and names the nodes of one signal together', () => {
    const disturbances = [suspended(0), killed(21), { ...killed(22), node: 'n3' }, suspended(23, 2000)];
    assert.deepEqual(judged({ ...runs.correct, disturbances }).reasons, [
      'Ordeal was suspended for 22 s; n2 and n3 were killed by a SIGKILL that Ordeal did not send',
    ]);
  });

  it('keeps a stale read and a broken invariant if the system claims to survive such a fault', () => {
    for (const run of [runs.stale, runs.invariant]) {
      const verdicts = (['pauses', 'crashes'] as const).map((kind) =>
        [suspended(0), killed(0)].map((each) => after(each, run, surviving(kind)).valid),
      );
      assert.deepEqual(verdicts, [
        [false, 'unknown'],
        ['unknown', false],
      ]);
    }
  });

  it('says that a violation stands, and does not ask for another run', () => {
    const results = after(killed(0), runs.stale);
    assert.deepEqual([results.reasons, isVoided(results)], [judged(runs.stale).reasons, false]);
    assert.match(results.warnings[0]!, /SIGKILL.*cannot explain/);
  });

  it('keeps a violation that was complete before a kill, unless the node may have been dead by then', () => {
    const staleAt = judged(runs.stale).checkers['linearizable']!.anomalies[0]!.ops.at(-1)! / 10;
    const verdictAt = (seconds: number): unknown =>
      after(killed(seconds), runs.stale, surviving('pauses')).valid;
    assert.deepEqual([verdictAt(staleAt + 2), verdictAt(staleAt + 0.5)], [false, 'unknown']);
  });

  it('counts a lost write only if the nodes had their whole time to recover', () => {
    const plan = seedPlan({ model: 'quorum', guarantee: 'no-lost-writes' });
    const rounds = times(
      30,
      ['n1', 'n2', 'n3'].flatMap((node) => read(1, { node })),
    );
    const run = recorded([...working, partition, write(2), heal, rounds]);
    const healedAt = run.history.find(({ f }) => f === 'heal')!.timeNs / 1e9;
    const verdicts = [killed(1), killed(healedAt + 1), suspended(healedAt - 1)].map(
      (each) => after(each, run, plan).valid,
    );
    assert.deepEqual(verdicts, [false, 'unknown', 'unknown']);
    // It may have used up the time in which the reads are repeated.
    assert.equal(after(suspended(run.history.at(-1)!.timeNs / 1e9 + 0.1), run, plan).valid, 'unknown');
  });

  it('does not blame the program for a request that a directed test expected to succeed', () => {
    const plan = planTrial({ ...campaignOf(withDefaults({ model: 'raft' })), test: 'one-node-down' }, 1);
    const { f, value } = expectedEvent({ op: 4, outcome: 'answer', since: 'a majority of nodes was up' });
    const run = recorded([write(1), read(1), write(2, { error: '503' }), event(f, value), heal, read(1)]);
    assert.equal(judged(run, plan).checkers['expectations']?.anomalies[0]?.kind, 'unanswered');
    for (const each of [killed(0.3), suspended(0.3)]) assert(isVoided(after(each, run, plan)));
  });

  it('lets a long run pass after a short suspension, but never after a kill', () => {
    const run = recorded([...working, partition, heal, times(300, read(1))]);
    const verdicts = [suspended(1, 1100), suspended(1, 1500), killed(1)].map(
      (each) => after(each, run).valid,
    );
    assert.deepEqual(verdicts, [true, 'unknown', 'unknown']);
  });
});

describe('a signal from outside', () => {
  it("is told from a program's own crash and from a limit of the sandbox, also behind a shell", () => {
    const endings = [
      { kind: 'signal', signal: 'SIGKILL' },
      { kind: 'exit', code: 143 },
      { kind: 'signal', signal: 'SIGSEGV' },
      { kind: 'exit', code: 1 },
      { kind: 'limit' },
    ] as const;
    assert.deepEqual(endings.map(outsideSignalOf), ['SIGKILL', 'SIGTERM', undefined, undefined, undefined]);
  });
});
