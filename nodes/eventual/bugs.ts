/**
 * Deliberately planted mistakes, for `--bug NAME`: each replaces one rule of rules.ts. They are the classic ones of
 * vector-clock stores, some of them the course's; the tests show for each the runs in which it does harm.
 */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import { counterOf, covers, joined, withEntry } from '../kernel/vector.ts';
import type { Clock } from './clock.ts';
import { correctRules, type Rules } from './rules.ts';
import { clockOf, merged, type Version, type Versions } from './versions.ts';

/** Of several, the first one decides: these bugs are those of stores with one version a key. */
function single(versions: Versions): Version | undefined {
  return versions[0];
}

/** What the course's program does: concurrent versions are decided by the first entry of the other's clock. */
function mergedByFirstKey(local: Versions, remote: Versions, self: string): Versions {
  const [mine, theirs] = [single(local), single(remote)];
  if (mine === undefined || theirs === undefined) return merged(local, remote);
  if (covers(mine.clock, theirs.clock)) return local;
  if (covers(theirs.clock, mine.clock)) return remote;
  const [first = ''] = Object.keys(theirs.clock);
  const { value } = Number(self) > Number(first) ? mine : theirs;
  return [{ value, clock: joined(mine.clock, theirs.clock) }];
}

/** What another node has written is taken, and keeps the clock of what was there. */
function mergedUnderLocalClock(local: Versions, remote: Versions): Versions {
  const versions = merged(local, remote);
  const [before, now] = [single(local), single(versions)];
  if (before === undefined || now === undefined || now === before) return versions;
  return [{ ...before, value: now.value }];
}

/** Taking over a version counts as a write of one's own. */
function mergedWithTick(local: Versions, remote: Versions, self: string): Versions {
  const versions = merged(local, remote);
  const winner = single(versions);
  if (versions === local || winner === undefined) return versions;
  const clock = clockOf(versions);
  const counter = counterOf(clock, self) + 1;
  return [{ value: winner.value, clock: withEntry(clock, self, counter), by: self, since: counter - 1 }];
}

/** Compares what both clocks have entries for, and nothing else. */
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
    mistake: "a node breaks ties by comparing its own id with the first key of the other version's clock",
    revealedBy: 'convergence and one-value-per-version, when three nodes write a key concurrently',
    rules: { merge: mergedByFirstKey },
  },
  {
    name: 'merge-keeps-local-clock',
    mistake: 'a merge takes the remote value but keeps the local clock',
    revealedBy: 'nothing-forgotten and no-lost-writes, when a key is written at several nodes',
    rules: { merge: mergedUnderLocalClock },
  },
  {
    name: 'receive-ticks-clock',
    mistake:
      'receiving a version increments the clock, so a copy looks newer than the write that replaced it',
    revealedBy: 'counters-grow and no-lost-writes, when a copy is merged with a later write',
    rules: { merge: mergedWithTick },
  },
  {
    name: 'counter-not-durable',
    mistake: "a node's own clock entries are kept in memory only",
    revealedBy: 'nothing-forgotten and counters-grow, when nodes crash: new writes look old and are lost',
    rules: { journal: (versions, self) => versions.map((version) => withoutOwnEntry(version, self)) },
  },
  {
    name: 'tombstone-dropped',
    mistake: 'a delete removes the key without leaving a tombstone',
    revealedBy: 'nothing-forgotten and no-lost-writes, when other nodes bring deleted keys back',
    rules: { keep: (versions) => versions.filter(({ value }) => value !== null) },
  },
  {
    name: 'missing-entry-as-equal',
    mistake: 'clock comparison ignores entries that only one clock has',
    revealedBy: 'convergence, when two nodes write a key concurrently',
    rules: { merge: mergedBySharedEntries },
  },
  {
    name: 'put-ignores-context',
    mistake: "a write's clock omits the context that the client sent",
    revealedBy: 'clock-covers-context, and only-concurrent with resolve=siblings: overwritten values remain',
    options: { resolve: 'siblings' },
    rules: {
      contextOfWrite: (_client, local, resolve) => (resolve === 'lww' ? clockOf(local) : {}),
    },
  },
  {
    name: 'unreachable-peer-given-up',
    mistake: 'a node stops syncing with a peer after one failed attempt',
    revealedBy: 'convergence, during partitions',
    rules: { retriesPeers: false },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('eventual', correctRules, bugs);
