import assert from 'node:assert/strict';
import { fieldsOf, type JsonObject } from '../../../harness/base/json.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';
import type { WireRequest } from '../../../harness/contract/wire.ts';
import type { Workload } from '../../../harness/generator/workload.ts';
import { writesIn } from '../../../harness/generator/writes.ts';
import { History } from '../../../harness/history/columns/history.ts';
import type { RunnerOptions } from '../../../harness/run/runnerOptions.ts';
import type { CustomTest } from '../../../harness/targets/custom/defineTest.ts';
import { customWorkload } from '../../../harness/targets/custom/workload.ts';
import { modelNamed } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { workloadNamed } from '../../../workloads/index.ts';
import { register } from '../../../workloads/register.ts';
import { alteredRun, limitMs, type Alter } from './alteredRun.ts';

const raft = modelNamed('raft') as NodeModel;
const faultMs = 2000;
const params = { target: 'one' };
const pause: ScheduleEntry = { id: 0, fault: 'pause', atMs: faultMs, durationMs: 60_000, params, seed: 's' };
const schedule = [pause];

const full: WireOutcome = { kind: 'answer', status: 503, body: { error: 'the disk is full', code: 11 } };

function isWrite({ method, body }: WireRequest): boolean {
  const { txn } = fieldsOf(body);
  return Array.isArray(txn) ? (txn as string[][]).some(([f]) => f !== 'r') : method !== 'GET';
}

/** The leader rejects writes from the time limit until `untilMs`. Its followers still redirect. */
const rejectingUntil =
  (untilMs: number): Alter =>
  ({ request, outcome, nowMs }) => {
    const isRedirect = outcome.kind === 'answer' && outcome.status === 421;
    return isWrite(request) && !isRedirect && nowMs > limitMs && nowMs < untilMs ? full : undefined;
  };

function resultIn(history: readonly Op[]): JsonObject | undefined {
  const event = history.find(({ f }) => f === 'recovery-write');
  return event && fieldsOf(event.value);
}

describe('a write after the faults', () => {
  const onRaft = 'register deletion append list-append rw-register queue bank lock inventory session';
  for (const [model, names] of [
    [raft, onRaft],
    [modelNamed('crdt') as NodeModel, 'set counter'],
  ] as const)
    for (const workload of names.split(' ').map((name) => workloadNamed(name) as Workload)) {
      it(`succeeds for ${workload.name} on ${model.name}, and leaves the verdict alone`, () => {
        const { history, results } = alteredRun(model, workload, { schedule });
        assert.equal(resultIn(history)?.['ok'], true);
        assert.equal(history.at(-1)?.f, 'recovery-write');
        assert.equal(results.valid, true, results.reasons.join());
      });

      it(`fails for ${workload.name} on ${model.name} with the node's error, if writes never work again`, () => {
        const { history } = alteredRun(model, workload, { schedule }, rejectingUntil(Infinity));
        const { ok, error } = resultIn(history) ?? {};
        assert.deepEqual({ ok, error }, { ok: false, error: '503 the disk is full' });
      });
    }

  it('is retried through a slow election', () => {
    const { history, endMs } = alteredRun(raft, register, { schedule }, rejectingUntil(limitMs + 12_000));
    assert.equal(resultIn(history)?.['ok'], true);
    assert.ok(endMs < limitMs + 13_000, `ended after ${endMs} ms`);
  });

  it('is followed on real processes by the wait that proves a stall, as in the simulator', () => {
    const real = { isLive: true, awaitsCatchUp: true };
    const stallOf = (untilMs: number, options: Partial<RunnerOptions>) =>
      alteredRun(raft, register, { schedule }, rejectingUntil(untilMs), options).runner.stall?.explanation;
    assert.match(stallOf(Infinity, real), /^no write succeeded at n1, n2 and n3 for 20 s/);
    assert.match(stallOf(Infinity, { stalls: { atEnd: 'if-stuck' } }), /^no write succeeded .* for 20 s/);
    assert.equal(stallOf(limitMs + 25_000, real), undefined);
    const { runner } = alteredRun(raft, register, { schedule }, rejectingUntil(Infinity), real);
    assert.equal(runner.view(0).stallLimitMs, 20_000);
    // A system that does not claim to survive the faults.
    assert.equal(stallOf(Infinity, { isLive: true }), undefined);
  });

  it('is listed in its event, and in neither the client events nor the counts', () => {
    const { history, runner } = alteredRun(raft, register, { schedule });
    const writes = resultIn(history)?.['writes'] as readonly JsonObject[];
    assert.ok(writes.some(({ type, f }) => type === 'ok' && f !== 'read'));
    const healed = History.of(history).lastNemesisEvent;
    assert.equal(history[healed]?.f, 'heal');
    assert.ok(history.slice(healed).every(({ type, f }) => type !== 'invoke' || f === 'read'));
    assert.ok(history.every(({ index }, at) => index === at));
    assert.equal(runner.view(0).operations.ok, history.filter(({ type }) => type === 'ok').length);
  });

  it('reports a node that it crashes, and keeps the reads before it final', () => {
    let hasExited = false;
    const { history } = alteredRun(raft, register, { schedule }, ({ node, request, nowMs, report }) => {
      if (!isWrite(request) || nowMs < limitMs + 20) return undefined;
      if (!hasExited) report({ kind: 'exited', node, why: 'exit code 1' });
      hasExited = true;
      return { kind: 'refused' };
    });
    assert.equal(resultIn(history)?.['error'], 'exited: exit code 1');
    assert.equal(history[History.of(history).lastNemesisEvent]?.f, 'heal');
  });

  it('is not made without faults, after a write that followed them, or by a workload without writes', () => {
    const leader = workloadNamed('leader') ?? register;
    assert.equal(resultIn(alteredRun(raft, register, {}).history), undefined);
    const early = [{ ...pause, atMs: 1000, durationMs: 100 }];
    assert.equal(resultIn(alteredRun(raft, register, { schedule: early }).history), undefined);
    assert.equal(resultIn(alteredRun(raft, leader, { schedule }).history), undefined);
  });
});

