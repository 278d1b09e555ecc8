/** What the `generate`, `final` and checkers of a user's test can see and do. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { customOperations } from '../../../../harness/bench/load/customOperations.ts';
import { operationsOf } from '../../../../harness/contract/event.ts';
import {
  defineTest,
  NotApplied,
  type RunCheck,
  type TestClient,
  type TimedOperation,
} from '../../../../harness/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { allAtOnce, plan, runnerIn } from './inProcess.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { upgradeConfig, upgradeOwnFaults } from '../../../../harness/store/upgrade.ts';

const cluster = { nodes: ['http://one.invalid'], connect: () => null };

/** `take` runs before each removal, and may throw. */
function queues({ keeps = (_item: number): boolean => true, take = (): void => undefined } = {}) {
  const items = new Map<string, number[]>();
  return defineTest({
    ...cluster,
    operations: {
      put(_, item: number, key) {
        if (keeps(item)) items.set(key, [...(items.get(key) ?? []), item]);
      },
      take: (_, __: null, key) => (take(), items.get(key)?.shift() ?? null),
    },
    generate: (_, index) => ({ f: 'put', value: index }),
    final: (done) => (done.at(-1)?.result === null ? null : { f: 'take' }),
    checkers: {
      delivered: (history) =>
        history
          .filter((put) => put.f === 'put' && put.type === 'ok')
          .filter((put) => !history.some((op) => op.key === put.key && op.result === put.value))
          .map((put) => ({ message: `${put.value} was lost`, operations: [put] })),
    },
  });
}

