import assert from 'node:assert/strict';
import { fieldsOf, type Json } from '../../../harness/base/json.ts';
import { referenceSubject, shrinkSeed } from '../../../harness/campaign/serve.ts';
import { planScenario } from '../../../harness/campaign/trials/planScenario.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { simulatePlan, trialOf } from '../../../harness/campaign/trials/trial.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { serviceOf } from '../../../harness/client/profile.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { operationsProfile } from '../../../harness/client/profiles/operations.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Workload } from '../../../harness/generator/workload.ts';
import type { RunnerOptions } from '../../../harness/run/runnerOptions.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import { profileOf } from '../../../harness/targets/maelstrom/asSystem.ts';
import { dialects } from '../../../harness/targets/maelstrom/dialects.ts';
import { check, renderReport } from '../../../harness/index.ts';
import { modelNamed } from '../../../nodes/index.ts';
import { defaultOptions } from '../../../harness/contract/options.ts';
import { releaseByAnother, transferToSelf } from '../../../workloads/edgeCases.ts';
import { workloadNamed, workloads } from '../../../workloads/index.ts';
import { timedCampaignOf } from '../../timedCampaign.ts';
import { checkRun } from '../results/checkedRun.ts';
import { alteredRun, type Alter, type AlteredRun, type Exchange } from './alteredRun.ts';
import { defaultConfig } from './defaultConfig.ts';
import { described } from './described.ts';

type Invocation = Parameters<Workload['action']>[0];
/** Makes a correct system look flawed: returns the operation that it gets instead, if any. */
type Flaw = (op: Invocation, isRepeat: boolean) => Partial<Invocation> | false;

function flawed(workload: Workload, flaw: Flaw): Workload {
  const seen = new Set<string>();
  return {
    ...workload,
    action(op, service) {
      const name = JSON.stringify([op.f, op.key, op.value]);
      const isRepeat = seen.has(name);
      seen.add(name);
      return workload.action({ ...op, ...flaw(op, isRepeat) }, service);
    },
    // The response to a transaction repeats the writes that were asked for.
    completed: (op, result, results) =>
      isEdge(op) && JSON.stringify(op.value).includes('"w"')
        ? op.value
        : workload.completed(op, result, results),
  };
}

const isEdge = (op: Json | Invocation): boolean => /[a-z]1000\d{3}/.test(JSON.stringify(op));
const dropsRepeated =
  (f: string): Flaw =>
  (op, isRepeat) =>
    op.f === f && isRepeat && isEdge(op) && { key: 'elsewhere' };

interface Variation {
  readonly flaw?: Flaw;
  readonly config?: Partial<RunConfig>;
  readonly alter?: Alter;
  readonly options?: Partial<RunnerOptions>;
}

function runOf(model: string, name: string, { flaw, config, alter, options }: Variation = {}): AlteredRun {
  const workload = flawed(workloadNamed(name)!, flaw ?? (() => false));
  const changes = { timeLimitSeconds: 1.5, rate: 30, ...config };
  return alteredRun(modelNamed(model)!, workload, changes, alter, { asksEdgeCases: true, ...options });
}

const kindsIn = ({ results }: AlteredRun): readonly string[] =>
  results.checkers['edge-cases']?.anomalies.map(({ kind }) => kind) ?? [];
const wasAsked = ({ commands }: AlteredRun): boolean =>
  commands.some(
    (command) => command.kind === 'send' && isEdge([command.request.path, command.request.body ?? null]),
  );

