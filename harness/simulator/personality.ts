/** The environment of a simulated cluster: its network, disks and clocks. Generated once per run from the seed. */
import type { Prng } from '../base/prng.ts';
import type { Legs } from '../contract/latency.ts';
import type { ThreadPauses } from '../contract/threadPauses.ts';
import { sampleUs as sampleTravelUs } from '../latency/sample.ts';
import { sampleUs, type Latency } from './latency.ts';
import { quietNetwork, type NetworkConditions } from './network.ts';

/** Stalls of the syncs of a user's program (guests/slowDisk.ts). */
export interface SlowSyncs {
  /** The share of syncs at which one begins. */
  readonly share: number;
  readonly longestMs: number;
}

export interface Personality {
  readonly network: NetworkConditions;
  /** The one-way latency between a client and a node. */
  readonly client: Latency;
  /** The latency of one disk sync. */
  readonly fsync: Latency;
  /**
   * Measured delays of whole requests, which include the receiver's work. If set, a client's hop takes `other` in place of
   * `client`, and the node that takes a write needs `write` for its own disk, as its peers do. A program's HTTP requests
   * to its peers count as writes by their method. Its own disk takes no time.
   */
  readonly measured?: Legs | undefined;
  /** Which unsynced records survive a crash: none, or a random prefix. */
  readonly crashKeeps: 'nothing' | 'prefix';
  /** From the start of a process until it is ready. */
  readonly start: Latency;
  /** Wall clocks of nodes differ from the true time by up to this much, either way. */
  readonly wallSkewMs: number;
  /** Whether the threads of a user's program are switched between statements, and not only when they wait. */
  readonly preempts?: boolean;
  /** They act only during rounds. */
  readonly slowSyncs?: SlowSyncs | undefined;
  /** So do these. They change nothing for a program that offers no places. */
  readonly threadPauses?: ThreadPauses | undefined;
  /** For stored failures: printing takes no virtual time and no random number. */
  readonly hasFreeOutput?: boolean;
}

/** The one-way latency between a client and a node. */
export function clientHopUs({ client, measured }: Personality, prng: Prng): number {
  return measured === undefined ? sampleUs(client, prng) : sampleTravelUs(measured.other, prng);
}

/** A quiet local network and a typical disk. */
export const quietPersonality: Personality = {
  network: quietNetwork,
  client: { minUs: 100, meanUs: 200, tailRatio: 0 },
  fsync: { minUs: 200, meanUs: 800, tailRatio: 0.01 },
  crashKeeps: 'prefix',
  start: { minUs: 20_000, meanUs: 30_000, tailRatio: 0 },
  wallSkewMs: 0,
};
