import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { failuresOf } from '../../../../harness/bench/processes/failures.ts';
import { verdictOf } from '../../../../harness/bench/processes/faultyRun.ts';
import { freshnessOf } from '../../../../harness/bench/processes/freshness.ts';
import { loadOnce, type LoadSettings } from '../../../../harness/bench/processes/loadOnce.ts';
import { WarmClusters, withSizesInRequests } from '../../../../harness/bench/processes/warmClusters.ts';
import { LatencyHistogram } from '../../../../harness/bench/statistics/latencyHistogram.ts';
import type { BenchSystem } from '../../../../harness/bench/system.ts';
import { Interrupted } from '../../../../harness/contract/exit.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { systemFor } from './systemFor.ts';

describe('a measurement on real processes', function () {
  this.timeout(60_000);
  let folder: string;
  let settings: LoadSettings;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-test-'));
    settings = {
      folder,
      signal: new AbortController().signal,
      load: { readShare: 0.5, keys: 'uniform', perSecond: 80 },
      seed: 1,
      block: 3,
      lastsMs: 800,
      repeatsMax: 0,
    };
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('returns plain data for a load run, and leaves no files behind', async () => {
    const system = { ...systemFor('quorum', 2, 'r=2', 'w=2'), network: networkNamed('10ms') };
    const once = await loadOnce(system, settings);
    assert.deepEqual(JSON.parse(JSON.stringify(once)), once);
    assert.ok(once.read.count > 0 && once.write.count > 0);
    assert.deepEqual([once.run.block, once.run.repeated], [3, 0]);
    // Both nodes must respond, and a round trip on this network takes 20 ms.
    assert.ok((once.read.service.meanMs ?? 0) >= 20, `reads took ${once.read.service.meanMs} ms`);
    // Reads with overlapping quorums are never stale.
    assert.equal(once.versions.shares.length, 1);
    assert.equal(once.verdict.linearizable, true);
    assert.deepEqual(readdirSync(folder), []);
  });

  it('serves two quorum sizes from one warm cluster without mixing their histories, and then removes it', async () => {
    const [system, ofOne] = [2, 1].map((r) => ({
      ...withSizesInRequests(
        systemFor('quorum', 2, `r=${r}`, `w=${3 - r}`, 'readRepair=off', 'timestamps=wall'),
      ),
      network: networkNamed('20ms'),
    })) as [BenchSystem, BenchSystem];
    const warm = new WarmClusters(settings);
    try {
      for (const [seed, one] of [system, ofOne].entries()) {
        const { read, write, versions } = await loadOnce(one, { ...settings, warm, seed, keys: 8 });
        // Only a quorum of two waits for the round trip of 40 ms.
        const waits = [read, write].map(
          ({ service }) => LatencyHistogram.decode(service.histogram).msAt(10) >= 40,
        );
        assert.deepEqual(waits, one === system ? [true, false] : [false, true]);
        assert.equal(versions.shares.length, 1);
        assert.equal(readdirSync(folder).length, 1);
      }
      assert.equal((await warm.of(system)).nextKeyPrefix(), 'load4-');
    } finally {
      await warm.close();
    }
    assert.deepEqual(readdirSync(folder), []);
  });

  it('checks a system with a run under faults', async () => {
    const verdict = await verdictOf(systemFor('quorum', 2, 'r=2', 'w=2'), settings);
    assert.deepEqual(verdict, { valid: true, linearizable: true, runs: 1 });
  });

  it('finds that writes with w=3 fail while one of three nodes is down', async () => {
    const system = systemFor('quorum', 3, 'r=1', 'w=3', 'readRepair=off');
    const [result] = await failuresOf(system, { ...settings, failures: ['node-down'] });
    const { read = 0, write = 1 } = result?.available ?? {};
    // Reads fail only if they are sent to the dead node.
    assert.ok(write < 0.1 && read > 0.5, JSON.stringify(result));
    assert.equal(result?.recoveredMs, null);
    assert.deepEqual(result.steady.stopped, ['writes']);
  });

  it('finds that reads with overlapping quorums are fresh immediately', async () => {
    const { probed, surroundings } = await freshnessOf(systemFor('quorum', 2, 'r=2', 'w=1'), {
      ...settings,
      perSecond: 80,
      lastsMs: 1500,
    });
    assert.deepEqual(
      probed.map(({ afterMs }) => afterMs),
      [0, 1, 10, 100],
    );
    for (const { fresh, reads } of probed) assert.ok(reads > 0 && fresh === reads);
    assert.deepEqual(Object.keys(surroundings), ['disk', 'client']);
  });

  it('throws Interrupted when aborted, and leaves no files behind', async () => {
    const interruption = new AbortController();
    const { signal } = interruption;
    const measuring = loadOnce(systemFor('quorum', 1), { ...settings, lastsMs: 60_000, signal });
    setTimeout(() => interruption.abort(), 1000);
    await assert.rejects(measuring, Interrupted);
    assert.deepEqual(readdirSync(folder), []);
  });
});
