/**
 * A profile is a kind of run. How often a bug shows up differs by orders of magnitude between kinds of faults:
 * crashes in a three-node cluster find bugs that no partition does, and vice versa. A campaign therefore rotates
 * through all profiles. Within a profile the seed picks the parameters, so each run stresses something specific
 * rather than a little of everything.
 */
import type { Prng } from '../../base/prng.ts';
import type { Fault } from '../../faults/fault.ts';
import { faults, faultsOf } from '../../faults/index.ts';
import { faultyPhase, type ScheduleOptions } from '../../faults/schedule.ts';
import { messageFault } from '../../faults/triggered.ts';
import type { NetworkConditions } from '../../simulator/network.ts';
import type { Personality } from '../../simulator/personality.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { laggardsProfile } from '../laggards/profile.ts';
import { roundsProfile, syncsProfile } from './roundsProfile.ts';
import type { SimProfile } from './simProfile.ts';
import { withTraps } from './trapEntries.ts';

/** Enough operations for a verdict, few enough for many seeds. */
const defaultRate = 45;
const defaultConcurrency = 6;

/** Swarm testing: a random subset of the faults in a random environment. */
export const swarm: SimProfile = {
  name: 'swarm',
  meaning: 'a random subset of all faults, with random network conditions',
  variesLoad: true,
  generate: (prng) => ({
    nodes: prng.chance(0.4) ? 3 : 5,
    faults: [...randomSubset(prng, simulated('often')), ...rareFaults(prng.fork('seldom'))],
    faultIntervalSeconds: between(prng, 0.3, 1.5),
    rate: defaultRate,
    concurrency: defaultConcurrency,
    personality: { ...randomDisk(prng), network: randomNetwork(prng), client: fastClient, wallSkewMs: 500 },
  }),
  tune: shortenKills,
};

/** Crashes that come faster than elections, of single nodes and of all at once, with quick restarts. */
const crash: SimProfile = {
  name: 'crash',
  meaning: 'three nodes that crash and restart within milliseconds, sometimes all at once',
  variesLoad: true,
  generate: (prng) => ({
    nodes: 3,
    faults: ['kill'],
    faultIntervalSeconds: between(prng, 0.3, 1.2),
    rate: defaultRate,
    concurrency: defaultConcurrency,
    personality: {
      ...randomDisk(prng),
      network: prng.chance(0.5) ? reliableNetwork(prng) : randomNetwork(prng),
      client: fastClient,
      start: { minUs: 1_000, meanUs: prng.pick([2_000, 20_000]), tailRatio: 0 },
      wallSkewMs: 0,
    },
  }),
  tune: (entries, prng, options) => withPowerLoss(shortenKills(entries, prng), prng, options),
};

/** Partitions of every shape, on an otherwise reliable network. */
const partition: SimProfile = {
  name: 'partition',
  meaning: 'network partitions only',
  variesLoad: true,
  generate: (prng) => ({
    nodes: prng.chance(0.3) ? 3 : 5,
    faults: ['partition'],
    faultIntervalSeconds: between(prng, 0.4, 1.5),
    rate: defaultRate,
    concurrency: defaultConcurrency,
    personality: { ...randomDisk(prng), network: reliableNetwork(prng), client: fastClient, wallSkewMs: 0 },
  }),
};

/** A bad network: messages are lost, duplicated, reordered, and sometimes very late. */
const slow: SimProfile = {
  name: 'slow',
  meaning: 'lost, duplicated, reordered and delayed messages, and paused nodes',
  variesLoad: true,
  generate: (prng) => ({
    nodes: prng.chance(0.5) ? 3 : 5,
    faults: randomSubset(prng, ['slow', 'flaky', 'pause']),
    faultIntervalSeconds: between(prng, 0.5, 2),
    rate: defaultRate,
    concurrency: defaultConcurrency,
    personality: { ...randomDisk(prng), network: badNetwork(prng), client: slowClient, wallSkewMs: 500 },
  }),
};

/** Leaders fail soon after their election, so that logs diverge as far as possible (Figure 8 of the Raft paper). */
const leaders: SimProfile = {
  name: 'leaders',
  meaning: 'each leader is killed or partitioned soon after its election',
  generate: (prng) => ({
    nodes: 5,
    faults: ['kill', 'partition'],
    faultIntervalSeconds: between(prng, 0.12, 0.28),
    // A leader that receives no operation in its own term has only entries from earlier terms to commit.
    rate: prng.pick([8, 20, defaultRate]),
    concurrency: prng.pick([1, 3, defaultConcurrency]),
    personality: { ...randomDisk(prng), network: randomNetwork(prng), client: fastClient, wallSkewMs: 0 },
  }),
  tune: (_entries, prng, options) => leaderFaults(prng, options),
};

