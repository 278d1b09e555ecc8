/**
 * What the profiles of 1.2.0 drew from a seed, which a scenario of version 1 relies on. The figures and the order of the draws are
 * part of that format, so they never follow ../trials/profiles.ts.
 */
import { createPrng, type Prng } from '../../base/prng.ts';
import type { Latency } from '../../simulator/latency.ts';
import type { NetworkConditions } from '../../simulator/network.ts';
import { choose } from '../../text/choice.ts';
import { selectsProgram, type CampaignOptions } from '../campaign.ts';
import type { Bursts, World } from '../trials/scenario.ts';

type Machines = Omit<World, 'stream'>;

/** A profile whose faults followed a schedule. */
interface Timed {
  readonly name: string;
  /** How many numbers it drew before the world, apart from those of `faultCount`. */
  readonly skipped: number;
  /** It drew a subset of so many faults. */
  readonly faultCount?: number;
  readonly network: (prng: Prng) => NetworkConditions;
  readonly hasFixedLoad?: true;
}

const timed: readonly Timed[] = [
  { name: 'swarm', skipped: 2, faultCount: 5, network: mixed },
  { name: 'crash', skipped: 1, network: (prng) => (prng.chance(0.5) ? reliable(prng) : mixed(prng)) },
  { name: 'partition', skipped: 2, network: reliable },
  { name: 'slow', skipped: 2, faultCount: 3, network: bad },
  { name: 'leaders', skipped: 3, network: mixed, hasFixedLoad: true },
  { name: 'members', skipped: 2, network: mixed },
  { name: 'messages', skipped: 2, network: reliable },
  { name: 'bytes', skipped: 2, network: reliable },
  { name: 'failover', skipped: 1, network: reliable, hasFixedLoad: true },
  {
    name: 'conflicts',
    skipped: 2,
    network: (prng) => ({ ...reliable(prng), latency: delay(1000, prng.pick([10_000, 20_000, 40_000])) }),
    hasFixedLoad: true,
  },
];

export function streamOfVersion1(profile: string, seed: number): string {
  return `sim/${seed}/${{ bytes: 'messages', syncs: 'rounds' }[profile] ?? profile}`;
}

/** Throws UsageError if there was no such profile. */
export function worldOfVersion1(profile: string, seed: number, options: CampaignOptions): World {
  if (profile === 'directed' || profile === 'maelstrom') {
    const preempts = options.test === 'search' && createPrng(`preemption/${seed}`).chance(0.4);
    return { stream: `${profile}/${seed}`, ...quietMachines(), preempts };
  }
  const stream = streamOfVersion1(profile, seed);
  const prng = createPrng(stream);
  const isProgram = selectsProgram(options);
  const machines = ['rounds', 'syncs', 'laggards'].includes(profile)
    ? machinesOfRounds(profile, prng.fork('character'))
    : timedMachines(choose('profile', timed, profile), prng.fork('character'));
  const world = { stream: `${stream}/world`, ...machines };
  if (isProgram) return forProgram(world, prng);
  const isDelayed = ['rounds', 'syncs'].includes(profile) && !world.network.ordered;
  return isDelayed ? withLongDelays(world, seed, options) : world;
}

export function burstsOfVersion1(profile: string, seed: number, seconds: number): Bursts {
  const stream = streamOfVersion1(profile, seed);
  const loads = seconds <= 3 ? [0.75, 1, 1, 1.25] : [0.5, 1, 1, 1, 4];
  const load = choose('profile', timed, profile).hasFixedLoad
    ? 1
    : createPrng(stream).fork('load').pick(loads);
  return { stream: `${stream}/bursts`, count: Math.ceil(load * 10 * seconds), seconds };
}

function quietMachines(): Machines {
  return {
    network: lossless(delay(100, 300)),
    client: delay(100, 200),
    fsync: delay(200, 800, 0.01),
    crashKeeps: 'prefix',
    start: delay(20_000, 30_000),
    wallSkewMs: 0,
  };
}

function timedMachines({ name, skipped, faultCount = 0, network }: Timed, prng: Prng): Machines {
  const draws = Array.from({ length: skipped + faultCount }, () => prng.chance(0.5));
  // An empty subset cost one more number.
  if (faultCount > 0 && !draws.slice(1, 1 + faultCount).includes(true)) prng.next();
  return {
    fsync: delay(50, prng.pick([100, 500, 3000]), prng.pick([0, 0.01, 0.05])),
    crashKeeps: prng.chance(0.5) ? 'nothing' : 'prefix',
    network: network(prng),
    start: name === 'crash' ? delay(1000, prng.pick([2000, 20_000])) : delay(5000, 25_000),
    client: name === 'slow' ? delay(200, 2000, 0.01) : delay(100, 300),
    wallSkewMs: name === 'swarm' || name === 'slow' ? 500 : 0,
  };
}

function machinesOfRounds(profile: string, prng: Prng): Machines {
  prng.next();
  const meanUs = prng.pick([1000, 4000]);
  const drawn = prng.chance(0.7)
    ? lossless(delay(1500, meanUs))
    : { ...lossless(delay(1500, meanUs, 0.1)), duplicateRatio: 0.2, ordered: false };
  return {
    fsync: delay(50, 100),
    crashKeeps: 'nothing',
    start: delay(1000, 2000),
    network: profile === 'laggards' ? lossless(delay(8000, 2000)) : drawn,
    client: delay(50, 80),
    wallSkewMs: 0,
  };
}

function withLongDelays(world: World, seed: number, { model = 'raft' }: CampaignOptions): World {
  const prng = createPrng(`rounds/${seed}`);
  // Seeds that changed members drew their size.
  if (prng.chance(0.15) && model === 'raft') prng.next();
  const latency = { ...world.network.latency, meanUs: prng.pick([4000, 15_000, 30_000]) };
  return { ...world, network: { ...world.network, latency, duplicateRatio: 0.4, duplicateLagMs: 1500 } };
}

function forProgram(world: World, prng: Prng): World {
  const duplicates = prng.fork('duplicates');
  const datagramDuplicates = {
    duplicateRatio: duplicates.pick([0, 0.05, 0.1, 0.2]),
    duplicateLagMs: duplicates.pick([1, 100, 1500]),
  };
  return {
    ...world,
    network: { ...world.network, lossRatio: 0, duplicateRatio: 0, datagramDuplicates },
    wallSkewMs: 0,
    preempts: prng.fork('preemption').chance(0.4),
  };
}

function mixed(prng: Prng): NetworkConditions {
  return prng.chance(0.4) ? reliable(prng) : bad(prng);
}

function reliable(prng: Prng): NetworkConditions {
  return lossless(delay(100, prng.pick([200, 1000, 5000])));
}

function bad(prng: Prng): NetworkConditions {
  return {
    latency: delay(200, prng.pick([1000, 5000, 15_000]), prng.pick([0, 0.02, 0.1])),
    lossRatio: prng.pick([0, 0.01, 0.05, 0.15]),
    duplicateRatio: prng.pick([0, 0.05, 0.2]),
    ordered: prng.chance(0.2),
  };
}

function lossless(latency: Latency): NetworkConditions {
  return { latency, lossRatio: 0, duplicateRatio: 0, ordered: true };
}

function delay(minUs: number, meanUs: number, tailRatio = 0): Latency {
  return { minUs, meanUs, tailRatio };
}
