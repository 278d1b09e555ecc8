import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { faults, faultsDefault } from '../../../harness/faults/index.ts';
import {
  generateSchedule,
  faultyPhase,
  withoutLeader,
  type ScheduleOptions,
} from '../../../harness/faults/schedule.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';

const nodes = [1, 2, 3, 4, 5].map(nodeId);
const defaults: ScheduleOptions = {
  nodes,
  faults: faultsDefault,
  faultIntervalSeconds: 5,
  timeLimitSeconds: 30,
};

function isAimedAtLeader(params: { readonly [name: string]: unknown }): boolean {
  return params['target'] === 'leader' || params['shape'] === 'isolate-leader';
}

describe('a schedule', () => {
  it('depends on the seed alone, and is plain JSON', () => {
    const schedule = generateSchedule(createPrng(42), defaults);
    assert.deepEqual(generateSchedule(createPrng(42), defaults), schedule);
    assert.deepEqual(JSON.parse(JSON.stringify(schedule)), schedule);
    assert.notDeepEqual(generateSchedule(createPrng(43), defaults), schedule);
  });

  it('stays within the faulty phase, in order, about one mean interval apart', async () => {
    const options = fc.record({
      seed: fc.integer(),
      faults: fc.subarray(
        faults.map(({ name }) => name),
        { minLength: 1 },
      ),
      faultIntervalSeconds: fc.constantFrom(0.5, 1, 5, 20),
      timeLimitSeconds: fc.constantFrom(1, 2, 8, 15, 60, 600),
    });
    await fc.assert(
      fc.property(options, ({ seed, ...rest }) => {
        const { startMs, endMs } = faultyPhase(rest.timeLimitSeconds);
        const schedule = generateSchedule(createPrng(seed), { nodes, ...rest });
        assert(schedule.length >= 1);
        for (const [at, { id, atMs, durationMs }] of schedule.entries()) {
          assert.equal(id, at);
          assert(atMs >= Math.floor(startMs) && durationMs >= 100 && atMs + durationMs <= endMs + 1);
          assert(at === 0 || atMs > (schedule[at - 1]?.atMs ?? 0));
        }
        const expected = (endMs - startMs) / (rest.faultIntervalSeconds * 1000);
        assert(
          schedule.length >= expected * 0.4 && schedule.length <= expected * 2.5 + 2 + rest.faults.length,
        );
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  it('aims at the leader early, with every fault once, in runs of 8 s as well', () => {
    for (const timeLimitSeconds of [8, 10, 30])
      for (let seed = 0; seed < 50; seed++) {
        const [first] = generateSchedule(createPrng(seed), { ...defaults, timeLimitSeconds });
        assert(first && isAimedAtLeader(first.params) && first.atMs < 2500 && first.durationMs >= 2500);
      }
    const [one, two, three] = generateSchedule(createPrng(5), defaults);
    const names = [one, two, three].flatMap((entry) =>
      entry && isAimedAtLeader(entry.params) ? entry.fault : [],
    );
    assert.deepEqual(names.sort(), ['kill', 'partition', 'pause']);
  });

  it('starts with a partition, if there is one, and then hits the leader for longer than an election', () => {
    const names = faults.map(({ name }) => name);
    for (let seed = 0; seed < 50; seed++) {
      const schedule = generateSchedule(createPrng(seed), {
        ...defaults,
        faults: names,
        faultIntervalSeconds: 1,
      });
      assert.equal(schedule[0]?.fault, 'partition');
      for (const { durationMs } of schedule.slice(0, names.length)) assert(durationMs >= 1000);
    }
  });

  it('limits each fault of a short run to two fifths of the faulty phase', () => {
    for (let seed = 0; seed < 50; seed++) {
      const { startMs, endMs } = faultyPhase(3);
      const options = { ...defaults, faultIntervalSeconds: 0.5, timeLimitSeconds: 3 };
      for (const { durationMs } of generateSchedule(createPrng(seed), options))
        assert(durationMs <= Math.ceil(0.4 * (endMs - startMs)));
    }
  });

  it('duplicates requests only if that is allowed', () => {
    const duplicates = (mayDuplicate?: boolean): number[] =>
      generateSchedule(createPrng(3), {
        ...defaults,
        faults: ['flaky'],
        ...(mayDuplicate !== undefined && { duplicates: mayDuplicate }),
      }).map(({ params }) => Number(params['duplicateRatio']));
    assert(duplicates(true).every((ratio) => ratio > 0));
    for (const none of [duplicates(), duplicates(false)]) assert(none.every((ratio) => ratio === 0));
  });

  it('skews clocks by more than the sync interval of the replicas', () => {
    const furthestMs = (exchangeMs?: number): number => {
      const options = { ...defaults, faults: ['clock'], exchangeMs };
      const offsets = [1, 2, 3].map((seed) =>
        generateSchedule(createPrng(seed), options).map(({ params }) => Math.abs(Number(params['offsetMs']))),
      );
      return Math.min(...offsets.map((ofRun) => Math.max(...ofRun)));
    };
    assert.equal(furthestMs(500), furthestMs());
    assert(furthestMs(5000) > 5000, `${furthestMs(5000)}`);
  });

  it('has every fault at least once, even in a run of 8 s', () => {
    // `--faults all` gives reference nodes no failing disks, and the members of a manifest's program are fixed.
    const [ofModel, ofProgram] = ['bad-disks', 'members'].map((lacking) =>
      faults.filter(({ kind }) => kind !== lacking).map(({ name }) => name),
    );
    for (let seed = 0; seed < 100; seed++) {
      const names = seed < 50 ? ofModel! : ofProgram!;
      const schedule = generateSchedule(createPrng(seed), {
        ...defaults,
        faults: names,
        timeLimitSeconds: 8,
      });
      assert.deepEqual(new Set(schedule.map(({ fault }) => fault)), new Set(names));
    }
  });

  it('isolates the leader for at least 2.5 s in every run of 15 s with partitions', () => {
    for (let seed = 0; seed < 50; seed++) {
      const schedule = generateSchedule(createPrng(seed), {
        ...defaults,
        faults: ['partition', 'pause'],
        timeLimitSeconds: 15,
      });
      const isolations = schedule.filter(({ params }) => params['shape'] === 'isolate-leader');
      assert(isolations.some(({ durationMs }) => durationMs >= 2500));
    }
  });

  it('keeps faults active for less than two thirds of a default run, on average', () => {
    let faultyMs = 0;
    for (let seed = 0; seed < 50; seed++) {
      const isFaulty = new Uint8Array(30_000);
      for (const { atMs, durationMs } of generateSchedule(createPrng(seed), defaults))
        isFaulty.fill(1, atMs, atMs + durationMs);
      faultyMs += isFaulty.reduce((sum, one) => sum + one, 0);
    }
    assert(faultyMs / 50 < 20_000, `${faultyMs / 50} ms of 30 s`);
  });

  it('targets a random node instead of the leader in a leaderless system', () => {
    const schedule = generateSchedule(createPrng(42), defaults);
    const leaderless = withoutLeader(schedule);
    assert(schedule.some(({ params }) => isAimedAtLeader(params)));
    for (const [at, entry] of leaderless.entries()) {
      const { params, ...rest } = schedule[at] ?? assert.fail();
      assert.deepEqual({ ...entry, params: null }, { ...rest, params: null });
      if (!isAimedAtLeader(params)) assert.deepEqual(entry.params, params);
      else assert(entry.params['target'] === 'one' || entry.params['shape'] === 'one');
    }
  });

  it('is empty without faults, and rejects an unknown fault', () => {
    assert.deepEqual(generateSchedule(createPrng(1), { ...defaults, faults: [] }), []);
    assert.throws(
      () => generateSchedule(createPrng(1), { ...defaults, faults: ['earthquake'] }),
      /earthquake/,
    );
  });
});