/** Several membership changes are requested at once, while the cluster is partitioned or its leader fails. */
const members: SimProfile = {
  name: 'members',
  meaning: 'bursts of membership changes, during partitions and crashes',
  variesLoad: true,
  changesMembers: true,
  generate: (prng) => ({
    nodes: prng.chance(0.3) ? 3 : 5,
    faults: ['membership', 'rejoin-empty', 'partition', 'kill'],
    faultIntervalSeconds: between(prng, 0.3, 1.2),
    rate: defaultRate,
    concurrency: defaultConcurrency,
    personality: { ...randomDisk(prng), network: randomNetwork(prng), client: fastClient, wallSkewMs: 0 },
  }),
  tune: (_entries, prng, options) => membershipBursts(prng, options),
};

/** Faults that strike at a step of the protocol, which a clock would hit only by luck. */
const messages: SimProfile = {
  name: 'messages',
  meaning: 'rare messages are held, repeated or lost, and nodes crash or are isolated just after them',
  variesLoad: true,
  generate: (prng) => ({
    nodes: prng.chance(0.7) ? 3 : 5,
    faults: ['partition', 'kill', messageFault],
    faultIntervalSeconds: between(prng, 0.5, 1.2),
    rate: defaultRate,
    concurrency: defaultConcurrency,
    personality: { ...randomDisk(prng), network: reliableNetwork(prng), client: fastClient, wallSkewMs: 0 },
  }),
  tune: (entries, prng, options) => withTraps(shortenKills(entries, prng), prng, options),
};

export const bytes: SimProfile = {
  ...messages,
  name: 'bytes',
  meaning: 'another name for messages',
  base: messages,
};

/** The faults of the other timed profiles end within seconds, before a system with long timeouts has reacted. */
export const failover: SimProfile = {
  name: 'failover',
  meaning: 'a few faults, and then each node is taken away until the others serve',
  holdsFault: true,
  generate: (prng) => ({
    nodes: 3,
    faults: ['partition', 'kill', 'pause'],
    faultIntervalSeconds: between(prng, 2, 4),
    // A seed may last over a minute.
    rate: 20,
    concurrency: defaultConcurrency,
    personality: { ...randomDisk(prng), network: reliableNetwork(prng), client: fastClient, wallSkewMs: 0 },
  }),
};

/**
 * Replicas are compared only at the end, and a later update often repairs a divergence. So these seeds make a few updates on
 * each of many keys, faster than messages travel. Three clients share a key.
 */
export const conflicts: SimProfile = {
  name: 'conflicts',
  meaning: 'a short burst of concurrent updates on many keys',
  timeShare: 1 / 8,
  generate: (prng) => ({
    nodes: 3,
    faults: ['partition'],
    faultIntervalSeconds: between(prng, 0.1, 0.3),
    rate: 700,
    concurrency: prng.pick([30, 45, 60]),
    personality: {
      ...randomDisk(prng),
      network: {
        ...reliableNetwork(prng),
        latency: { minUs: 1_000, meanUs: prng.pick([10_000, 20_000, 40_000]), tailRatio: 0 },
      },
      client: fastClient,
      wallSkewMs: 0,
    },
  }),
};

/** Only for a program that claims to survive them. */
export const disks: SimProfile = {
  name: 'disks',
  meaning: 'a disk that fails, fills up or corrupts a file',
  variesLoad: true,
  generate: (prng) => ({
    ...swarm.generate(prng),
    faults: randomSubset(prng.fork('disks'), faultsOf('bad-disks')),
    faultIntervalSeconds: between(prng, 0.5, 1.2),
  }),
};

/** The profiles whose faults follow a schedule. */
export const timedProfiles: readonly SimProfile[] = [
  swarm,
  crash,
  partition,
  slow,
  leaders,
  members,
  messages,
  failover,
  conflicts,
  disks,
  bytes,
];
/** The profiles that time their own operations and faults. */
export const scriptedProfiles: readonly SimProfile[] = [roundsProfile, laggardsProfile, syncsProfile];
export const simProfiles: readonly SimProfile[] = [...timedProfiles, ...scriptedProfiles];

const fastClient = { minUs: 100, meanUs: 300, tailRatio: 0 };
const slowClient = { minUs: 200, meanUs: 2_000, tailRatio: 0.01 };

function between(prng: Prng, from: number, to: number): number {
  return from + prng.next() * (to - from);
}

/** A random non-empty subset. */
export function randomSubset(prng: Prng, faults: readonly string[]): readonly string[] {
  const some = faults.filter(() => prng.chance(0.5));
  return some.length > 0 ? some : [prng.pick(faults)];
}

/**
 * These faults use their own random stream, so that they perturb nothing else, and are rare, so that they do not
 * crowd out the others.
 */
function rareFaults(prng: Prng): readonly string[] {
  return simulated('seldom').filter(() => prng.chance(0.2));
}

function simulated(frequency: Fault['simulated']): readonly string[] {
  return faults.filter((fault) => fault.simulated === frequency).map(({ name }) => name);
}

function randomDisk(prng: Prng): Pick<Personality, 'fsync' | 'crashKeeps' | 'start'> {
  return {
    fsync: { minUs: 50, meanUs: prng.pick([100, 500, 3_000]), tailRatio: prng.pick([0, 0.01, 0.05]) },
    crashKeeps: prng.chance(0.5) ? 'nothing' : 'prefix',
    start: { minUs: 5_000, meanUs: 25_000, tailRatio: 0 },
  };
}

