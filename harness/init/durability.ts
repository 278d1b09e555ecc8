/** Finds out whether a program keeps its data and its members when all its nodes are killed. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../base/ids.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Answer } from '../contract/initTrial.ts';
import { message } from '../contract/messages/index.ts';
import type { RunningCluster } from '../targets/systemUnderTest.ts';
import type { Prober } from './prober.ts';

/** How long restarted nodes may take to replay their logs. */
const replayMs = 3000;
/** A program that saves every second means to be durable, and a run should show what it loses. */
const saveMs = 1500;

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

/** Undefined if no node accepts the write. */
async function writeAnywhere(prober: Prober, profile: ApiProfile): Promise<Written | undefined> {
  for (const node of prober.entrances) {
    const [key, value] = [prober.newKey(), prober.newValue()];
    if ((await prober.write(profile, node, key, value)).outcome.kind === 'ok') return { key, value };
  }
  return undefined;
}

/** Prefers a new value, since `earlier` may be on disk only in the snapshot with which a replica joined. */
export async function storeSample(prober: Prober, profile: ApiProfile, earlier: Written): Promise<Sample> {
  const latest = (await writeAnywhere(prober, profile)) ?? earlier;
  await sleep(saveMs);
  const { key, value } = (await readersOf(prober, profile, latest)) > 0 ? latest : earlier;
  return {
    // A new leader applies its log once it has committed an entry of its own.
    async isReady(node) {
      const fresh = { key: prober.newKey(), value: prober.newValue() };
      if ((await prober.write(profile, node, fresh.key, fresh.value)).outcome.kind !== 'ok') return false;
      // Reads that fail altogether show nothing about the data.
      return prober.eventually(replayMs, async () => (await readersOf(prober, profile, fresh)) > 0);
    },
    isKept: async (node) => (await prober.valueAt(profile, node, key)) === value,
  };
}

/** Writes to a store that has just started. Undefined if no write shows. */
export async function firstSample(
  prober: Prober,
  profile: ApiProfile,
  limitMs: number,
): Promise<Sample | undefined> {
  let written: Written | undefined;
  const isShown = await prober.eventually(limitMs, async () => {
    written ??= await writeAnywhere(prober, profile);
    return written !== undefined && (await readersOf(prober, profile, written)) > 0;
  });
  return isShown ? storeSample(prober, profile, written!) : undefined;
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

/** A node that does not come back has shown nothing about its data. */
export async function losesData(
  cluster: RunningCluster,
  prober: Prober,
  sample: Sample | undefined,
  limitMs: number,
): Promise<Answer> {
  if (sample === undefined) return { untold: message('init.no-sample') };
  const { isReady, isKept } = sample;
  // One at a time: servers with one thread may deadlock if they write to each other.
  const atAnyNode = async (test: NodeTest): Promise<boolean> => {
    for (const node of prober.entrances) if (await test(node)) return true;
    return false;
  };
  await cluster.perform(cluster.nodes.map((node) => ({ kind: 'kill', node })));
  const problems = await cluster.perform(cluster.nodes.map((node) => ({ kind: 'start', node })));
  if (problems.length > 0) return { untold: problems[0]!.replace(/^start: /, '') };
  if (!(await prober.eventually(limitMs, () => atAnyNode(isReady))))
    return { untold: message('init.never-served') };
  return !(await prober.eventually(replayMs, () => atAnyNode(isKept)));
}

async function readersOf(prober: Prober, profile: ApiProfile, { key, value }: Written): Promise<number> {
  const found = await Promise.all(prober.entrances.map((node) => prober.valueAt(profile, node, key)));
  return found.filter((each) => each === value).length;
}

/** Whether a write to the restarted nodes reaches as many `readers` as before. */
export async function formsAgain(
  prober: Prober,
  profile: ApiProfile,
  readers: number,
  limitMs: number,
): Promise<boolean> {
  let first: Written | undefined;
  const hasSpread = async (written: Written | undefined): Promise<boolean> =>
    written !== undefined && (await readersOf(prober, profile, written)) >= readers;
  // The first write may take long to spread, or may have come before the nodes reconnected.
  return prober.eventually(limitMs, async () => {
    const latest = await writeAnywhere(prober, profile);
    first ??= latest;
    return (await prober.eventually(replayMs, () => hasSpread(latest))) || hasSpread(first);
  });
}