describe('the workload of a user’s test', () => {
  const folder = temporaryFolder();
  const run = runnerIn(folder);

  it('shows generate each client’s own operations and state, across keys and unknown outcomes', async () => {
    const seen: { id: number; key: string; own: number[]; previous: number | undefined; count: number }[] =
      [];
    let calls = 0;
    const { history } = await run(
      {
        ...cluster,
        operations: { call: () => (++calls % 5 === 0 ? assert.fail('reset') : [calls]) },
        generate(_: unknown, __: number, { id, key, history: own, previous, state }: TestClient) {
          const count = Number(state['count'] ?? 0);
          state['count'] = count + 1;
          seen.push({ id, key, own: own.map(({ start }) => start), previous: previous?.start, count });
          for (const { result } of own) if (Array.isArray(result)) result.pop();
          return { f: 'call' };
        },
        checkers: { none: () => [] },
      },
      { concurrency: 4, rate: 0, timeLimit: 1 },
    );
    const invoked = operationsOf(history).map(({ invocation }) => invocation);
    const expected = invoked.slice(0, 400).map(({ process, key }, at) => {
      const id = Number(process) % 4;
      const before = invoked.slice(0, at).filter((op) => Number(op.process) % 4 === id);
      const own = before.filter((op) => op.key === key).map(({ index }) => index);
      return { id, key, own, previous: before.at(-1)?.index, count: before.length };
    });
    assert.deepEqual(seen.slice(0, expected.length), expected);
    assert.ok(expected.some(({ own, previous }) => own.length === 0 && previous !== undefined));
    assert.ok(history.every(({ type, value }) => type !== 'ok' || (value as number[]).length === 1));
  });

  it('is refused by bench if generate takes a client', () => {
    const generate = (_: unknown, __: number, { id }: TestClient) => ({ f: 'put', value: id });
    assert.throws(() => customOperations(plan({ ...queues(), generate }).workload), /takes a client/);
    assert.ok(customOperations(plan(queues()).workload));
  });

  it('gives checkers the times of operations and the faults that were injected', async () => {
    const schedule = join(folder(), 'schedule.json');
    const entries = ['broken', 'calm'].map((fault) => ({ fault, atMs: 50, durationMs: 50 }));
    writeFileSync(schedule, JSON.stringify(entries));
    let given: Parameters<RunCheck> | undefined;
    const sees: RunCheck = (...args) => ((given = args), []);
    const faults = [
      { name: 'broken', start: () => assert.fail('no permission') },
      { name: 'calm', start: () => undefined },
    ];
    const { history } = await run({ ...queues(), faults, checkers: { sees } }, { schedule, timeLimit: 1 });
    const msAt = (index: number): number => (history[index]?.timeNs ?? NaN) / 1e6;
    const [start = 0, end = 0] = ['start-calm', 'stop-calm'].map((f) =>
      history.findIndex((op) => op.f === f),
    );
    const [operations, recorded] = given ?? assert.fail('the checker did not run');
    const details = history[start]?.value;
    assert.deepEqual(recorded.faults, [
      { fault: 'calm', nodes: ['n1'], details, start, end, startMs: msAt(start), endMs: msAt(end) },
    ]);
    assert.ok(operations.length > 0);
    for (const op of operations) assert.deepEqual([op.startMs, op.endMs], [msAt(op.start), msAt(op.end)]);
  });

  it('keeps its own fault that is called like a failing disk, also as release 1.2.0 stored it', async () => {
    const schedule = join(folder(), 'schedule.json');
    writeFileSync(schedule, JSON.stringify([{ fault: 'corrupt', atMs: 50, durationMs: 50 }]));
    const started: string[] = [];
    let seen = '';
    const sees: RunCheck = (_, { faults }) => ((seen = faults[0].fault), []);
    const test = {
      ...queues(),
      faults: [{ name: 'corrupt', start: () => void started.push('corrupt') }],
      checkers: { sees },
    };
    assert.deepEqual(plan(test, { faults: 'corrupt' }).config.faults, ['own-corrupt']);
    const { valid, history } = await run(test, { schedule, timeLimit: 1 });
    assert.deepEqual([valid, started, seen], [true, ['corrupt'], 'corrupt']);

    const { config } = plan(test, { schedule, timeLimit: 1 });
    const released = <T>(value: T): T =>
      JSON.parse(JSON.stringify(value).replaceAll('own-corrupt', 'corrupt')) as T;
    assert.deepEqual(upgradeConfig(released(config)).schedule, config.schedule);
    assert.deepEqual(upgradeConfig(released(config)).faults, ['own-corrupt']);
    const upgraded = upgradeOwnFaults(History.of(released(history)), config);
    assert.deepEqual(
      Array.from(upgraded.ops(), ({ f }) => f),
      history.map(({ f }) => f),
    );
  });

  describe('with a final function', () => {
    it('drains every key, and finds the one item that was lost', async () => {
      const right = await run(queues(), allAtOnce);
      const wrong = await run(queues({ keeps: (item) => item !== 1 }), allAtOnce);
      assert.deepEqual([right.valid, right.reasons], [true, []]);
      const lost = new Set(wrong.checkers['delivered']?.anomalies.map(({ explanation }) => explanation));
      assert.deepEqual([wrong.valid, [...lost]], [false, ['1 was lost']]);
    });

    it('retries an operation that fails, without showing it to the function', async () => {
      let takes = 0;
      const take = (): void => {
        if (++takes === 2) throw new NotApplied('busy');
      };
      const types = new Set<string>();
      const final = (done: readonly TimedOperation[]) => {
        for (const { type } of done) types.add(type);
        return done.at(-1)?.result === null ? null : { f: 'take' };
      };
      const { valid, history } = await run({ ...queues({ take }), final });
      assert.deepEqual([valid, [...types]], [true, ['ok']]);
      assert.equal(history.filter(({ type }) => type === 'fail').length, 1);
    });

    it('neither passes nor reports a loss if the drain does not finish', async () => {
      let takes = 0;
      const take = (): void => {
        if (++takes > 1) throw new NotApplied('busy');
      };
      const spec = { init: 0, step: () => 0 };
      const settings = { concurrency: 1, rate: 50 };
      const endless = { ...queues(), checkers: undefined, spec, finalSeconds: 0.1 };
      const runs = await Promise.all([
        run(queues({ take }), settings),
        run({ ...endless, final: () => ({ f: 'take' }) }, settings),
      ]);
      for (const { valid, reasons } of runs) {
        assert.equal(valid, 'unknown');
        assert.match(reasons.join(), /final did not finish on k0\. .* raise finalSeconds/);
      }
    }).timeout(60_000);
  });
});
