/** Builds the proofs and messages for impossible cas chains. */
import { never } from '../../../history/columns/operations.ts';
import { noValue } from '../../accesses.ts';
import { explainWrittenLater, explainUnwritten } from '../../explain.ts';
import { describeOutcome, listed } from '../../describe.ts';
import type { Cells } from './cells.ts';
import type { Chains, Clusters } from './clusters.ts';
import {
  factOf,
  foundBy,
  inversionOf,
  isOpen,
  isRead,
  describeKnown,
  leftBy,
  describeNotRewritten,
  operationOf,
  describeFact,
  describeValueId,
  type Fact,
} from './facts.ts';
import { Refutation, type Proof } from './refutation.ts';
import { none } from './scratch.ts';

/**
 * The operations that prove that a cluster took effect. The first is its write. If that is unacknowledged, a read of
 * its value follows, or else the evidence for the cas that matched it. The last operation has always completed.
 */
function evidenceOf(cells: Cells, clusters: Clusters, { next }: Chains, cluster: number): Fact[] {
  const evidence: number[] = [];
  // A chain that counts always ends in a completed operation.
  for (let at = cluster; at !== none; at = next[at] ?? none) {
    const writer = clusters.writer[at] ?? none;
    if (writer !== none) evidence.push(writer);
    if (writer === none || cells.end[writer] !== never) break;
    const read = firstReadOf(cells, clusters, at);
    if (read === none) continue;
    evidence.push(read);
    break;
  }
  return evidence.map((cell) => factOf(cells, cell));
}

function firstReadOf({ length, left, end }: Cells, { of }: Clusters, cluster: number): number {
  let found: number = none;
  for (let cell = 0; cell < length; cell++)
    if (of[cell] === cluster && left[cell] === noValue)
      if (found === none || (end[cell] ?? 0) < (end[found] ?? 0)) found = cell;
  return found;
}

const rowsOf = (facts: readonly Fact[]): number[] => facts.map(({ row }) => row);

/** A cas took effect, but the value that it matched was never written. */
export function matchedUnwritten(
  cells: Cells,
  clusters: Clusters,
  chains: Chains,
  cluster: number,
): Refutation {
  const evidence = evidenceOf(cells, clusters, chains, cluster);
  const cas = factOf(cells, clusters.writer[cluster] ?? none);
  return new Refutation(() => {
    const unwritten = explainUnwritten(cas.history, cas.row, cas.seen);
    const head = describeOutcome(operationOf(evidence.at(-1) ?? cas));
    const needed = evidence.length > 1 ? `, which requires ${describeFact(cas)}` : '';
    return {
      rows: [...rowsOf(evidence), ...unwritten.rows],
      sentence: `${head}${needed}, but ${unwritten.words}.`,
    };
  });
}

/** Two cas operations matched the same value, which was written only once. */
export function matchedTwice(
  cells: Cells,
  clusters: Clusters,
  chains: Chains,
  both: readonly [number, number],
): Refutation {
  const evidence = both.flatMap((cluster) => evidenceOf(cells, clusters, chains, cluster));
  const [first, last] = both
    .map((cluster) => factOf(cells, clusters.writer[cluster] ?? none))
    .sort((a, b) => a.end - b.end) as [Fact, Fact];
  return new Refutation(() => {
    const head = isOpen(last)
      ? `${describeFact(last)} is known to have taken effect`
      : describeOutcome(operationOf(last));
    const value = describeValueId(last.history, last.seen);
    const sentence = `${head}, but ${describeFact(first)} had also replaced ${value}. That value was written only once, so only one cas can replace it.`;
    return { rows: rowsOf(evidence), sentence };
  });
}

/** The cluster is part of a cycle of values that can only result from each other. */
export function cycle(cells: Cells, clusters: Clusters, { next }: Chains, cluster: number): Refutation {
  const casFacts: Fact[] = [];
  let read: number = none;
  let at = cluster;
  do {
    casFacts.push(factOf(cells, clusters.writer[at] ?? none));
    if (read === none) read = firstReadOf(cells, clusters, at);
    at = next[at] ?? none;
  } while (at !== cluster && at !== none);
  // The proof needs a completed operation to show that the cycle took effect at all.
  const acknowledged = casFacts.filter((fact) => !isOpen(fact)).sort((a, b) => b.end - a.end);
  const shown = acknowledged[0] ?? factOf(cells, read);
  return new Refutation(() => {
    const values = casFacts.map((fact) => describeValueId(fact.history, fact.left));
    const only = `${listed(values, 'and')} are written only by cas operations that each need another of them to succeed first: ${listed(casFacts.map(describeFact), 'and')}`;
    return {
      rows: rowsOf([...casFacts, shown]),
      sentence: `${describeOutcome(operationOf(shown))}, but ${only}.`,
    };
  });
}

/** An operation of a later cluster in a chain completed before an operation of an earlier cluster started. */
export function contradictionInChain(
  cells: Cells,
  clusters: Clusters,
  { next }: Chains,
  [head, later]: readonly [number, number],
): Refutation {
  const { firstEnd, lastStart, of } = clusters;
  const ended = firstEnd[later] ?? 0;
  let earlier = head;
  for (let at = head; at !== later; at = next[at] ?? none) if ((lastStart[at] ?? 0) > ended) earlier = at;
  let [first, last]: [number, number] = [none, none];
  for (let cell = 0; cell < cells.length; cell++) {
    if (of[cell] === later && cells.end[cell] === ended) first = cell;
    if (of[cell] === earlier && cells.start[cell] === lastStart[earlier]) last = cell;
  }
  const [before, after] = [factOf(cells, first), factOf(cells, last)];
  return new Refutation(() => inChain(before, after));
}

/** `first` completed before `last` started, but follows it in a chain. */
function inChain(first: Fact, last: Fact): Proof {
  const { history } = last;
  const rows = [first.row, last.row];
  if (isRead(last)) {
    const head = describeOutcome(operationOf(last));
    const again = `${describeNotRewritten(history, last.seen)}${inversionOf(first, last)}`;
    return { rows, sentence: `${head}, but ${describeKnown(first, last)}, and ${again}.` };
  }
  const [head, value] = [describeOutcome(operationOf(first)), describeValueId(history, leftBy(last))];
  const later = explainWrittenLater(history.events.values.get(leftBy(last)), operationOf(last));
  const saw = foundBy(first);
  if (saw === leftBy(last)) return { rows, sentence: `${head}, but ${later}.` };
  const derivation = `${describeValueId(history, saw)} can only result from a chain of cas operations that starts at ${value}`;
  return { rows, sentence: `${head}, but ${derivation}, and ${later}.` };
}
