import { History } from '../../../harness/history/columns/history.ts';
import assert from 'node:assert/strict';
import { faultEventsIn } from '../../../harness/contract/faultEvent.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { faultReports, faultWarnings } from '../../../harness/faults/faultReports.ts';
import { faults } from '../../../harness/faults/index.ts';
import { operationsOf, type Op } from '../../../harness/contract/event.ts';
import { Runner } from '../../../harness/run/runner.ts';
import { generateSchedule } from '../../../harness/faults/schedule.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import type { Claim } from '../../../harness/contract/claim.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { register } from '../../../workloads/register.ts';
import { english } from '../../english.ts';
import { described } from './described.ts';
import { ToyRuntime, type ToyOptions } from './toyRuntime.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';

function configOf(changes: Partial<RunConfig> = {}): RunConfig {
  const config: RunConfig = {
    version: 1,
    model: 'toy',
    workload: 'register',
    nodes: 5,
    concurrency: 6,
    rate: 400,
    timeLimitSeconds: 10,
    faults: [],
    faultIntervalSeconds: 2,
    seed: 1,
    network: 'links',
    options: {},
    guarantee: null,
    bug: null,
    schedule: [],
    ...changes,
  };
  const nodes = Array.from({ length: config.nodes }, (_, index) => nodeId(index + 1));
  const schedule = generateSchedule(createPrng(config.seed).fork('schedule'), { ...config, nodes });
  return { ...config, schedule: changes.schedule ?? schedule };
}

interface Driven {
  readonly runner: Runner;
  readonly world: ToyRuntime;
  readonly history: readonly Op[];
}

function drive(config: RunConfig, toy: Partial<ToyOptions> = {}, deduplicates = true): Driven {
  const runner = new Runner(described({ config, workload: register, model: { deduplicates } }));
  const world = new ToyRuntime({ nodes: config.nodes, seed: config.seed, ...toy });
  world.drive(runner, config.timeLimitSeconds * 1000 + 30_000);
  return { runner, world, history: world.history };
}

function isLinearizable(history: readonly Op[]): Validity {
  const checker = register.checker('linearizable');
  assert(checker);
  return checker.check(History.of(history), nodeBudget(5_000_000)).valid;
}

function countOf(history: readonly Op[], type: Op['type']): number {
  return history.filter((op) => op.process !== 'nemesis' && op.type === type).length;
}

const everyFault = faults.map(({ name }) => name);

describe('a run', () => {
  it('completes every operation, is linearizable, and ends on time without faults', () => {
    const { history, world, runner } = drive(configOf());
    assert(countOf(history, 'ok') > 2000);
    assert.equal(countOf(history, 'info'), 0);
    assert.equal(isLinearizable(history), true);
    assert(world.nowNs < 11e9, `ended after ${world.nowNs / 1e9} s`);
    assert.equal(runner.view(world.nowNs).phase, 'done');
  });

  it('numbers its events consecutively in time order, and records before it sends', () => {
    const { history, world } = drive(configOf({ faults: everyFault }));
    history.forEach((op, at) => {
      assert.equal(op.index, at);
      assert(at === 0 || op.timeNs >= (history[at - 1]?.timeNs ?? 0));
    });
    const started = new Set<string>();
    for (const { commands } of world.log)
      for (const command of commands) {
        if (command.kind === 'record' && command.op.type === 'invoke')
          started.add(`${String(command.op.process)}`);
        const client = command.kind === 'send' ? command.request.requestId?.split('/')[0] : undefined;
        if (client !== undefined)
          assert(started.has(client), 'a request left before its invocation was recorded');
      }
  });

  for (const seed of [1, 2, 3])
    it(`is linearizable, makes progress and ends healed under all faults (seed ${seed})`, () => {
      const config = configOf({ seed, faults: everyFault });
      const { history, world } = drive(config, { lostResponses: 0.01 });
      assert.equal(isLinearizable(history), true);
      assert(countOf(history, 'ok') > 1000, `${countOf(history, 'ok')} were acknowledged`);
      assert.deepEqual([[...world.down], [...world.paused]], [[], []]);
      assert([...world.links.values()].every(({ mode, delayMs }) => mode === 'pass' && delayMs === 0));
      const reports = faultReports(history, config);
      assert(Object.values(reports).some(({ leaderHit }) => leaderHit > 0));
    });

  it('retires a process whose operation ended in info', () => {
    const { history } = drive(configOf({ faults: ['kill', 'pause'] }), { lostResponses: 0.05 }, false);
    assert(countOf(history, 'info') > 10);
    const retired = new Set<Op['process']>();
    for (const op of history) {
      assert(!retired.has(op.process), `process ${op.process} acts after an info`);
      if (op.type === 'info' && op.process !== 'nemesis') retired.add(op.process);
    }
    assert.equal(isLinearizable(history), true);
  });

  it('retries indeterminate writes if the system deduplicates, so that they complete', () => {
    const { history, runner, world } = drive(configOf(), { lostResponses: 0.05 });
    assert.equal(countOf(history, 'info'), 0);
    const { probes } = runner.view(world.nowNs);
    assert((probes['retries'] ?? 0) > 50);
    assert((probes['duplicates'] ?? 0) > 50);
    assert.equal(isLinearizable(history), true);
  });

  it('detects, even without faults, a system that falsely claims to deduplicate', () => {
    const { history } = drive(configOf(), { forgetsRequestIds: true });
    assert.equal(isLinearizable(history), false);
  });

  it('reads every key at the end, after everything was healed', () => {
    const { history } = drive(configOf({ faults: ['partition'] }));
    const healed = history.findIndex(({ f }) => f === 'heal');
    const finalReads = operationsOf(history).filter(({ invocation }) => invocation.index > healed);
    assert(finalReads.length > 0);
    assert(finalReads.every(({ invocation }) => invocation.f === 'read'));
    const written = new Set(history.flatMap(({ key }) => key ?? []));
    const read = new Set(
      finalReads.flatMap(({ invocation, completion }) =>
        completion?.type === 'ok' ? (invocation.key ?? []) : [],
      ),
    );
    assert(read.size >= Math.min(written.size, 300), `${read.size} of ${written.size} keys were read`);
  });

  it('keeps to the requested rate', () => {
    const { history } = drive(configOf({ rate: 100 }));
    const invoked = history.filter(({ type, timeNs }) => type === 'invoke' && timeNs < 10e9).length;
    assert(invoked > 900 && invoked < 1100, `${invoked} operations in 10 s`);
  });

  it('gives the same commands for the same reports', () => {
    const config = configOf({ seed: 7, faults: everyFault });
    const { world } = drive(config, { lostResponses: 0.02 });
    const again = new Runner(described({ config, workload: register, model: { deduplicates: true } }));
    for (const { report, nowNs, commands } of world.log) assert.deepEqual(again.on(report, nowNs), commands);
  });
});

