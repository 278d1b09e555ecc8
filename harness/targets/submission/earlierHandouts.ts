/** Supplies `random` to the manifests that the built-in units handed out before that field existed. */
import { isDeepStrictEqual } from 'node:util';
import type { Manifest, RandomRuns } from '../../contract/submission.ts';

/** The fields by which a starter's manifest is recognized. Students may change the others, such as the command. */
const identifying = ['name', 'model', 'durable', 'options'] as const;

type Starter = Pick<Manifest, (typeof identifying)[number]> & { readonly random: RandomRuns };

const clients = { concurrency: 5, timeoutMs: 7000 } as const;

const starters: readonly Starter[] = [
  { name: 'g-counter', model: 'crdt', durable: false, random: { faults: ['partition'], ...clients } },
  { name: 'vector-clocks', model: 'eventual', durable: false, random: { faults: ['partition'], ...clients } },
  {
    name: 'read-write-quorums',
    model: 'quorum',
    durable: false,
    random: { faults: ['partition', 'pause'], ...clients },
  },
  {
    name: 'storage-node',
    model: 'leader-follower',
    random: {
      faults: ['partition', 'kill', 'pause'],
      ...clients,
      convergenceSeconds: 5,
      options: { reads: 'any' },
      guarantees: ['convergence', 'no-lost-writes'],
    },
  },
  {
    name: 'election',
    model: 'leader-follower',
    options: { failover: 'highest-log', reads: 'any' },
    random: {
      faults: ['partition', 'kill', 'pause', 'slow'],
      ...clients,
      convergenceSeconds: 5,
      repeatsWrites: true,
    },
  },
];

/** Any other manifest is returned as it is. */
export function upgradedFromHandout(manifest: Manifest): Manifest {
  if (manifest.random !== undefined) return manifest;
  const starter = starters.find((one) =>
    identifying.every((field) => isDeepStrictEqual(one[field], manifest[field])),
  );
  return starter === undefined ? manifest : { ...manifest, random: starter.random };
}
