/** Derives the version order implied by an assumption about keys, and reports cycles in it. */
import { shortestCycleThrough } from '../graph/cycles.ts';
import { appendTo } from '../graph/groups.ts';
import { componentsOf } from './components.ts';
import { Edges, graphOf, noMicro, wwEdge } from './edges.ts';
import type { Findings } from './findings.ts';
import { versionPairs, type KeyAssumption, type VersionPair } from './keyOrder.ts';
import type { Describer } from './describer.ts';
import { noComponent, PlainSuccessors } from './successors.ts';
import { committed, type Transactions } from './transactions.ts';

/**
 * The ordered pairs of versions that follow from an assumption. Pairs on a cycle are reported as cyclic-versions and
 * omitted. `previous` maps each write to the write it is known to have replaced, or −1. O(accesses).
 */
export function assumedPairs(
  txns: Transactions,
  versionOf: (read: number) => number,
  previous: Int32Array,
  assumption: KeyAssumption,
  findings: Findings,
  describer: Describer,
): VersionPair[] {
  const { isExternal } = txns;
  const version = (micro: number): number => (isExternal[micro] === 1 ? versionOf(micro) : micro);
  const pairs = versionPairs(txns, version, assumption).filter(
    ({ from, to }) => isInstalled(txns, from) && isInstalled(txns, to),
  );
  const { of } = componentsOf(versionGraph(txns, previous, pairs));
  const cyclic = new Map<number, VersionPair[]>();
  const isCyclic = ({ from, to }: VersionPair): boolean => of[from] !== noComponent && of[from] === of[to];
  for (const pair of pairs) if (isCyclic(pair)) appendTo(cyclic, of[pair.from] ?? noComponent, pair);
  for (const inside of cyclic.values()) report(txns, previous, inside, assumption, findings, describer);
  return pairs.filter((pair) => !isCyclic(pair));
}

/** Reports the shortest version cycle through the first pair, with the transactions that establish each step. */
function report(
  txns: Transactions,
  previous: Int32Array,
  pairs: readonly VersionPair[],
  assumption: KeyAssumption,
  findings: Findings,
  describer: Describer,
): void {
  const { kind, key, owner } = txns;
  const cycle = cycleOf(txns, previous, pairs);
  const micro = cycle.find(({ to }) => to < kind.length)?.to ?? 0;
  const name = (version: number): string =>
    version < kind.length ? describer.element(version) : describer.initial(version - kind.length);
  const step = ({ from, to, before, after }: VersionPair): string => {
    if (before >= 0)
      return `${describer.who(before)} accessed ${describer.key(micro)} = ${name(from)} before ${describer.who(after)} accessed ${describer.key(micro)} = ${name(to)}`;
    if (from >= kind.length) return `the initial ${name(from)} precedes ${name(to)}`;
    return `${describer.who(owner[to] ?? 0)} had read ${name(from)} when it wrote ${name(to)}`;
  };
  const shown = cycle.flatMap(({ from, to, before, after }) => {
    if (before >= 0) return [before, after];
    return [from, to].filter((version) => version < kind.length).map((version) => owner[version] ?? 0);
  });
  const order = assumption === 'sequential' ? 'session order' : 'real time';
  findings.add('cyclic-versions', [...new Set(shown)], key[micro] ?? 0, () => {
    const steps = cycle.slice(0, stepsMax).map(step);
    const more = cycle.length > stepsMax ? ` (${cycle.length} steps in all)` : '';
    return `${steps.join('; ')}${more}: no version order of ${describer.key(micro)} is consistent with ${order}.`;
  });
}

/** Only this many steps of a longer cycle are shown. */
const stepsMax = 8;

/** Steps that do not come from session or real-time order have `before` = −1. */
function cycleOf(
  { kind, key }: Transactions,
  previous: Int32Array,
  pairs: readonly VersionPair[],
): VersionPair[] {
  const steps = new Map<number, VersionPair[]>();
  const versions = new Set<number>();
  const add = (step: VersionPair): void => appendTo(steps, step.from, step);
  for (const pair of pairs) {
    versions.add(pair.from).add(pair.to);
    add(pair);
  }
  // A replaced version may be in no pair, yet lie on the path between two versions that are.
  for (const version of versions) {
    const before = version < kind.length ? (previous[version] ?? -1) : -1;
    if (before >= 0) versions.add(before);
    if (before >= 0) add({ from: before, to: version, before: -1, after: -1 });
    const first = kind.length + (key[version] ?? 0);
    if (version < kind.length) add({ from: first, to: version, before: -1, after: -1 });
  }
  const [firstPair] = pairs;
  if (!firstPair) return [];
  const stepsFrom = (version: number): VersionPair[] =>
    version === firstPair.from ? [firstPair] : (steps.get(version) ?? []);
  return shortestCycleThrough(firstPair.from, stepsFrom, ({ to }) => to);
}

/** Whether a version is the initial value or a committed transaction's last write to the key. */
function isInstalled({ kind, nextWrite, owner, status }: Transactions, version: number): boolean {
  if (version >= kind.length) return true;
  return (nextWrite[version] ?? -1) < 0 && status[owner[version] ?? 0] === committed;
}

function versionGraph(
  txns: Transactions,
  previous: Int32Array,
  pairs: readonly VersionPair[],
): PlainSuccessors {
  const writes = txns.kind.length;
  const edges = new Edges(writes + txns.keyCount);
  for (let write = 0; write < previous.length; write++) {
    const before = previous[write] ?? -1;
    if (before >= 0) edges.add(before, write, wwEdge, noMicro);
  }
  for (const { from, to } of pairs) {
    edges.add(from, to, wwEdge, noMicro);
    // The initial value precedes every write.
    if (to >= writes) edges.add(to, from, wwEdge, noMicro);
  }
  const noOrder = {
    isCommitted: new Uint8Array(0),
    nextOfProcess: new Int32Array(0),
    firstAfter: new Int32Array(0),
  };
  return new PlainSuccessors(graphOf(edges, 0), noOrder, wwEdge, 'none');
}