describe('a run ends', () => {
  it('when the runtime never responds', () => {
    const { world, history } = drive(configOf({ faults: everyFault, nodes: 3 }), { silent: true });
    assert(world.nowNs < 42e9, `ended after ${world.nowNs / 1e9} s`);
    assert.equal(countOf(history, 'ok'), 0);
  });

  describe('with a convergence deadline of one minute', () => {
    const claim = (): Claim => ({
      guarantees: ['convergence'],
      because: 'replicas exchange what they have',
      converges: { intervalMs: 500, deadlineMs: 60_000 },
    });
    function ending(toy: Partial<ToyOptions>): Driven {
      const config = configOf({ nodes: 3 });
      const runner = new Runner(
        described({ config, workload: register, model: { deduplicates: true, claim } }),
      );
      const world = new ToyRuntime({ nodes: 3, ...toy }).drive(runner, 100_000);
      return { runner, world, history: world.history };
    }
    const asked = (history: readonly Op[], fromMs: number): readonly Op[] =>
      history.filter(({ type, timeNs }) => type === 'invoke' && timeNs > fromMs * 1e6);

    it('without final reads if no node ever responded', () => {
      const { world, history } = ending({ silent: true });
      assert.ok(world.nowNs < 17e9, `ended after ${world.nowNs / 1e9} s`);
      assert.deepEqual(asked(history, 11_000), []);
    });

    it('after the timeout of the final reads if nodes stop responding', () => {
      const { world, history, runner } = ending({ muteMs: { from: 5000, to: Infinity } });
      // The writes stopped too, and are retried for 15 s.
      assert.ok(world.nowNs < 45e9, `ended after ${world.nowNs / 1e9} s`);
      assert.ok(asked(history, 15_000).length > 0);
      assert.ok(runner.view(world.nowNs).warnings.includes('the final reads timed out'));
    });

    it('only once all nodes agree if they respond late', () => {
      const { world, history, runner } = ending({ muteMs: { from: 5000, to: 20_000 } });
      assert.ok(world.nowNs > 20e9 && world.nowNs < 85e9, `ended after ${world.nowNs / 1e9} s`);
      const read = history.filter(({ type, timeNs }) => type === 'ok' && timeNs > 20e9);
      assert.ok(read.length > 0);
      assert.ok(!runner.view(world.nowNs).warnings.includes('the final reads timed out'));
    });
  });

  it('with a warning when actions are never performed', () => {
    const { world, runner } = drive(configOf({ faults: ['kill', 'pause'] }), { neverPerforms: true });
    assert(world.nowNs < 42e9, `ended after ${world.nowNs / 1e9} s`);
    assert(runner.view(world.nowNs).warnings.some((warning) => /not performed/.test(warning)));
  });

  it('without attributing a late report for a timed-out batch to the next batch', () => {
    const schedule = [0, 1].map((id) => ({
      id,
      fault: 'kill',
      atMs: 1000 + 6000 * id,
      durationMs: 60_000,
      params: { target: 'one' },
      seed: `s${id}`,
    }));
    const config = configOf({ faults: ['kill'], schedule });
    const late = { kind: 'performed' as const, id: 0, problems: ['late word'] };
    const reports = [6100, 7500].map((atMs) => ({ atMs, report: late }));
    const { runner, world } = drive(config, { neverPerforms: true, reports });
    assert.deepEqual(
      runner.view(world.nowNs).warnings.filter((warning) => warning.includes('late word')),
      [],
    );
  });

  it('with final reads that start when no other operation is in flight', () => {
    const config = configOf({ faults: everyFault, timeLimitSeconds: 6 });
    const { history } = drive(config, { lostResponses: 0.2 });
    const healed = history.findLastIndex(({ f }) => f === 'heal');
    const firstRead = history.findIndex(({ type }, at) => at > healed && type === 'invoke');
    const open = operationsOf(history).filter(
      ({ invocation, completion }) =>
        invocation.index < healed && (completion === undefined || completion.index > firstRead),
    );
    assert(firstRead > 0);
    assert.deepEqual(open, []);
  });

  it('immediately when interrupted, healing everything and invoking nothing more', () => {
    const config = configOf({ faults: everyFault });
    const reports = [{ atMs: 4000, report: { kind: 'interrupt' as const } }];
    const { world, history } = drive(config, { reports });
    assert(world.nowNs < 4.5e9, `ended after ${world.nowNs / 1e9} s`);
    assert(history.every(({ type, timeNs }) => type !== 'invoke' || timeNs <= 4e9));
    assert.deepEqual([[...world.down], [...world.paused]], [[], []]);
    assert.equal(history.filter(({ f }) => f === 'heal').length, 1);
  });

  it('when it is interrupted twice, or late', () => {
    const interrupt = { kind: 'interrupt' as const };
    for (const times of [[1000, 1001], [9_999, 10_050], [10_001]]) {
      const reports = times.map((atMs) => ({ atMs, report: interrupt }));
      const { world } = drive(configOf({ faults: ['kill'] }), { reports });
      assert(world.nowNs < 11e9);
    }
  });

  it('when it is interrupted while the cluster keeps rejecting a removed member', () => {
    const removal = { id: 0, fault: 'membership', atMs: 3000, durationMs: 1000, seed: '0' };
    const config = configOf({ schedule: [{ ...removal, params: { mode: 'remove', target: 'one' } }] });
    const membership = {
      remove: () => ({ method: 'GET', path: '/leader' }) as const,
      add: () => ({ method: 'GET', path: '/get/nothing' }) as const,
    };
    const endOf = (reports: ToyOptions['reports'] = []): number => {
      const runner = new Runner(
        described({ config, workload: register, model: { deduplicates: true }, membership }),
      );
      return new ToyRuntime({ nodes: 5, reports }).drive(runner, 40_000).nowNs;
    };
    assert(endOf() > 20e9);
    assert(endOf([{ atMs: 11_000, report: { kind: 'interrupt' } }]) < 12e9);
  });

  it('long before the time limit when its generator is exhausted', () => {
    const short = {
      ...register,
      generator: () => register.finalGenerator({ nodes: 5, concurrency: 6 }, [{ key: 'k1', crashes: 0 }]),
    };
    const runner = new Runner(
      described({ config: configOf(), workload: short, model: { deduplicates: true } }),
    );
    const world = new ToyRuntime({ nodes: 5 }).drive(runner, 20_000);
    assert(world.nowNs < 2e9);
  });
});