function reliableNetwork(prng: Prng): NetworkConditions {
  return {
    latency: { minUs: 100, meanUs: prng.pick([200, 1_000, 5_000]), tailRatio: 0 },
    lossRatio: 0,
    duplicateRatio: 0,
    ordered: true,
  };
}

function badNetwork(prng: Prng): NetworkConditions {
  return {
    latency: { minUs: 200, meanUs: prng.pick([1_000, 5_000, 15_000]), tailRatio: prng.pick([0, 0.02, 0.1]) },
    lossRatio: prng.pick([0, 0.01, 0.05, 0.15]),
    duplicateRatio: prng.pick([0, 0.05, 0.2]),
    ordered: prng.chance(0.2),
  };
}

function randomNetwork(prng: Prng): NetworkConditions {
  return prng.chance(0.4) ? reliableNetwork(prng) : badNetwork(prng);
}

/** Most kills last 20 to 150 ms: a node that restarts before its peers notice can lose state undetected. */
function shortenKills(entries: readonly ScheduleEntry[], prng: Prng): readonly ScheduleEntry[] {
  return entries.map((entry) => {
    const isShort = entry.fault === 'kill' && prng.chance(0.8);
    return isShort ? { ...entry, durationMs: prng.int(20, 150) } : entry;
  });
}

/** Adds moments at which all nodes lose power together. */
function withPowerLoss(
  entries: readonly ScheduleEntry[],
  prng: Prng,
  { timeLimitSeconds }: ScheduleOptions,
): readonly ScheduleEntry[] {
  const { startMs, endMs } = faultyPhase(timeLimitSeconds);
  const losses: ScheduleEntry[] = [];
  for (let atMs = startMs + prng.int(0, 1500); atMs < endMs; atMs += prng.int(700, 4000)) {
    losses.push({
      id: entries.length + losses.length,
      fault: 'kill',
      atMs,
      durationMs: prng.int(20, 150),
      params: { target: 'all' },
      seed: String(prng.next()),
    });
  }
  return [...entries, ...losses].sort((a, b) => a.atMs - b.atMs || a.id - b.id);
}

/** Every entry targets the current leader, and several nodes may be down or isolated at once. */
function leaderFaults(
  prng: Prng,
  { timeLimitSeconds, faultIntervalSeconds }: ScheduleOptions,
): readonly ScheduleEntry[] {
  const { startMs, endMs } = faultyPhase(timeLimitSeconds);
  const intervalMs = Math.round(faultIntervalSeconds * 1000);
  const entries: ScheduleEntry[] = [];
  for (let atMs = startMs; atMs < endMs; atMs += prng.int(1, 2 * intervalMs)) {
    const mode = prng.pick(['drop', 'reset', 'hold']);
    const isKill = prng.chance(0.35);
    entries.push({
      id: entries.length,
      fault: isKill ? 'kill' : 'partition',
      atMs,
      durationMs: Math.min(prng.int(200, 2500), endMs - atMs),
      params: isKill ? { target: 'leader' } : { shape: 'isolate-leader', mode },
      seed: String(prng.next()),
    });
  }
  return entries;
}

/**
 * Bursts: the cluster is partitioned or loses its leader, and several membership changes follow within a few
 * heartbeats.
 */
function membershipBursts(
  prng: Prng,
  { timeLimitSeconds, faultIntervalSeconds }: ScheduleOptions,
): readonly ScheduleEntry[] {
  const { startMs, endMs } = faultyPhase(timeLimitSeconds);
  const intervalMs = Math.round(faultIntervalSeconds * 1000);
  const entries: ScheduleEntry[] = [];
  const add = (fault: string, atMs: number, longestMs: number, params: ScheduleEntry['params']): void => {
    const durationMs = Math.min(prng.int(20, longestMs), endMs - atMs);
    if (durationMs > 0)
      entries.push({ id: entries.length, fault, atMs, durationMs, params, seed: String(prng.next()) });
  };
  for (let atMs = startMs; atMs < endMs; atMs += prng.int(1, 2 * intervalMs)) {
    const mode = prng.pick(['drop', 'reset', 'hold']);
    const shape = prng.pick(['halves', 'isolate-leader', 'majorities-ring', 'one-way']);
    if (prng.chance(0.6)) add('partition', atMs, 1500, { shape, mode });
    else if (prng.chance(0.5)) add('kill', atMs, 600, { target: prng.pick(['leader', 'minority', 'all']) });
    if (prng.chance(0.2)) add('rejoin-empty', atMs, 800, { target: prng.pick(['one', 'leader']) });
    for (let left = prng.int(0, 4); left > 0; left--) {
      const change = prng.pick(['add', 'remove', 'remove', 'replace']);
      const target = change === 'add' ? 'new' : prng.pick(['one', 'one', 'leader']);
      add('membership', atMs + prng.int(0, 60), 1500, { mode: change, target });
    }
  }
  return entries;
}