describe('edge cases', () => {
  const casTo = (from: Json): Partial<Invocation> => ({ value: [from, 2] });
  const flaws: readonly (readonly [model: string, workload: string, kind: string, flaw: Flaw])[] = [
    ['raft', 'register', 'repeated-value', dropsRepeated('write')],
    ['causal', 'session', 'repeated-value', dropsRepeated('write')],
    [
      'raft',
      'register',
      'cas-on-missing-key',
      (op) => isEdge(op) && JSON.stringify(op.value) === '[1,2]' && casTo(null),
    ],
    [
      'raft',
      'register',
      'cas-from-null',
      (op) => isEdge(op) && JSON.stringify(op.value) === '[null,2]' && casTo(1),
    ],
    ['raft', 'deletion', 'repeated-value', dropsRepeated('put')],
    ['raft', 'append', 'repeated-value', dropsRepeated('append')],
    ['raft', 'queue', 'repeated-value', dropsRepeated('enqueue')],
    ['crdt', 'set', 'added-again', dropsRepeated('add')],
    ['raft', 'lock', 'release-by-another', (op) => isEdge(op) && op.f === 'release' && { value: 'c0' }],
    [
      'raft',
      'bank',
      'transfer-to-self',
      (op) => isEdge(op) && op.f === 'transfer' && { value: { ...fieldsOf(op.value), to: 'elsewhere' } },
    ],
    [
      'raft',
      'rw-register',
      'repeated-value',
      (op, isRepeat) =>
        isEdge(op) &&
        isRepeat &&
        JSON.stringify(op.value).includes('"w"') && { value: [['w', 't1000000', 1]] },
    ],
  ];
  for (const [model, workload, kind, flaw] of flaws)
    it(`find ${kind} in ${workload}, and not in the correct ${model}`, () => {
      const wrong = runOf(model, workload, { flaw });
      assert.deepEqual([wrong.results.valid, kindsIn(wrong)], [false, [kind]]);
      const correct = runOf(model, workload);
      assert.ok(wasAsked(correct));
      assert.deepEqual([kindsIn(correct), correct.runner.caveats], [[], []]);
      assert.ok(!correct.history.some((op) => isEdge([op.key ?? null, op.value])));
    });

  it('quote the operations, and count only for guarantees that define them', () => {
    const { history, results } = runOf('raft', 'register', { flaw: dropsRepeated('write') });
    assert.match(
      results.reasons[0]!,
      /write\(1\) at n\d; read\(\) → 1 at n\d; write\(2\) at n\d; read\(\) → 1 at n\d\./,
    );
    assert.equal(check(history, { spec: 'cas-register', guarantee: 'linearizable' }).valid, false);
    assert.equal(check(history, { spec: 'cas-register', guarantee: 'monotonic-reads' }).valid, true);
  });

  it('refute the levels that define them, although the operations of the history meet those', () => {
    const { history, results } = runOf('raft', 'register', { flaw: dropsRepeated('write') });
    const checked = check(history, { spec: 'cas-register', guarantee: 'strongest' });
    for (const [{ held, violated }, checkers] of [
      [results.guarantee, results.checkers],
      [checked.levels, checked.checkers],
    ] as const)
      for (const level of ['linearizable', 'sequential', 'regular', 'cc'] as const) {
        assert.ok(violated.includes(level) && !held.includes(level), level);
        assert.equal(checkers[level], undefined);
      }
    assert.match(renderReport(checked), /edge-cases/);
  });

  it('refute mutual exclusion if another client releases a lock', () => {
    const flaw: Flaw = (op) => isEdge(op) && op.f === 'release' && { value: 'c0' };
    const { held, violated } = runOf('raft', 'lock', { flaw }).results.guarantee;
    assert.deepEqual([held, violated.includes('mutual-exclusion')], [[], true]);
  });

  it('repeat no value for a client that may rely on unique ones', () => {
    const askedOf = (profile: ApiProfile): readonly string[] =>
      workloads.flatMap(({ name, edgeCases = [] }) =>
        edgeCases.filter((one) => one.canAsk(serviceOf(profile))).map((one) => `${name} ${one.name}`),
      );
    const ofMaelstrom = (dialect: string): ApiProfile =>
      profileOf(dialects.find(({ name }) => name === dialect)!);
    const cas = ['register cas-on-missing-key', 'register cas-from-null'];
    assert.deepEqual(askedOf(operationsProfile), cas);
    assert.deepEqual(askedOf({ ...operationsProfile, name: 'adapter' }), cas);
    assert.ok(askedOf(ofMaelstrom('lin-kv')).includes('register repeated-value'));
    assert.deepEqual(askedOf(ofMaelstrom('kafka')), []);
  });

  it('do not take "not the leader" for a refusal', () => {
    const tries = new Map<string, number>();
    const alter: Alter = ({ request, outcome }) => {
      const name = JSON.stringify([request.path, request.body ?? null]);
      if (!isEdge(name) || outcome.kind !== 'answer' || !name.includes('declined')) return undefined;
      return { kind: 'answer', status: 421, body: { error: 'not the leader' } };
    };
    // The first two tries of each cas never reach the key.
    const flaw: Flaw = (op) => {
      if (!isEdge(op) || op.f !== 'cas') return false;
      tries.set(op.key!, (tries.get(op.key!) ?? 0) + 1);
      return tries.get(op.key!)! <= 2 ? { key: `${op.key}-declined` } : casTo(null);
    };
    assert.deepEqual(kindsIn(runOf('raft', 'register', { alter, flaw })), ['cas-on-missing-key']);
  });

  it('are not asked unless the claim, the checked level and the run all have them', () => {
    assert.ok(!wasAsked(runOf('eventual', 'register')));
    assert.ok(!wasAsked(runOf('eventual', 'register', { config: { guarantee: 'linearizable' } })));
    assert.ok(!wasAsked(runOf('raft', 'register', { config: { guarantee: 'monotonic-reads' } })));
    assert.ok(!wasAsked(runOf('raft', 'register', { options: { asksEdgeCases: false } })));
  });

  it('are not asked of a client that may drop the argument, or send the token of the holder', () => {
    const withRelease = (body: Json): typeof keyValueProfile => ({
      ...keyValueProfile,
      operations: {
        ...keyValueProfile.operations,
        release: { method: 'POST', path: '/release/{key}', body },
      },
    });
    assert.ok(releaseByAnother.canAsk(serviceOf(withRelease({ owner: '{owner}' }))));
    for (const profile of [withRelease({}), withRelease(['{owner}', '{context.token}']), operationsProfile])
      assert.ok(!releaseByAnother.canAsk(serviceOf(profile)));
    assert.ok(!transferToSelf(20).canAsk(serviceOf(operationsProfile)));
  });

  it('start again on another key after an unknown outcome', () => {
    const alter: Alter = ({ request }) =>
      fieldsOf(request.body ?? null)['key'] === 'k1000000' ? { kind: 'timeout' } : undefined;
    const { results } = runOf('raft', 'register', { alter, flaw: dropsRepeated('write') });
    assert.equal(results.checkers['edge-cases']?.anomalies[0]?.key, 'k1000010');
  });

  describe('of a set that may show its own writes late', () => {
    const crdt = modelNamed('crdt')!;
    const lagging: typeof crdt = {
      ...crdt,
      claim: (values) => ({ ...crdt.claim(values), showsOwn: 'eventually' }),
    };
    const empty = { kind: 'answer', status: 200, body: { value: [], elements: [] } } as const;

    /** Each read shows the set as it was `lagMs` before. */
    function runWithLag(lagMs: number, flaw: Flaw = () => false): AlteredRun {
      const reads: Exchange[] = [];
      const alter: Alter = (exchange) => {
        if (!isEdge(exchange.request.path) || exchange.request.method !== 'GET') return undefined;
        reads.push(exchange);
        return reads.findLast(({ nowMs }) => nowMs <= exchange.nowMs - lagMs)?.outcome ?? empty;
      };
      const workload = flawed(workloadNamed('set')!, flaw);
      const changes = { timeLimitSeconds: 1.5, rate: 30 };
      return alteredRun(lagging, workload, changes, alter, { asksEdgeCases: true });
    }

    it('wait for each read', () => {
      const { results, runner } = runWithLag(2000);
      assert.deepEqual([results.valid, runner.caveats], [true, []]);
    });

    it('convict a read that stays wrong until the deadline', () => {
      const run = runWithLag(100, dropsRepeated('add'));
      assert.deepEqual(kindsIn(run), ['added-again']);
      assert.match(run.results.reasons[0]!, /repeated for 10 s/);
    });

    it('are undecided by a stored read that did not wait', () => {
      const { history } = runWithLag(100, dropsRepeated('add'));
      const stored = JSON.stringify(history, (name, value: Json) =>
        name === 'waitedMs' ? undefined : value,
      );
      const results = checkRun(
        described({
          history: JSON.parse(stored) as Op[],
          config: { ...defaultConfig, workload: 'set', nodes: 3 },
          claim: lagging.claim(defaultOptions(crdt)),
          workload: workloadNamed('set')!,
          model: lagging,
          faults: {},
          budget: nodeBudget(2_000_000),
        }),
      );
      assert.equal(results.valid, 'unknown');
      assert.match(results.reasons.join(), /may only have been stale/);
    });
  });

  it('only warn if their keys do not work', () => {
    const run = runOf('raft', 'append', {
      flaw: (op) => isEdge(op) && op.f === 'append' && { key: 'elsewhere' },
    });
    assert.equal(run.results.valid, true);
    assert.match(JSON.stringify(run.runner.caveats), /edge-case-untested/);
  });

  const options = { model: 'raft', set: [], nodes: 3, timeLimit: 1, rate: 30, workload: 'queue' };

  it('leave a seed that passes as it was', () => {
    const plan = planTrial(timedCampaignOf(options), 1);
    assert.equal(plan.asksEdgeCases, true);
    assert.deepEqual(simulatePlan(plan), simulatePlan({ ...plan, asksEdgeCases: false }));
  });

  it('are kept by the shrunk scenario of a seed that they fail', async () => {
    const reference = await referenceSubject(options);
    const simulate = (
      plan: Parameters<typeof reference.simulate>[0],
    ): ReturnType<typeof reference.simulate> =>
      reference.simulate({ ...plan, workload: flawed(plan.workload, dropsRepeated('enqueue')) });
    const subject = { ...reference, campaign: timedCampaignOf(options), simulate };
    const scenario = await shrinkSeed(subject, 1, { attempts: 20, steps: 100_000 });
    const plan = planScenario(subject.campaign, scenario);
    assert.equal(trialOf(plan, await simulate(plan)).kind, 'edge-cases');
  });
});