describe('a node that exits on its own', () => {
  const exited = { kind: 'exited' as const, node: nodeId(2), why: 'exit code 7' };

  it('is recorded, left down, and started when everything is healed', () => {
    const config = configOf();
    const runner = new Runner(described({ config, workload: register, model: { deduplicates: true } }));
    const world = new ToyRuntime({ nodes: 5, reports: [{ atMs: 3000, report: exited }] });
    world.down.add(nodeId(2));
    world.drive(runner, 30_000);
    assert.deepEqual(world.performed, [{ kind: 'start', node: 'n2' }]);
    const [event] = world.history.filter(({ f }) => f === 'node-exited');
    assert.deepEqual(event?.value, { node: 'n2', why: 'exit code 7' });
    const warning = 'node n2 exited on its own: exit code 7';
    assert.deepEqual(runner.view(world.nowNs).warnings, [warning]);
    assert.deepEqual(english(faultWarnings(world.history, {})), [warning]);
  });
});

describe('the view of a run', () => {
  it('shows phase, counts, latencies, leader and active faults during the run', () => {
    const params = { shape: 'isolate-leader', mode: 'hold' };
    // It outlasts the time limit, so that there is something to heal.
    const entry = { id: 0, fault: 'partition', atMs: 2000, durationMs: 60_000, params, seed: 's' };
    const config = configOf({ faults: ['partition'], schedule: [entry] });
    const runner = new Runner(described({ config, workload: register, model: { deduplicates: true } }));
    const views: ReturnType<Runner['view']>[] = [];
    const watched = {
      on: (...args: Parameters<Runner['on']>) => {
        const commands = runner.on(...args);
        views.push(runner.view(args[1]));
        return commands;
      },
    };
    const world = new ToyRuntime({ nodes: 5 }).drive(watched, 30_000);
    const phases = [...new Set(views.map(({ phase }) => phase))];
    assert.deepEqual(phases, ['warm-up', 'faults', 'heal', 'recovery', 'final-reads', 'done']);
    const faulty = views.find(({ activeFaults }) => activeFaults.length > 0);
    assert.match(faulty?.activeFaults[0]?.description ?? '', /^partition isolate-leader n1 \(hold\)$/);
    const last = views.at(-1);
    assert.equal(last?.operations.ok, countOf(world.history, 'ok'));
    assert.equal(last.operations.fail, countOf(world.history, 'fail'));
    assert((last.latencyMs?.p50 ?? 0) > 0.4 && (last.latencyMs?.p50 ?? 0) < 4);
    assert((last.probes['leader-changes'] ?? 0) >= 1);
    assert.notEqual(last.leader, null);
  });
});

