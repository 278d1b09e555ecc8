import assert from 'node:assert/strict';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { message, withCoded } from '../../../harness/contract/messages/index.ts';
import { unknownReply } from '../../../harness/contract/operationError.ts';
import {
  stallKind,
  type GapCode,
  type InternalFailure,
  type Results,
} from '../../../harness/contract/results.ts';
import { claimsToSurvive, claimsToSurviveAll } from '../../../harness/faults/survival.ts';
import { withoutFailure } from '../../../harness/results/internalFailure.ts';
import { judge, judgement, type JudgedPlan } from '../../../harness/results/judge.ts';
import { decidingVerdicts, standingOf, type Standing } from '../../../harness/results/standing.ts';
import { upgradeResults } from '../../../harness/store/upgrade.ts';
import { replyPatternsIn } from '../../../harness/targets/submission/replyPatterns.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import { call, event, fault, heal, read, times, write, type Step } from './evidence/runs.ts';
import {
  crash,
  judged,
  noRecovery,
  partition,
  recorded,
  runPlan,
  runs,
  sampled,
  seedPlan,
  twoLeaders,
  untestable,
  working,
  type RunName,
} from './recordedRuns.ts';

const codesOf = ({ gaps }: Results): readonly GapCode[] => gaps.map(({ code }) => code);
const invariantReason = 'election-safety: n1 and n2 both lead term 2';

