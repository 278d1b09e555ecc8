/**
 * The readers of a version precede every transaction that overwrote it. An edge for each reader and writer would be
 * quadratic, so the edges are routed through a meeting point.
 */
import { meetingEdge, noMicro, rwEdge, type Edges } from './edges.ts';
import type { Findings } from './findings.ts';
import type { Describer } from './describer.ts';
import type { Transactions } from './transactions.ts';

/**
 * Adds rw edges from the readers of a version to the writers of later versions: `updaters` also read the version, and
 * `blind` writers did not. Readers are transactions, and writers are micro-operations. O(readers + writers).
 *
 * Two updaters of one version are a lost update, and each precedes the other. Recording that for the first two is
 * enough.
 */
export function addOverwrites(
  edges: Edges,
  { owner }: Transactions,
  readers: readonly number[],
  updaters: readonly number[],
  blind: readonly number[],
): void {
  const [first, second] = updaters;
  if (first !== undefined) {
    for (const reader of readers) edges.add(reader, owner[first] ?? 0, rwEdge, first);
    if (second !== undefined) edges.add(owner[first] ?? 0, owner[second] ?? 0, rwEdge, second);
  }
  const [only] = blind;
  if (only === undefined || readers.length === 0) return;
  if (blind.length === 1) for (const reader of readers) edges.add(reader, owner[only] ?? 0, rwEdge, only);
  else {
    const meeting = edges.meetingPoint();
    for (const reader of readers) edges.add(reader, meeting, rwEdge, noMicro);
    for (const write of blind) edges.add(meeting, owner[write] ?? 0, meetingEdge, write);
  }
}

/**
 * Finds lost updates: two transactions that read the same version of a key and both wrote the key. `versionOf` maps a
 * read to its version in `[0, versions)`, or to −1 if unknown. O(micro-operations + versions).
 */
export function findLostUpdates(
  txns: Transactions,
  versions: number,
  versionOf: (read: number) => number,
  findings: Findings,
  describer: Describer,
): void {
  const { isExternal, earlier, nextWrite, owner, key } = txns;
  const updater = new Int32Array(versions);
  for (let read = 0; read < isExternal.length; read++) {
    const write = nextWrite[read] ?? -1;
    // Only a transaction's first read of the key counts.
    if (isExternal[read] === 0 || (earlier[read] ?? -1) >= 0 || write < 0) continue;
    const version = versionOf(read);
    if (version < 0) continue;
    const other = (updater[version] ?? 0) - 1;
    if (other < 0) {
      updater[version] = read + 1;
      continue;
    }
    findings.add('lost-update', [owner[other] ?? 0, owner[read] ?? 0], key[read] ?? 0, () => {
      const both = `${describer.who(owner[other] ?? 0)} and ${describer.who(owner[read] ?? 0)} both read ${describer.key(read)} as ${describer.read(read)}`;
      const writes = `${describer.element(nextWrite[other] ?? 0)} and ${describer.element(write)}`;
      return `${both}, and both wrote to it (${writes}): one overwrote the other's update without seeing it.`;
    });
  }
}