describe('a slow restart', () => {
  const on = (id: number, fault: string, node: string, atMs: number, durationMs: number) => {
    return { id, fault, atMs, durationMs, params: { nodes: [node] }, seed: '' };
  };
  // The pause is longer than a restart may take.
  const schedule = [on(0, 'pause', 'n1', 1000, 7000), on(1, 'kill', 'n2', 1200, 300)];
  const system = { name: 'toy', version: null, claim: { guarantees: [], because: '' } };
  const needsOthers = { isReady: ({ paused }: ToyRuntime) => paused.size === 0 };
  /** The events after the first two faults have started, each with its whole second. */
  const eventsOf = (toy: Partial<ToyOptions>, more: typeof schedule = []): string =>
    drive(configOf({ system, rate: 20, schedule: [...schedule, ...more] }), toy)
      .history.filter(({ process, f }) => process === 'nemesis' && f !== 'recovery-write')
      .slice(2)
      .map(({ f, timeNs }) => `${f} ${Math.floor(timeNs / 1e9)}`)
      .join(', ');

  it('does not delay the end of the fault that it waits for, and is not timed meanwhile', () => {
    assert.match(
      eventsOf(needsOthers),
      /^stop-kill 1, (stop-pause 8, node-ready 8|node-ready 8, stop-pause 8), heal 10$/,
    );
  });

  it('lets faults hit other nodes, and one fault wait for its own', () => {
    const more = [
      on(2, 'pause', 'n3', 2000, 100),
      on(3, 'kill', 'n2', 3000, 100),
      on(4, 'kill', 'n2', 4000, 100),
    ];
    assert.match(
      eventsOf(needsOthers, more),
      /^stop-kill 1, start-pause 2, stop-pause 2, unavailable-kill 4, .*node-ready 8, .*start-kill 8, stop-kill 8, heal 10$/,
    );
  });

  it('fails once it has had its time without faults, and is tried again before the cluster counts as healed', () => {
    assert.equal(
      eventsOf({ isReady: ({ nowNs }) => nowNs > 13.1e9 }),
      'stop-kill 1, stop-pause 8, node-not-ready 13, heal 13',
    );
  });

  it('is recorded by node when it fails, whether by its own report or by a timeout', () => {
    const failuresOf = (toy: Partial<ToyOptions>) =>
      faultEventsIn(drive(configOf({ system, rate: 20, schedule }), toy).history)
        .filter(({ problems }) => problems.length > 0)
        .map(({ kind, notStarted }) => [kind, notStarted]);
    assert.deepEqual(failuresOf({ isReady: ({ nowNs }) => nowNs > 13.1e9 }), [['node-not-ready', ['n2']]]);
    assert.deepEqual(failuresOf({ isReady: () => true, startProblems: ['no'] })[0], ['stop', ['n2']]);
  });

  it('does not keep an interrupted run from ending', () => {
    const reports = [{ atMs: 3000, report: { kind: 'interrupt' } }] as const;
    assert.match(eventsOf({ isReady: () => false, reports }), /^stop-kill 1, stop-pause 3, .*heal 11$/);
  });
});
