/**
 * Inference for rw-register. Values are unique, so a read identifies its writer. The version order is known only
 * where a transaction read a key before writing it (writes follow reads, Elle §4.4), and for the initial value.
 */
import { garbageRead } from '../explain.ts';
import { appendTo, LinkedLists } from '../graph/groups.ts';
import { Edges, wrEdge, wwEdge } from './edges.ts';
import type { Findings } from './findings.ts';
import { findFutureReads, findInternalRegisters } from './internal.ts';
import { initialSource, unknownSource, type Inference } from './inference.ts';
import type { VersionPair } from './keyOrder.ts';
import { readMicro } from '../../history/columns/microScanner.ts';
import type { Describer } from './describer.ts';
import { addOverwrites, findLostUpdates } from './overwrites.ts';
import { assumedPairs } from './keyVersions.ts';
import { aborted, committed, noToken, unseen, type Transactions } from './transactions.ts';
import type { Writers } from './writers.ts';

/** The source of a read whose value was never written. */
const garbage = unknownSource;

/** Version information that does not depend on any assumption about keys. */
interface Versions {
  readonly txns: Transactions;
  readonly source: Int32Array;
  /** The number of versions. */
  readonly count: number;
  /** The version that a read saw, or −1. */
  readonly of: (read: number) => number;
  /** Per write: the write that its transaction read and then replaced, or −1. */
  readonly previous: Int32Array;
}

/** Infers edges and anomalies. Open transactions whose writes were read become committed. O(micro-operations). */
export function inferFromRegisters(
  txns: Transactions,
  writers: Writers,
  findings: Findings,
  describer: Describer,
): Inference {
  const source = sourcesOf(txns, writers);
  for (let read = 0; read < source.length; read++) checkRead(txns, source, read, findings, describer);
  findInternalRegisters(txns, findings, describer);
  findFutureReads(
    txns,
    (read) => {
      const write = source[read] ?? garbage;
      return write > read && txns.owner[write] === txns.owner[read] ? write : -1;
    },
    findings,
    describer,
  );
  // A version is either a write or a key's initial value.
  const versions: Versions = {
    txns,
    source,
    count: txns.kind.length + txns.keyCount,
    of: (read) => versionRead(txns, source, read),
    previous: previousWrites(txns, source),
  };
  findLostUpdates(txns, versions.count, versions.of, findings, describer);
  findCyclicVersions(txns, versions.previous, findings, describer);
  return {
    ...inferredFrom(versions, []),
    assuming: (assumption, newFindings) =>
      inferredFrom(
        versions,
        assumedPairs(txns, versions.of, versions.previous, assumption, newFindings, describer),
      ),
  };
}

/** Builds the inference from the versions and from additional ordered pairs of versions. */
function inferredFrom(versions: Versions, pairs: readonly VersionPair[]): Inference {
  const { txns } = versions;
  return {
    edges: edgesOf(versions, pairs),
    isOrderOpen: isOrderOpen(txns),
    source: (read) => versions.source[read] ?? garbage,
    replacedBy: (write, by) => ownWrite(txns, write, by),
    evidence: (micro, write) => {
      const version = txns.kind[micro] === readMicro ? versions.of(micro) : micro;
      return pairs.find(({ from, to }) => from === version && to === write);
    },
  };
}

/** Per read: the write that it saw, `initialSource` or `garbage`. Marks open writers as committed. */
function sourcesOf(txns: Transactions, writers: Writers): Int32Array {
  const { kind, key, token, owner, status } = txns;
  const source = new Int32Array(kind.length).fill(garbage);
  for (let read = 0; read < kind.length; read++) {
    if (kind[read] !== readMicro) continue;
    if (token[read] === noToken) {
      source[read] = initialSource;
      continue;
    }
    const write = writers.find(key[read] ?? 0, token[read] ?? 0);
    source[read] = write < 0 ? garbage : write;
    if (write >= 0 && status[owner[write] ?? 0] === unseen) status[owner[write] ?? 0] = committed;
  }
  return source;
}

