/** Each node is taken away, in virtual time, from programs whose manifests say little. */
import assert from 'node:assert/strict';
import type { CampaignOptions } from '../../../../harness/campaign/campaign.ts';
import { simulate, type SimOptions } from '../../../../harness/campaign/simulate.ts';
import { campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import { runPaths } from '../../../../harness/store/runFolder.ts';
import { textOfPage } from '../../../english.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { simulateInProcess } from '../../campaign/inProcess.ts';
import { api, writePrimary, writeProxied } from './stores.ts';

const firstSeed = { seed: 1, seeds: 1, rate: 10 };

function campaign(submission: string, options: SimOptions = {}) {
  return simulate({ submission, ...firstSeed, jobs: 1, store: false, shrink: false, ...options });
}

/** Cheaper, where the seed alone decides. */
function seedOf(submission: string, options: Partial<CampaignOptions>) {
  return simulateInProcess({ submission, ...firstSeed, ...options });
}

/** No timed fault gets in the way. */
const onlyAbsences = { profile: 'failover', faultInterval: 1000, timeLimit: 1 };

describe('taking each node away', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();

  let unstatedRun: ReturnType<typeof seedOf> | undefined;
  /** A fixed leader, which the manifest does not mention. */
  const unstatedFixed = () => (unstatedRun ??= seedOf(writePrimary(folder(), 'fixed'), onlyAbsences));

  it('finds a slow takeover that the manifest does not mention, and names the fields', async () => {
    const result = await campaign(writePrimary(folder(), 'splits'), { rate: 5 });
    assert.equal(result.failures[0]?.profile, 'failover');
    assert.match(result.caveats.join('\n'), /"failoverSeconds": (9|10)\}/);
    assert.match(result.caveats.join('\n'), /"failover": "highest-log"/);
  });

  it('needs no known leader, and does not count changes that it cannot see', async () => {
    const raft = { model: 'raft', options: { reads: 'follower' } };
    const result = await seedOf(writePrimary(folder(), 'splits', raft, 'forward'), onlyAbsences);
    assert.equal(result.valid, false);
    assert.match(campaignSummary(result), /leader changes: not visible; each node was taken away/);
    assert.doesNotMatch(result.caveats.join(), /may have missed it/);
  });

  it('passes a fixed leader after the whole wait, and says what it saw', async () => {
    const { valid, failover } = await unstatedFixed();
    assert.deepEqual([valid, failover], [true, { leaderChanges: 0, untested: 'kept', awaySeconds: 30 }]);
  });

  it('waits for a system that is slow to serve after the time limit', async () => {
    const { failover } = await seedOf(writePrimary(folder(), 'wakes'), { ...onlyAbsences, rate: 5 });
    assert.equal(failover?.untested, 'kept');
  });

  it('does not wait for a takeover that the manifest rules out', async () => {
    const submission = writePrimary(folder(), 'fixed', { options: { reads: 'any', failover: 'none' } });
    const { valid, failover, operations } = await seedOf(submission, onlyAbsences);
    assert.deepEqual([valid, failover?.untested], [true, 'fixed-leader']);
    const unstated = await unstatedFixed();
    // At ten operations a second, the whole wait takes 270 more than the short one.
    assert.ok(unstated.operations - operations > 200, `${operations} and ${unstated.operations}`);
  });

  it('does not wait for writes that no client sends, or without a node that is needed', async () => {
    const needed = await seedOf(writePrimary(folder(), 'fixed', { random: { needs: ['n1'] } }), onlyAbsences);
    assert.deepEqual([needed.valid, needed.failover?.awaySeconds], [true, 3]);
    const oneWriter = writePrimary(folder(), 'fixed', { api: { ...api, writes: 'leader' } });
    const brief = await seedOf(oneWriter, onlyAbsences);
    assert.equal(brief.failover?.untested, 'one-writer');
    // At ten operations a second, the whole wait would take 270 more.
    assert.ok(brief.operations <= needed.operations + 100, `${brief.operations} and ${needed.operations}`);
  });

  it('is a stall if the manifest claims a takeover that does not come', async () => {
    const submission = writePrimary(folder(), 'fixed', {
      options: { reads: 'any', failover: 'highest-log' },
    });
    const { failures } = await seedOf(submission, onlyAbsences);
    assert.equal(failures[0]?.kind, 'stall');
    assert.match(failures[0].explanation, /n[23] and n[23]/);
  });

  it("is left out if the user chose the faults, and the model's default is then not called a fact", async () => {
    const result = await campaign(writePrimary(folder(), 'splits'), { faults: 'pause' });
    assert.deepEqual([result.valid, result.seeds, result.failover?.untested], [true, 1, 'unstated']);
    assert.match(campaignSummary(result), /not tested: a change of leader\. .* without --faults/);
  });

  for (const [mode, valid] of [
    ['by-index', false],
    ['yields', true],
  ] as const)
    it(`hears what a replaced leader answers once it is back: ${mode}`, async () => {
      const options = { ...onlyAbsences, faults: undefined, rate: 40, guarantee: 'no-lost-writes' };
      assert.equal((await seedOf(writePrimary(folder(), mode), options)).valid, valid);
    });
});

describe('replicas that only a proxy can read', function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const convergence = { ...onlyAbsences, guarantee: 'convergence' };

  it('are compared by reading with each node away', async () => {
    const { valid, checked, caveats } = await seedOf(writeProxied(folder(), 'resends'), onlyAbsences);
    assert.deepEqual([valid, checked?.checks.includes('convergence')], [true, true]);
    assert.doesNotMatch(caveats.join(), /convergence was not tested/);
  });

  it('have diverged if a response differs only while a node is away', async () => {
    const options = { ...convergence, store: true, out: folder() };
    const result = await campaign(writeProxied(folder(), 'forgets'), options);
    const { failures } = result;
    assert.match(failures[0]!.explanation, /while n1 was cut off/);
    const page = textOfPage(runPaths(failures[0]!.folder!).report);
    assert.match(page, /while n1 was cut off\. The copy that it falls back to differs/);
    assert.doesNotMatch(page, /Likely cause|alternating/);
  });

  it('are neither accused nor said to converge if each key has one copy', async () => {
    const { valid, checked, caveats } = await seedOf(writeProxied(folder(), 'shards'), onlyAbsences);
    assert.deepEqual([valid, checked?.checks], [true, ['no-lost-writes']]);
    assert.match(caveats.join(), /convergence was not tested/);
  });

  it('are not accused if a set has one copy, and reads as empty while that is away', async () => {
    const options = { ...onlyAbsences, workload: 'set' };
    const { valid, checked } = await seedOf(writeProxied(folder(), 'shards'), options);
    assert.deepEqual([valid, checked?.checks.includes('convergence')], [true, false]);
  });

  it('are not compared once a direct read has crashed one, which is no violation', async () => {
    const { valid, checked } = await seedOf(writeProxied(folder(), 'chokes'), onlyAbsences);
    assert.deepEqual([valid, checked?.checks], [true, ['no-lost-writes']]);
  });

  it('leave a run that checks only convergence unknown if they were not compared', async () => {
    const options = { profile: 'partition', timeLimit: 3, guarantee: 'convergence' };
    const result = await seedOf(writeProxied(folder(), 'resends'), options);
    assert.equal(result.valid, 'unknown');
    assert.match(campaignSummary(result), /no two replicas were compared/);
  });
});
