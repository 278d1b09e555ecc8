import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Mapping } from '../../../harness/init/mapping.ts';
import type { Prober } from '../../../harness/init/prober.ts';
import { followValue, hasTraffic } from '../../../harness/init/spread.ts';
import type { RunningCluster } from '../../../harness/targets/systemUnderTest.ts';

const written = { key: 'k', value: 7 };
const limitMs = 20_000;
const plain: Mapping = {
  api: {},
  profile: keyValueProfile,
  node: nodeId(1),
  slowestMs: 0,
  unclearMissing: undefined,
};

interface Program {
  readonly nodes?: number;
  readonly firstMessageMs: number;
  /** What n2 returns. Undefined is a refusal. */
  readonly followerReads: (nowMs: number, profile: ApiProfile) => number | null | undefined;
}

/** Runs on a clock that only waiting advances. */
async function follow({ nodes: count = 2, firstMessageMs, followerReads }: Program, mapping = plain) {
  let nowMs = 0;
  const waitsMs: number[] = [];
  const nodes = Array.from({ length: count }, (_, at) => nodeId(at + 1));
  const prober = {
    entrances: nodes,
    write: () => Promise.resolve(),
    valueAt: (profile: ApiProfile, node: NodeId) =>
      Promise.resolve(node === 'n1' ? written.value : followerReads(nowMs, profile)),
    async eventually(withinMs: number, attempt: () => Promise<boolean>) {
      const startMs = nowMs;
      while (!(await attempt()) && nowMs - startMs < withinMs) nowMs += 100;
      waitsMs.push(nowMs - startMs);
    },
  } as unknown as Prober;
  const traffic = () => Promise.resolve([{ passed: Number(nowMs >= firstMessageMs) }]);
  const cluster = { nodes, traffic } as unknown as RunningCluster;
  const followed = await followValue(prober, cluster, mapping, written, limitMs);
  return { ...followed, meetingMs: waitsMs[0], hasTraffic: await hasTraffic(cluster) };
}

describe('the wait of init for nodes to meet', () => {
  const rows: readonly (readonly [string, Program, meetingMs: number, readers: readonly number[]])[] = [
    [
      'lasts until a slow first heartbeat',
      { firstMessageMs: 5000, followerReads: () => undefined },
      5000,
      [1],
    ],
    [
      'lets a follower that is not ready before then be a reader',
      { firstMessageMs: 15_000, followerReads: (nowMs) => (nowMs < 15_000 ? undefined : 7) },
      15_000,
      [1, 2],
    ],
    ['is none if they have talked', { firstMessageMs: 0, followerReads: () => undefined }, 0, [1]],
    ['is none if they share in another way', { firstMessageMs: Infinity, followerReads: () => 7 }, 0, [1, 2]],
    ['is none for one node', { nodes: 1, firstMessageMs: Infinity, followerReads: () => 7 }, 0, [1]],
    ['has a limit', { firstMessageMs: Infinity, followerReads: () => null }, limitMs, [1]],
  ];
  for (const [title, program, meetingMs, readers] of rows)
    it(title, async () => {
      const found = await follow(program);
      assert.deepEqual([found.meetingMs, found.spread.readers], [meetingMs, readers]);
      assert.equal(found.hasTraffic, program.firstMessageMs < Infinity);
    });
});

describe('a learnt response to a missing key', () => {
  const learnt: Mapping = { ...plain, profile: { ...keyValueProfile }, unlearnt: plain };
  /** A follower that gives this response until then. */
  const until = (endMs: number): Program => ({
    firstMessageMs: 0,
    followerReads(nowMs, profile) {
      if (nowMs >= endMs) return written.value;
      return profile === learnt.profile ? null : undefined;
    },
  });

  it('is kept if every node that gave it later served the value', async () => {
    const { mapping, spread } = await follow(until(3000), learnt);
    assert.equal(mapping, learnt);
    assert.deepEqual(spread.readers, [1, 2]);
  });

  it('is dropped if a node gives it for ever, since that may be a refusal', async () => {
    const { mapping, spread } = await follow(until(Infinity), learnt);
    assert.equal(mapping, plain);
    assert.deepEqual([spread.readers, spread.behind], [[1], []]);
  });
});
