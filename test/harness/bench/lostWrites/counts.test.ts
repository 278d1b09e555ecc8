/** Counts of lost writes in virtual time, against what each protocol is known to do. */
import assert from 'node:assert/strict';
import { CutRun, cutDeadlineMs } from '../../../../harness/bench/lostWrites/cutRun.ts';
import { cutsOf, notCut, totalOf } from '../../../../harness/bench/lostWrites/cuts.ts';
import { ReadBack } from '../../../../harness/bench/lostWrites/readBack.ts';
import { shortEffort } from '../../../../harness/bench/plan/effort.ts';
import { lostWritesOf } from '../../../../harness/bench/simulated/lostWrites.ts';
import { simulateRun } from '../../../../harness/bench/simulated/simulateLoad.ts';
import { systemNamed } from '../simulated/systems.ts';

const asynchronous = ['ack=none', 'failover=highest-log'];

async function countOf(model: string, set: readonly string[], nodes = 3) {
  const counted = await lostWritesOf(systemNamed(model, '2ms', set, nodes), shortEffort);
  assert.ok(counted && counted.acknowledged >= 19, JSON.stringify(counted));
  return counted;
}

describe('a count of lost writes', function () {
  this.timeout(30_000);

  it('finds what an asynchronous leader acknowledged while it was cut off', async () => {
    const { lost, acknowledged, outageMs } = await countOf('leader-follower', asynchronous);
    assert.ok(lost !== null && lost > 10 && lost < acknowledged, `${lost} of ${acknowledged}`);
    assert.ok(outageMs !== null && outageMs > 50);
  });

  it('finds none in Raft, whose writes stop until the next election', async () => {
    const { lost, outageMs } = await countOf('raft', [], 5);
    assert.equal(lost, 0);
    assert.ok(outageMs !== null && outageMs > 50 && outageMs < 2000, String(outageMs));
  });

  it('does not take a stale read for a loss', async () => {
    assert.equal((await countOf('quorum', ['r=1', 'w=1'])).lost, 0);
  });

  it('has no end of the outage if writes need every node', async () => {
    const { lost, outageMs } = await countOf('quorum', ['r=1', 'w=3']);
    assert.deepEqual([lost, outageMs], [0, null]);
  });

  it('is not tested if a leader that went on acknowledging was never replaced', async () => {
    const system = systemNamed('leader-follower', '2ms', ['ack=none', 'failover=none']);
    const [stated] = cutsOf(system, 50);
    const lostWith = async (hasFailover: boolean): Promise<number | null> => {
      const plan = { ...stated!, hasFailover, patienceMs: 3000 };
      const run = new CutRun({ ...system, plan, seed: 1 });
      await simulateRun(system, run, '1', cutDeadlineMs(plan));
      return run.results().lost;
    };
    assert.equal(stated!.hasFailover, false);
    assert.deepEqual([await lostWith(true), await lostWith(false)], [null, 0]);
  });

  it('is not tested if no leader is named, and several nodes acknowledge writes', async () => {
    const system = systemNamed('quorum', '2ms', ['r=2', 'w=2']);
    const { description } = systemNamed('raft', '2ms', []);
    const plan = cutsOf(system, 50)[0]!;
    const run = new CutRun({ ...system, description, plan, seed: 1 });
    await simulateRun(system, run, '1', cutDeadlineMs(plan));
    assert.equal(run.results().lost, null);
  });

  it('takes no write for lost that every node shows late', () => {
    const timers: (readonly [callback: () => void, atNs: number])[] = [];
    const port = {
      nowNs: 0,
      inMs: (ms: number) => port.nowNs + ms * 1e6,
      timers: { set: (callback: () => void, atNs: number) => void timers.push([callback, atNs]) },
    };
    const invoke = ({ action: { key } }, _: number, done: (result: object) => void): void =>
      done({ type: 'ok', result: key === 'late' && port.nowNs > 5e9 ? 1 : null });
    const written = ['late', 'gone'].map((key) => ({ key, value: 1 }));
    const options = { nodes: ['n1', 'n2'], hasLeader: true, readers: 1, patienceMs: 20_000 };
    const readBack = new ReadBack(written, { ...options, clients: { invoke }, port });
    for (const [callback, atNs] of timers) {
      port.nowNs = atNs;
      callback();
    }
    assert.deepEqual([readBack.isDone, readBack.lost, readBack.undecided], [true, 1, 0]);
  });

  it('cuts off the leader alone, and with the largest minority', () => {
    const sizesOf = (nodes: number) =>
      cutsOf(systemNamed('raft', '2ms', [], nodes), 50).map(({ size }) => size);
    assert.deepEqual([1, 3, 4, 5, 7].map(sizesOf), [[], [1], [1], [1, 2], [1, 3]]);
  });

  it('is zero only if every cut was tested', () => {
    const cut = (lost: number) => ({ lost, acknowledged: 50, outageMs: 100 });
    const totals = [
      [cut(0), cut(0)],
      [cut(0), notCut],
      [cut(3), notCut],
      [cut(3), cut(4)],
    ].map(totalOf);
    assert.deepEqual(
      totals.map((total) => total?.lost),
      [0, null, 3, 7],
    );
  });
});
