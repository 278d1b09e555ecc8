/**
 * Classic bugs of vector-clock stores, some taken from the course, planted with `--bug NAME`. Each overrides one rule
 * from rules.ts, and the tests include runs that expose it.
 */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import { counterOf, covers, joined, withEntry } from '../kernel/vector.ts';
import type { Clock } from './clock.ts';
import { correctRules, type Rules } from './rules.ts';
import { clockOf, merged, type Version, type Versions } from './versions.ts';

/** The winning version. These bugs model stores that keep one version per key. */
function single(versions: Versions): Version | undefined {
  return versions[0];
}

/** As in the course's program: the first key of the remote clock breaks ties between concurrent versions. */
function mergedByFirstKey(local: Versions, remote: Versions, self: string): Versions {
  const [mine, theirs] = [single(local), single(remote)];
  if (mine === undefined || theirs === undefined) return merged(local, remote);
  if (covers(mine.clock, theirs.clock)) return local;
  if (covers(theirs.clock, mine.clock)) return remote;
  const [first = ''] = Object.keys(theirs.clock);
  const { value } = Number(self) > Number(first) ? mine : theirs;
  return [{ value, clock: joined(mine.clock, theirs.clock) }];
}

/** Takes the remote value, but keeps the local clock. */
function mergedUnderLocalClock(local: Versions, remote: Versions): Versions {
  const versions = merged(local, remote);
  const [before, now] = [single(local), single(versions)];
  if (before === undefined || now === undefined || now === before) return versions;
  return [{ ...before, value: now.value }];
}

/** Treats receiving a version as a local write. */
function mergedWithTick(local: Versions, remote: Versions, self: string): Versions {
  const versions = merged(local, remote);
  const winner = single(versions);
  if (versions === local || winner === undefined) return versions;
  const clock = clockOf(versions);
  const counter = counterOf(clock, self) + 1;
  return [{ value: winner.value, clock: withEntry(clock, self, counter), by: self, since: counter - 1 }];
}

/** Compares only the entries that both clocks have. */
function mergedBySharedEntries(local: Versions, remote: Versions): Versions {
  const [mine, theirs] = [single(local), single(remote)];
  if (mine === undefined || theirs === undefined) return merged(local, remote);
  const isAhead = (one: Clock, other: Clock): boolean =>
    Object.entries(one).some(([node, counter]) => node in other && counter > counterOf(other, node));
  if (!isAhead(theirs.clock, mine.clock)) return local;
  return isAhead(mine.clock, theirs.clock) ? merged(local, remote) : remote;
}

function withoutOwnEntry({ value, clock }: Version, self: string): Version {
  return { value, clock: Object.fromEntries(Object.entries(clock).filter(([node]) => node !== self)) };
}

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'first-key-tie-break',
    mistake:
      "a node breaks ties by comparing its own id with the first id in the other version's vector clock",
    revealedBy:
      'the convergence and one-value-per-version checks fail when three nodes write a key concurrently',
    rules: { merge: mergedByFirstKey },
  },
  {
    name: 'merge-keeps-local-clock',
    mistake: 'a merge takes the remote value but keeps the local clock',
    revealedBy: 'the nothing-forgotten and no-lost-writes checks fail when a key is written at several nodes',
    rules: { merge: mergedUnderLocalClock },
  },
  {
    name: 'receive-ticks-clock',
    mistake:
      'a node increments its clock when it receives a version, so that copy can look newer than a later write',
    revealedBy: 'the counters-grow and no-lost-writes checks fail when a copy is merged with a later write',
    rules: { merge: mergedWithTick },
  },
  {
    name: 'counter-not-durable',
    mistake: 'a node keeps its own vector clock entries in memory only',
    revealedBy:
      'the nothing-forgotten and counters-grow checks fail when nodes crash (their new writes look old and are lost)',
    needs: { fault: 'crashes' },
    rules: { journal: (versions, self) => versions.map((version) => withoutOwnEntry(version, self)) },
  },
  {
    name: 'tombstone-dropped',
    mistake: 'a delete removes the key without leaving a tombstone',
    revealedBy:
      'the nothing-forgotten and no-lost-writes checks fail when other nodes bring deleted keys back',
    needs: { workload: 'deletion' },
    rules: { keep: (versions) => versions.filter(({ value }) => value !== null) },
  },
  {
    name: 'missing-entry-as-equal',
    mistake: 'clock comparison ignores entries that only one clock has',
    revealedBy: 'the convergence check fails when two nodes write a key concurrently',
    rules: { merge: mergedBySharedEntries },
  },
  {
    name: 'put-ignores-context',
    mistake: "a write's clock omits the context that the client sent",
    revealedBy:
      'the clock-covers-context check fails; with resolve=siblings, the only-concurrent check also fails, because overwritten values remain',
    options: { resolve: 'siblings' },
    rules: {
      contextOfWrite: (_client, local, resolve) => (resolve === 'lww' ? clockOf(local) : {}),
    },
  },
  {
    name: 'unreachable-peer-given-up',
    mistake: 'a node stops syncing with a peer after one failed attempt',
    revealedBy: 'the convergence check fails during partitions',
    rules: { retriesPeers: false },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('eventual', correctRules, bugs);
