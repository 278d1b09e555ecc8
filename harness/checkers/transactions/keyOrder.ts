/**
 * Additional version order for registers, at levels with session or real-time guarantees. Each key is then
 * sequentially consistent or linearizable on its own, so the version that one transaction left is no later than the
 * version seen by the next transaction in its session or in real time (Elle §4.4).
 */
import { never } from '../../history/columns/operations.ts';
import { readMicro } from '../../history/columns/microScanner.ts';
import { appendTo } from '../graph/groups.ts';
import { committed, type Transactions } from './transactions.ts';

/** The consistency model assumed for each individual key. */
export type KeyAssumption = 'sequential' | 'linearizable';

/** Version `from` precedes version `to`, as shown by transactions `before` and `after`. */
export interface VersionPair {
  readonly from: number;
  readonly to: number;
  readonly before: number;
  readonly after: number;
}

/** One transaction's access to one key. */
interface Access {
  readonly txn: number;
  readonly process: number;
  readonly start: number;
  readonly end: number;
  /** The versions that it found and left, or −1 if unknown. */
  readonly found: number;
  readonly left: number;
}

/**
 * The ordered pairs of versions that follow from an assumption, over all keys. `versionOf` maps a read or write to
 * its version number. O(accesses · processes).
 */
export function versionPairs(
  txns: Transactions,
  versionOf: (micro: number) => number,
  assumption: KeyAssumption,
): VersionPair[] {
  const pairs: VersionPair[] = [];
  const follow = (before: Access, after: Access): void => {
    if (before.left < 0 || after.found < 0 || before.left === after.found) return;
    pairs.push({ from: before.left, to: after.found, before: before.txn, after: after.txn });
  };
  for (const accesses of accessesByKey(txns, versionOf).values())
    if (assumption === 'sequential') followSessions(accesses, follow);
    else followTime(accesses, follow);
  return pairs;
}

function followSessions(accesses: readonly Access[], follow: (before: Access, after: Access) => void): void {
  const last = new Map<number, Access>();
  for (const access of accesses) {
    const before = last.get(access.process);
    if (before) follow(before, access);
    // An open transaction may take effect after all later transactions of its process.
    if (access.end !== never) last.set(access.process, access);
  }
}

/**
 * With more concurrent accesses to a key, the oldest are dropped. That loses ordering information but stays sound.
 */
const recentMax = 128;

/**
 * Links each access to its immediate real-time predecessors: those that completed before it started, with no other
 * access entirely in between.
 */
function followTime(accesses: readonly Access[], follow: (before: Access, after: Access) => void): void {
  const recent: Access[] = [];
  for (const access of accesses) {
    let latestStart = -1;
    for (const { start, end } of recent) if (end < access.start && start > latestStart) latestStart = start;
    let kept = 0;
    for (const before of recent) {
      if (before.end < latestStart) continue;
      recent[kept++] = before;
      if (before.end < access.start) follow(before, access);
    }
    recent.length = kept;
    if (kept === recentMax) recent.shift();
    recent.push(access);
  }
}

/** Per key: the accesses of committed transactions, in invocation order. */
function accessesByKey(txns: Transactions, versionOf: (micro: number) => number): Map<number, Access[]> {
  const { kind, key, owner, earlier, nextWrite, status, history } = txns;
  const { start, end, process } = history.operations;
  const byKey = new Map<number, Access[]>();
  for (let micro = 0; micro < kind.length; micro++) {
    const txn = owner[micro] ?? 0;
    if ((earlier[micro] ?? -1) >= 0 || status[txn] !== committed) continue;
    let last = micro;
    for (let next = nextWrite[micro] ?? -1; next >= 0; next = nextWrite[next] ?? -1) last = next;
    const access = {
      txn,
      process: process[txn] ?? 0,
      start: start[txn] ?? 0,
      end: end[txn] ?? never,
      found: versionOf(kind[micro] === readMicro ? micro : last),
      left: versionOf(last),
    };
    appendTo(byKey, key[micro] ?? 0, access);
  }
  return byKey;
}
