/**
 * Long forks: two transactions see two writes in opposite orders. Parallel snapshot isolation allows them, snapshot
 * isolation does not (Sovran et al., SOSP 2011). The check needs a history in which every key is written once and
 * transactions read groups of keys. The reads of a group must then form a chain, each seeing every write that the
 * previous one saw.
 */
import type { Json } from '../../base/json.ts';
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Checker } from '../checker.ts';
import { storedData } from '../evidence.ts';
import { eventsOfRows } from '../explain.ts';
import { readMicro } from '../../history/columns/microScanner.ts';
import { checkTransactions } from './phenomena.ts';
import { aborted, noToken, type Transactions } from './transactions.ts';
import { type Anomaly, unknownVerdict, type Verdict } from '../../contract/verdict.ts';
import type { Analysis } from './analysis.ts';

/** Further forks are only counted. */
const forksMax = 8;

/** O(n log n) in the reads. */
export function longFork(
  spec: SequentialSpec,
  { initial = null }: { readonly initial?: Json } = {},
): Checker {
  return {
    name: 'long-fork',
    ...withCoded({ meaning: message('checks-long-fork') }),
    evidence: storedData,
    check: (history, budget) =>
      spec.name === 'long-fork' || spec.name === 'rw-register'
        ? checkTransactions(history, { dialect: 'registers', initial }, budget, verdictOf)
        : unknownVerdict(`${spec.name} histories have no read/write register transactions`),
  };
}

function verdictOf(analysis: Analysis): Verdict {
  const twice = keyWrittenTwice(analysis.txns);
  if (twice !== undefined)
    return unknownVerdict(
      `${twice} was written twice: a long fork can only be found if every key is written once`,
    );
  const groups = groupsOf(analysis.txns);
  if (groups.size === 0) return unknownVerdict(message('no-two-keys'));
  const anomalies: Anomaly[] = [];
  let forks = 0;
  let reads = 0;
  for (const group of groups.values()) {
    reads += group.length;
    group.sort((a, b) => a.count - b.count || a.txn - b.txn);
    for (let at = 1; at < group.length; at++) {
      const [smaller, larger] = [group[at - 1], group[at]];
      if (!smaller || !larger || isSubset(smaller, larger)) continue;
      if (++forks <= forksMax) anomalies.push(forkOf(analysis, smaller, larger));
    }
  }
  return { valid: forks === 0, anomalies, stats: { groups: groups.size, reads, forks } };
}

/** The reads of one transaction. */
interface GroupRead {
  readonly txn: number;
  /** One read per key, sorted by key. */
  readonly micros: readonly number[];
  /** Whether each read saw the key's write. */
  readonly seen: readonly boolean[];
  readonly count: number;
}

/** Groups transactions that read two or more keys by the set of keys they read. */
function groupsOf(txns: Transactions): Map<string, GroupRead[]> {
  const groups = new Map<string, GroupRead[]>();
  for (let txn = 0; txn < txns.length; txn++) {
    const micros: number[] = [];
    for (let micro = txns.firstMicro[txn] ?? 0; micro < (txns.firstMicro[txn + 1] ?? 0); micro++)
      if (txns.kind[micro] === readMicro && (txns.earlier[micro] ?? -1) < 0) micros.push(micro);
    if (micros.length < 2) continue;
    const key = (micro: number): number => txns.key[micro] ?? 0;
    micros.sort((a, b) => key(a) - key(b));
    const seen = micros.map((micro) => txns.token[micro] !== noToken);
    const name = micros.map(key).join();
    const group = groups.get(name) ?? [];
    group.push({ txn, micros, seen, count: seen.filter((wasSeen) => wasSeen).length });
    groups.set(name, group);
  }
  return groups;
}

function isSubset(smaller: GroupRead, larger: GroupRead): boolean {
  return smaller.seen.every((wasSeen, at) => !wasSeen || larger.seen[at]);
}

function forkOf(analysis: Analysis, a: GroupRead, b: GroupRead): Anomaly {
  const { describer } = analysis;
  const onlyA = a.seen.findIndex((wasSeen, at) => wasSeen && b.seen[at] !== true);
  const onlyB = b.seen.findIndex((wasSeen, at) => wasSeen && a.seen[at] !== true);
  const read = ({ micros }: GroupRead, at: number): string =>
    `${describer.key(micros[at] ?? 0)} as ${describer.read(micros[at] ?? 0)}`;
  const saw = (reader: GroupRead, at: number, missed: number): string =>
    `${describer.who(reader.txn)} read ${read(reader, at)}, but ${read(reader, missed)}`;
  return {
    kind: 'long-fork' satisfies AnomalyKind,
    ops: eventsOfRows(analysis.txns.history, [a.txn, b.txn]),
    explanation: `${saw(a, onlyA, onlyB)}; ${saw(b, onlyB, onlyA)}: they saw the two writes in opposite orders.`,
  };
}

/** The text of a key that has two writes in non-aborted transactions, if there is one. */
function keyWrittenTwice(txns: Transactions): string | undefined {
  const written = new Uint8Array(txns.keyCount);
  for (let micro = 0; micro < txns.kind.length; micro++) {
    if (txns.kind[micro] === readMicro || txns.status[txns.owner[micro] ?? 0] === aborted) continue;
    const key = txns.key[micro] ?? 0;
    if (written[key] === 1) return txns.keyText(key);
    written[key] = 1;
  }
  return undefined;
}