describe('the judge', () => {
  const table: Readonly<Record<RunName, readonly [Standing, ...GapCode[]]>> = {
    correct: ['held'],
    stale: ['violated'],
    invariant: ['violated'],
    staleAndInvariant: ['violated'],
    crashed: ['violated', 'no-fault'],
    abandoned: ['abandoned', 'no-end'],
    staleAndAbandoned: ['violated', 'no-end'],
    noFault: ['undecided', 'no-fault'],
    noWrite: ['vacuous', 'no-success'],
    neverWorked: ['unresponsive', 'no-success', 'no-final'],
    stuck: ['stuck', 'no-write'],
    stuckAfterTrap: ['stuck', 'no-write'],
    unreadable: ['stuck', 'no-final'],
    silentNode: ['unresponsive', 'no-response'],
    notRestarted: ['stuck', 'no-restart'],
    notUnderstood: ['broken'],
  };
  for (const [name, expected] of Object.entries(table))
    it(`finds the run "${name}" ${expected[0]}, with any effort`, () => {
      const run = runs[name as RunName];
      const brief = judge(runPlan(), run, { budget: nodeBudget(100_000), isBrief: true });
      for (const results of [judged(run), brief])
        assert.deepEqual([standingOf(results), ...codesOf(results)], expected);
    });

  it('says that a value is that of a probe, unless a client wrote it too or no probe had it', () => {
    const probeWrites = [{ key: 'probe999999', first: 900_000, last: 900_020 }];
    const observed = { ordered: {}, applied: {}, linkMessages: 1, probeWrites };
    const reasonOf = (...steps: Step[]) => judged(recorded([...working, ...steps], { observed })).reasons[0];
    assert.match(reasonOf(read(900_019))!, /Ordeal itself wrote 900019 to another key, probe999999/);
    assert.doesNotMatch(reasonOf(read(900_021))!, /Ordeal/);
    assert.doesNotMatch(reasonOf(write(900_019), write(2), read(900_019))!, /Ordeal/);
  });

  it('leaves the faults of a seed to its campaign', () => {
    assert.equal(judged(runs.noFault, seedPlan()).valid, true);
  });

  it('requires recovery only if the system claims to survive every injected fault', () => {
    const plan = runPlan();
    const fragile = described({ ...plan, model: { ...plan.model, survives: () => ['partitions'] as const } });
    const killedToo = recorded([...working, partition, fault('kill'), heal, read(1), noRecovery]);
    assert.deepEqual(codesOf(judged(killedToo, plan)), ['no-write']);
    assert.deepEqual(codesOf(judged(runs.stuck, fragile)), ['no-write']);
    assert.deepEqual(codesOf(judged(killedToo, fragile)), []);
    assert.deepEqual(codesOf(judged(runs.stuckAfterTrap, fragile)), []);
  });

  it('withdraws a level only if a gap is the reason why it held', () => {
    const holds = (name: RunName): readonly boolean[] => {
      const { held } = judged(runs[name]).guarantee;
      return [held.includes('linearizable'), held.includes('sequential')];
    };
    assert.deepEqual(holds('stuck'), [true, true]);
    assert.deepEqual(holds('unreadable'), [false, true]);
    assert.deepEqual(holds('noWrite'), [false, false]);
  });

  it('names a failure inside the cluster first, and keeps a violation in the history', () => {
    const { internalFailure, reasons } = judged(runs.staleAndInvariant);
    assert.deepEqual(internalFailure, twoLeaders);
    assert.deepEqual(reasons, [invariantReason, ...judged(runs.stale).reasons]);
    assert.deepEqual(judged({ ...runs.stuck, failure: twoLeaders }).reasons, [invariantReason]);
  });

  it('names a stall only if the history has no violation, and otherwise warns of it', () => {
    const failure = { ...twoLeaders, kind: stallKind, explanation: 'no write succeeded' };
    assert.deepEqual(judged({ ...runs.stuck, failure }).reasons, ['stall: no write succeeded']);
    const plain = judged(runs.stale);
    const { reasons, internalFailure, warnings } = judged({ ...runs.stale, failure });
    assert.deepEqual([reasons, internalFailure], [plain.reasons, undefined]);
    assert.deepEqual(warnings, [...plain.warnings, 'the system also stalled: no write succeeded']);
  });

  it('warns that a stall could go unnoticed, unless it found a violation', () => {
    const doubt = message('progress-not-demanded', { why: 'it is not claimed' });
    const firstWarning = (name: RunName): string | undefined =>
      judged({ ...runs[name], warnings: [doubt, 'another'] }).warnings[0];
    const names = ['correct', 'stuck', 'stale', 'invariant'] as const;
    assert.deepEqual(names.map(firstWarning), [doubt.text, doubt.text, 'another', 'another']);
  });

  it('reports the faults that a test function injected, and does not warn that they had no effect', () => {
    const plan = runPlan();
    const run = recorded([...working, fault('pause'), heal, read(1)]);
    const { faults, warnings } = judged(run, {
      ...plan,
      workload: { ...plan.workload, isTestFunction: true },
    });
    assert.deepEqual([Object.keys(faults), warnings], [['pause'], []]);
  });

  it('checks no operation of a program that could not be tested, whatever the question', () => {
    const plan = described({ ...runPlan(), claim: { guarantees: ['linearizable'], because: '' } });
    const effort = { budget: nodeBudget(100_000), isBrief: true };
    const asked = judgement(plan, runs.stale, effort).outcome;
    for (const question of [undefined, { history: asked.history, spec: undefined, plan: asked.plan }]) {
      const { outcome } = judgement({ ...plan, question }, runs.notUnderstood, effort);
      assert.deepEqual([[...outcome.history.ops()], outcome.plan.gaps], [[], []]);
    }
  });

  it('gives the disturbance as the gap in the checks of a program that could not be tested', () => {
    const plan = described({ ...runPlan(), claim: { guarantees: ['linearizable'], because: '' } });
    const disturbances = [{ kind: 'suspended', timeNs: 0, lengthMs: 20_000 }] as const;
    const run = { ...untestable('start'), disturbances };
    const { results, outcome } = judgement(plan, run, { budget: nodeBudget(100_000) });
    assert.deepEqual([codesOf(results), outcome.plan.gaps], [['disturbed'], results.gaps]);
  });

  it('withholds a pass if a reply that could not be read may hide a violation', () => {
    const replyPatterns = replyPatternsIn('adapter.mjs', 'const replies = {\n  found: [/^<value>$/],\n};')!;
    const observed = { ordered: {}, applied: {}, linkMessages: 1, replyPatterns };
    const verdictWith = (reply: string, last = 2) => {
      const unread = read(null, { error: `503 ${unknownReply(reply)}` });
      const steps = [...working, write(2), unread, heal, read(last)];
      const results = judged(recorded(steps, { observed }), seedPlan());
      return [results.valid, ...codesOf(results)];
    };
    assert.deepEqual(verdictWith('1 (cached)'), ['unknown', 'unread-replies']);
    assert.deepEqual(verdictWith('2 (cached)'), [true]);
    assert.deepEqual(verdictWith('1 (cached)', 1), [false]);
  });

  it('does not judge the responses of a program that misunderstood its requests', () => {
    const { valid, reasons, guarantee, operations, faults, warnings } = judged(runs.notUnderstood);
    assert.deepEqual(
      [valid, reasons, guarantee.violated, operations.ok, faults, warnings],
      ['unknown', ['it has no such route'], [], 25, {}, []],
    );
  });

  for (const guarantee of ['no-lost-writes', 'convergence'])
    it(`does not take the last reads of an unfinished run for final ones: ${guarantee}`, () => {
      const plan = seedPlan({ model: 'eventual', guarantee });
      const last = read(guarantee === 'convergence' ? 2 : 1, { node: 'n3' });
      const rounds = times(30, [read(1), read(1, { node: 'n2' }), last].flat());
      const steps = [...working, partition, write(2), heal, rounds];
      assert.equal(standingOf(judged(recorded(steps), plan)), 'violated');
      assert.equal(standingOf(judged(recorded(steps, { abandoned: 'a message loop' }), plan)), 'abandoned');
      assert.equal(judged(recorded(steps, { interrupted: true }), plan).valid, 'unknown');
    });

  it('does not take a deletion that is still on its way for a lost one', () => {
    const plan = seedPlan({ model: 'eventual', workload: 'deletion', guarantee: 'no-lost-writes' });
    const round = ['n1', 'n2', 'n3'].flatMap((node) => call('get', null, { node, result: 1 }));
    const steps = [call('put', 1), round, call('delete', null), heal, times(30, round)];
    assert.equal(judged(recorded(steps), plan).checkers['no-lost-writes']?.anomalies[0]?.kind, 'resurrected');
    assert.equal(judged(recorded(steps, { interrupted: true }), plan).valid, 'unknown');
  });

  it('still finds an invented value in an abandoned run', () => {
    const run = recorded([...working, partition, heal, read(7)], { abandoned: 'a message loop' });
    assert.equal(judged(run, seedPlan({ model: 'eventual', guarantee: 'no-lost-writes' })).valid, false);
  });

  it('counts no lost writes in an abandoned run that has another violation', () => {
    const plan = seedPlan({ model: 'eventual', guarantee: 'no-lost-writes' });
    const round = ['n1', 'n2', 'n3'].flatMap((node) => [
      ...read(1, { node }),
      ...read(7, { node, key: 'other' }),
    ]);
    const steps = [...working, partition, write(2), heal, times(30, round)];
    assert.equal(judged(recorded(steps), plan).figures?.lost, 1);
    const { valid, figures } = judged(recorded(steps, { abandoned: 'a message loop' }), plan);
    assert.deepEqual(
      [valid, figures?.lost, figures?.whyNot?.lost],
      [false, null, 'the check gave no verdict'],
    );
  });

  it('does not warn of an unused fault after a violation', () => {
    const warnings = [message('fault-never-injected', { fault: 'kill', detail: '' })];
    const isWarned = (name: RunName): boolean =>
      judged({ ...runs[name], warnings }).warnings.includes(warnings[0]!.text);
    assert.deepEqual([isWarned('correct'), isWarned('stale')], [true, false]);
  });

  it("passes on the runtime's warnings, and adds its own", () => {
    const rows = [
      [runs.correct, []],
      [runs.invariant, []],
      [{ ...runs.stale, sampled }, []],
      [{ ...runs.stale, sampled, failure: crash }, []],
      [runs.staleAndInvariant, [`the nodes' state also violates ${invariantReason}`]],
      [runs.abandoned, ['a message loop']],
      [{ ...runs.correct, warnings: ['a'], sampled: { ...sampled, warnings: ['b'] } }, ['a', 'b']],
      [
        { ...runs.correct, interrupted: true },
        ['interrupted: the run ended early, and only the history so far was checked'],
      ],
    ] as const;
    for (const [run, expected] of rows)
      assert.deepEqual(
        judged(run).warnings.filter((warning) => !warning.includes('the leader')),
        expected,
      );
  });

  it('does not repeat in warnings the error of a node that fails on its own files', () => {
    const exit = (node: string) => event('node-exited', { node, why: 'bad checksum' });
    const failedStart = (notStarted: string[], ...problems: string[]) =>
      event('stop-kill', { notStarted, problems });
    const steps = [
      ...working,
      exit('n2'),
      exit('n3'),
      failedStart(['n2'], 'start: n2 alone'),
      failedStart(['n2', 'n3'], 'start: n2 too', 'start: n3 too'),
      failedStart(['n2'], 'start: n2 again', 'link: denied'),
    ];
    const warningsWith = (failure: InternalFailure) =>
      judged(recorded(steps, { failure }), seedPlan()).warnings;
    const repeating = ['node n2 exited on its own: bad checksum', 'a restart failed: n2 alone'];
    const kept = warningsWith({ ...crash, failedOnFiles: ['n2'] });
    assert.deepEqual(
      warningsWith(crash).filter((warning) => !kept.includes(warning)),
      repeating,
    );
  });

  it('says whether the state was seen, and what it was checked for', () => {
    const found = [undefined, sampled, { ...sampled, hasState: false, invariants: [] }]
      .map((one) => judged({ ...runs.correct, sampled: one }))
      .map(({ hasState, invariants }) => [hasState, invariants]);
    assert.deepEqual(found, [
      [undefined, undefined],
      [true, ['election-safety']],
      [false, undefined],
    ]);
  });

  it('lets the target measure traffic only if the links were counted, or the plan is measured', () => {
    const plan: JudgedPlan = {
      ...runPlan(),
      target: {
        extendResults: (results, { interrupted }) => ({
          ...results,
          probes: { ...results.probes, cut: Number(interrupted) },
        }),
      },
    };
    const run = { ...runs.correct, probes: { elections: 1 } };
    const counted = { ...run, linkCounts: { passed: 7 } };
    assert.deepEqual(judged(run, plan).probes, { elections: 1 });
    assert.deepEqual(judged(run, { ...plan, isMeasured: undefined }).probes, { elections: 1 });
    assert.deepEqual(judged(run, { ...plan, isMeasured: true }).probes, { elections: 1, cut: 0 });
    assert.deepEqual(judged(counted).probes, { elections: 1, passed: 7 });
    assert.deepEqual(judged(counted, plan).probes, { elections: 1, passed: 7, cut: 0 });
  });
});