describe('writes that stop without a fault', () => {
  const rejectingIn =
    (fromMs: number, untilMs: number): Alter =>
    ({ request, outcome, nowMs }) =>
      isWrite(request) &&
      outcome.kind === 'answer' &&
      outcome.status !== 421 &&
      nowMs > fromMs &&
      nowMs < untilMs
        ? full
        : undefined;
  const gapsOf = (alter: Alter, changes = {}): unknown =>
    alteredRun(raft, register, changes, alter)
      .results.gaps?.filter(({ code }) => code === 'no-write')
      .map(({ error }) => error);

  it('leave a gap, also after a fault from which the system had recovered', () => {
    const early = { schedule: [{ ...pause, atMs: 700, durationMs: 100 }] };
    for (const changes of [{}, early])
      assert.deepEqual(gapsOf(rejectingIn(1500, Infinity), changes), ['503 the disk is full']);
  });

  it('leave none if a retry succeeds, as under throttling', () => {
    const { history, results } = alteredRun(raft, register, {}, rejectingIn(1500, limitMs + 3000));
    assert.equal(resultIn(history)?.['ok'], true);
    assert.deepEqual(results.gaps, []);
  });
});

describe("the writes among a user's operations", () => {
  function writesOf(calls: Record<string, number | null>, more: object = {}): readonly string[] {
    const operations = Object.fromEntries(Object.keys(calls).map((f) => [f, () => null]));
    const workload = customWorkload(
      { operations, generate: () => null, ...more } as unknown as CustomTest,
      't',
    );
    const history = Object.entries(calls).map(([f, value], index): Op => ({
      index,
      timeNs: 0,
      process: index,
      type: 'invoke',
      f,
      value,
    }));
    return history.filter(writesIn(history, workload)).map(({ f }) => f);
  }

  it('are all but the declared observers', () => {
    const spec = { init: 0, observers: ['get'], step: () => 0 };
    assert.deepEqual(writesOf({ get: 1, put: 1, next: null }, { spec }), ['put', 'next']);
  });

  it('exclude the final operation, unless it is the only one', () => {
    assert.deepEqual(writesOf({ next: null, list: null }, { final: { f: 'list' } }), ['next']);
    assert.deepEqual(writesOf({ next: null }, { final: { f: 'next' } }), ['next']);
  });

  it('are those with an argument, if nothing is declared', () => {
    assert.deepEqual(writesOf({ get: null, put: 1 }), ['put']);
  });
});