/** Checks for a read of an unwritten value, an aborted write (G1a) or an intermediate write (G1b). */
function checkRead(
  txns: Transactions,
  source: Int32Array,
  read: number,
  findings: Findings,
  describer: Describer,
): void {
  const { kind, owner, key, status, nextWrite } = txns;
  const write = source[read] ?? garbage;
  if (kind[read] !== readMicro || write === initialSource) return;
  const reader = owner[read] ?? 0;
  const saw = (): string => describer.readBy(read);
  if (write === garbage) {
    findings.add(
      'garbage-read',
      [reader],
      key[read] ?? 0,
      () => `${saw()}, but ${garbageRead('written', describer.read(read))}.`,
    );
    return;
  }
  const writer = owner[write] ?? 0;
  if (status[writer] === aborted)
    findings.add('G1a', [reader, writer], key[read] ?? 0, () => {
      return `${saw()}, but that value was only written by ${describer.who(writer)}, which aborted.`;
    });
  else if (writer !== reader && (nextWrite[write] ?? -1) >= 0)
    findings.add('G1b', [reader, writer], key[read] ?? 0, () => {
      const replaced = `${describer.who(writer)} wrote it and then overwrote it with ${describer.element(nextWrite[write] ?? 0)}`;
      return `${saw()}, an intermediate state: ${replaced}.`;
    });
}

function versionRead({ kind, key }: Transactions, source: Int32Array, read: number): number {
  const write = source[read] ?? garbage;
  if (write === garbage) return -1;
  return write === initialSource ? kind.length + (key[read] ?? 0) : write;
}

/**
 * Finds cycles in the version order, in which a write follows the version that its transaction read. A version has at
 * most one predecessor, so following the chains visits each write once.
 */
function findCyclicVersions(
  txns: Transactions,
  previous: Int32Array,
  findings: Findings,
  describer: Describer,
): void {
  const { kind, owner, key } = txns;
  const visitedFrom = new Int32Array(kind.length).fill(-1);
  for (let start = 0; start < kind.length; start++) {
    let write = start;
    while (write >= 0 && visitedFrom[write] === -1) {
      visitedFrom[write] = start;
      write = previous[write] ?? -1;
    }
    if (write < 0 || visitedFrom[write] !== start || (previous[write] ?? -1) < 0) continue;
    const cycle = [write];
    for (let at = previous[write] ?? write; at !== write; at = previous[at] ?? write) cycle.push(at);
    cycle.reverse();
    const txnsOf = cycle.map((micro) => owner[micro] ?? 0);
    findings.add('cyclic-versions', txnsOf, key[write] ?? 0, () => {
      const values = cycle.slice(0, 8).map((micro) => describer.element(micro));
      const who = txnsOf.slice(0, 8).map((txn) => describer.who(txn));
      return `${describer.key(write)} went from ${[...values, values[0]].join(' to ')}: each value was written by a transaction that had read the previous one (${who.join(', ')}).`;
    });
  }
}

/** Per write: the write that its transaction read and then replaced, or −1. */
function previousWrites(txns: Transactions, source: Int32Array): Int32Array {
  const { kind, isExternal, earlier, nextWrite, owner } = txns;
  const previous = new Int32Array(kind.length).fill(-1);
  for (let read = 0; read < kind.length; read++) {
    if (isExternal[read] === 0 || (earlier[read] ?? -1) >= 0) continue;
    const last = lastWrite(txns, read);
    const write = source[read] ?? garbage;
    // Skip reads of the transaction's own writes (future reads) and of intermediate writes, which are not versions.
    if (last < 0 || write < 0 || owner[write] === owner[read] || (nextWrite[write] ?? -1) >= 0) continue;
    previous[last] = write;
  }
  return previous;
}

/** The last write to the same key after `micro` in its transaction, or −1. */
function lastWrite({ nextWrite }: Transactions, micro: number): number {
  let last = -1;
  for (let next = nextWrite[micro] ?? -1; next >= 0; next = nextWrite[next] ?? -1) last = next;
  return last;
}

