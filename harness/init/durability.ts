/** Finds out whether a program keeps its data when all its nodes are killed. */
import type { NodeId } from '../base/ids.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { RunningCluster } from '../targets/systemUnderTest.ts';
import type { Prober } from './prober.ts';

/** How long restarted nodes may take to replay their logs. */
const replayMs = 3000;

type NodeTest = (node: NodeId) => Promise<boolean>;

/** Something that the program has acknowledged. */
interface Sample {
  readonly isReady: NodeTest;
  readonly isKept: NodeTest;
}

export interface Written {
  readonly key: string;
  readonly value: number;
}

export function storeSample(prober: Prober, profile: ApiProfile, { key, value }: Written): Sample {
  return {
    // A new leader applies its log once it has committed an entry of its own.
    async isReady(node) {
      const { outcome } = await prober.write(profile, node, prober.newKey(), prober.newValue());
      return outcome.kind === 'ok';
    },
    isKept: async (node) => (await prober.valueAt(profile, node, key)) === value,
  };
}

/** Increments the counter. Undefined if that does not show. */
export async function counterSample(
  prober: Prober,
  profile: ApiProfile,
  limitMs: number,
): Promise<Sample | undefined> {
  const first = prober.entrances[0]!;
  const before = await prober.countAt(profile, first);
  if (before === undefined) return undefined;
  await prober.increment(profile, first);
  const sample: Sample = {
    // Another increment would make up for the lost one.
    isReady: async (node) => (await prober.countAt(profile, node)) !== undefined,
    isKept: async (node) => ((await prober.countAt(profile, node)) ?? before) > before,
  };
  return (await prober.eventually(limitMs, () => sample.isKept(first))) ? sample : undefined;
}

/** False if the nodes do not come back far enough to tell. */
export async function losesData(
  cluster: RunningCluster,
  prober: Prober,
  { isReady, isKept }: Sample,
  limitMs: number,
): Promise<boolean> {
  const atAnyNode = async (test: NodeTest): Promise<boolean> =>
    (await Promise.all(prober.entrances.map(test))).includes(true);
  await cluster.perform(cluster.nodes.map((node) => ({ kind: 'kill', node })));
  const problems = await cluster.perform(cluster.nodes.map((node) => ({ kind: 'start', node })));
  if (problems.length > 0 || !(await prober.eventually(limitMs, () => atAnyNode(isReady)))) return false;
  return !(await prober.eventually(replayMs, () => atAnyNode(isKept)));
}