describe('the verdict on the history alone', () => {
  it('is that of the same run without its failure', () => {
    for (const run of [runs.correct, runs.stale, runs.stuck, runs.noWrite]) {
      const plain = judged(run);
      const restored = withoutFailure(judged({ ...run, failure: twoLeaders }));
      assert.deepEqual(restored, plain.valid === 'unknown' ? withCoded({ ...plain, reasons: [] }) : plain);
      assert.deepEqual(withoutFailure(plain), plain);
    }
  });

  it('ignores levels that nobody claimed, unless old results do not tell them apart', () => {
    const run = recorded([write(1), partition, write(2), read(1), heal, read(2)], { failure: twoLeaders });
    const results = judged(run, runPlan({ guarantee: 'no-lost-writes' }));
    assert(results.guarantee.violated.includes('linearizable'));
    assert.equal(withoutFailure(results).valid, true);
    const { deciding: _, ...old } = results;
    assert.deepEqual(decidingVerdicts(upgradeResults(old)), Object.entries(results.checkers));
  });
});

describe('the faults that a stored run claims to survive', () => {
  const claim = { guarantees: [], because: '' };
  const maelstrom = { program: 'x', args: [], workload: 'lin-kv', topology: 'grid', claim };
  const all = ['partition', 'flaky', 'message', 'pause', 'kill', 'disk'];
  const rows = [
    ['a Maelstrom program', { maelstrom }, all.slice(0, 4)],
    ['a durable Maelstrom program', { maelstrom: { ...maelstrom, isDurable: true } }, all.slice(0, 5)],
    ['a model that is no longer registered', {}, all],
  ] as const;
  for (const [name, config, expected] of rows)
    it(`are known for ${name}`, () => {
      assert.deepEqual(
        all.filter((one) => claimsToSurvive(described({ config: { ...defaultConfig, ...config } }), one)),
        expected,
      );
    });

  it('must include every fault of the run for recovery to be required', () => {
    const mustRecover = (...faults: string[]): boolean =>
      claimsToSurviveAll(described({ config: { ...defaultConfig, maelstrom, faults } }));
    assert.deepEqual([mustRecover('partition', 'pause'), mustRecover('partition', 'kill')], [true, false]);
  });

  it('are all that a database accepts', () => {
    const config = { ...defaultConfig, system: { given: 'etcd', version: null, claim } };
    assert(claimsToSurvive(described({ config, model: { survives: () => [] } }), 'disk'));
  });
});