/** The last write in `txn` to the key of `write`, which belongs to another transaction. */
function ownWrite({ kind, key, firstMicro }: Transactions, write: number, txn: number): number {
  let own = -1;
  for (let micro = firstMicro[txn] ?? 0; micro < (firstMicro[txn + 1] ?? 0); micro++)
    if (kind[micro] !== readMicro && key[micro] === key[write]) own = micro;
  return own;
}

function edgesOf({ txns, source, count, of: versionOf }: Versions, pairs: readonly VersionPair[]): Edges {
  const { kind, owner, status, isExternal } = txns;
  const edges = new Edges(txns.length);
  const readsOf = new LinkedLists(count, kind.length);
  for (let read = kind.length - 1; read >= 0; read--) {
    const write = source[read] ?? garbage;
    if (isExternal[read] === 0 || write === garbage) continue;
    if (write >= 0 && status[owner[write] ?? 0] === committed)
      edges.add(owner[write] ?? 0, owner[read] ?? 0, wrEdge, write);
    readsOf.prepend(versionOf(read), read);
  }
  for (const { from, to } of pairs)
    if (from < kind.length) edges.add(owner[from] ?? 0, owner[to] ?? 0, wwEdge, to);
  const pairsOf = new LinkedLists(count, pairs.length);
  for (let pair = pairs.length - 1; pair >= 0; pair--) pairsOf.prepend(pairs[pair]?.from ?? -1, pair);
  const blind = blindWrites(txns);
  for (let version = 0; version < count; version++) {
    if (readsOf.first(version) < 0) continue;
    const later = version < kind.length ? [] : [...(blind.get(version - kind.length) ?? [])];
    for (let pair = pairsOf.first(version); pair >= 0; pair = pairsOf.next(pair))
      later.push(pairs[pair]?.to ?? -1);
    addRwEdges(edges, txns, readsOf, version, later);
  }
  return edges;
}

function addRwEdges(
  edges: Edges,
  txns: Transactions,
  readsOf: LinkedLists,
  version: number,
  later: readonly number[],
): void {
  const readers: number[] = [];
  const updaters: number[] = [];
  for (let read = readsOf.first(version); read >= 0; read = readsOf.next(read)) {
    const reader = txns.owner[read] ?? 0;
    // The transaction read the same value twice.
    if (readers.at(-1) === reader) continue;
    readers.push(reader);
    if ((txns.nextWrite[read] ?? -1) >= 0) updaters.push(lastWrite(txns, read));
  }
  // Writers that read the version are already among the updaters.
  const isReader = new Set(later.length > 0 ? readers : []);
  const blind = new Set(later.filter((write) => !isReader.has(txns.owner[write] ?? 0)));
  addOverwrites(edges, txns, readers, updaters, [...blind]);
}

/** Whether some key has several writers, at least one of them blind. */
function isOrderOpen({ kind, earlier, nextWrite, owner, status, key, keyCount }: Transactions): boolean {
  const writers = new Int32Array(keyCount);
  const isBlind = new Uint8Array(keyCount);
  for (let micro = 0; micro < kind.length; micro++) {
    if (kind[micro] === readMicro || status[owner[micro] ?? 0] !== committed) continue;
    const keyId = key[micro] ?? 0;
    if ((earlier[micro] ?? -1) < 0) isBlind[keyId] = 1;
    if ((nextWrite[micro] ?? -1) < 0) writers[keyId] = (writers[keyId] ?? 0) + 1;
  }
  return isBlind.some((flag, keyId) => flag === 1 && (writers[keyId] ?? 0) > 1);
}

/** Per key: the committed blind writes, one per transaction. A write is blind if no read of the key precedes it. */
function blindWrites({ kind, earlier, owner, status, key }: Transactions): Map<number, number[]> {
  const blind = new Map<number, number[]>();
  for (let micro = 0; micro < kind.length; micro++) {
    if (kind[micro] === readMicro || (earlier[micro] ?? -1) >= 0) continue;
    if (status[owner[micro] ?? 0] !== committed) continue;
    appendTo(blind, key[micro] ?? 0, micro);
  }
  return blind;
}
