/**
 * Convergence: once updates stop, all replicas return the same value. A replica is identified by the node that
 * responded. Nodes are compared per key, on identical requests.
 *
 * Nodes whose last responses agree have converged. Nodes that disagree may still be synchronizing, so disagreement is
 * a violation only if the final reads include several consecutive rounds in which every node responded and none
 * changed its value. The evidence must also rule out a single copy: each round with two different responses would
 * need a change to that copy, which only an open update could make. So there must be at least two rounds, and more
 * rounds than open updates. Otherwise the result is unknown.
 *
 * A single proxy hides which node responded, so its successive responses are compared instead (behindProxy.ts).
 * So are those of a cluster's only node.
 * Reads that the history marks as final were made after a wait, so one round of them is enough.
 */
import { inEnglish, message, type Phrase } from '../../contract/messages/index.ts';
import type { Verdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { listed } from '../describe.ts';
import { storedData } from '../evidence.ts';
import { appendTo } from '../graph/groups.ts';
import { budgetUsedUp } from '../conclude.ts';
import { ResponseNames } from './responseNames.ts';
import { describeDifference } from './responses.ts';
import {
  awaySpansIn,
  compareBehindProxy,
  compareFallback,
  comparedReplicas,
  hasSingleNode,
  hasSingleProxy,
  type Alternating,
  type Fallback,
} from './behindProxy.ts';
import type { Findings } from './findings.ts';
import { objectChecker, type Stats } from './objectChecker.ts';
import { markedFinal, quiescenceOf } from './quiescence.ts';
import { nodeOf, rowsByKey } from './rows.ts';
import { downNodes, silenceReason, silentNodes } from './silence.ts';

export interface ConvergenceOptions {
  /** The number of unchanged rounds after which disagreement counts as permanent. */
  readonly rounds?: number;
  /** Only equal responses agree. For a user's operations, whose results may merely look like sets or siblings. */
  readonly isExact?: boolean;
  /** Disagreement counts only if no key has changed for this long, because its updates may wait behind those of others. */
  readonly quietMs?: number;
}

const roundsDefault = 2;

/** Checks that the nodes eventually agree. O(n log n) in operations. */
export function convergence(spec: SequentialSpec, options: ConvergenceOptions = {}): Checker {
  const rounds = Math.max(roundsDefault, options.rounds ?? roundsDefault);
  const { isExact = false, quietMs = 0 } = options;
  return objectChecker(
    {
      name: 'convergence',
      evidence: [...storedData, 'replica-read'],
      meaning: 'after the last update, all replicas converge to the same value',
    },
    (history, findings, budget) => check(history, findings, budget, spec, { rounds, isExact, quietMs }),
  );
}

/** Says how little a pass shows if the cluster had one node. */
export function singleNodeWarnings(verdict: Verdict | undefined): readonly Phrase[] {
  return verdict?.valid === true && verdict.stats['nodes'] === 1 ? [message('single-node')] : [];
}

function check(
  history: History,
  findings: Findings,
  budget: Budget,
  spec: SequentialSpec,
  { rounds, isExact, quietMs }: Required<ConvergenceOptions>,
): Stats | Phrase {
  const gone = downNodes(history);
  if (gone.length > 0) findings.markUnknown(silenceReason(gone));
  const names = new ResponseNames(history, isExact ? null : spec);
  const isProxied = hasSingleProxy(history);
  const isAlone = hasSingleNode(history);
  const replicas = comparedReplicas(history);
  const spans = awaySpansIn(history);
  // A proxy's responses change whenever it reaches another replica.
  const isChanging = quietMs > 0 && !isProxied && unchangedNs(history, names, spec) < quietMs * 1e6;
  const stats = { compared: 0, agreed: 0, undecided: 0 };
  for (const rows of rowsByKey(history, spec)) {
    const { finalReads, openUpdates } = quiescenceOf(history, rows, spec);
    // A user's read may throw at the very replica whose state is corrupt.
    const unread = isExact ? silentNodes(history, rows, spec) : [];
    if (unread.length > 0) findings.markUnknown(silenceReason(unread));
    const marked = markedFinal(history, finalReads);
    const isMarked = marked.length > 1;
    const compared = isMarked ? marked : finalReads.filter((row) => nodeOf(history, row) >= 0);
    for (const reads of byRequest(history, compared)) {
      const nodes = isMarked ? reads.length : new Set(reads.map((row) => nodeOf(history, row))).size;
      if (nodes < 2 && !isProxied && !isAlone) continue;
      if (!budget.spend(reads.length)) return budgetUsedUp;
      stats.compared++;
      const thresholds = { openUpdates, rounds: isChanging ? Infinity : rounds };
      let outcome: Outcome | undefined = compareFallback(history, names, reads, spans);
      if (isMarked) outcome ??= compareMarked(names, reads, openUpdates);
      if (nodes < 2) outcome ??= compareBehindProxy(history, names, reads, openUpdates);
      outcome ??= compareApart(history, names, reads, thresholds, { replicas, isProxied });
      outcome ??= compare(history, names, reads, thresholds);
      if (outcome.kind === 'agreed') stats.agreed++;
      else if (outcome.kind === 'undecided') {
        stats.undecided++;
        findings.markUnknown(outcome.reason);
      } else report(history, findings, outcome);
    }
  }
  if (stats.compared === 0) findings.markUnknown(message('nothing-to-compare'));
  return { ...stats, diverged: findings.count('diverged'), ...(isAlone && { nodes: 1 }) };
}

/** The time from the last change that a final read saw, of any key, to the last such read. Infinite without a change. */
function unchangedNs(history: History, names: ResponseNames, spec: SequentialSpec): number {
  let changedNs = -Infinity;
  let lastNs = 0;
  for (const rows of rowsByKey(history, spec))
    for (const reads of byRequest(history, quiescenceOf(history, rows, spec).finalReads)) {
      const lastRow = new Map<number, number>();
      for (const row of reads) {
        const node = nodeOf(history, row);
        const timeNs = history.events.timeNs[history.operations.end[row]!]!;
        if (names.of(row) !== names.of(lastRow.get(node) ?? row)) changedNs = Math.max(changedNs, timeNs);
        lastNs = Math.max(lastNs, timeNs);
        lastRow.set(node, row);
      }
    }
  return lastNs - changedNs;
}

/** The reads grouped by request, in invocation order. */
function byRequest(history: History, reads: readonly number[]): number[][] {
  const { f, input } = history.operations;
  const groups = new Map<string, number[]>();
  for (const row of reads) appendTo(groups, `${f[row]} ${input[row]}`, row);
  return [...groups.values()];
}

type Outcome =
  | { readonly kind: 'agreed' }
  | { readonly kind: 'undecided'; readonly reason: Phrase }
  /** The last reads of two nodes that still disagree after `rounds` unchanged rounds. */
  | { readonly kind: 'diverged'; readonly reads: readonly [number, number]; readonly rounds: number }
  | Alternating
  | Fallback;

interface Thresholds {
  readonly openUpdates: number;
  readonly rounds: number;
}

function compare(
  history: History,
  names: ResponseNames,
  reads: readonly number[],
  thresholds: Thresholds,
): Outcome {
  const lastRow = new Map(reads.map((row) => [nodeOf(history, row), row]));
  const [first = 0, ...others] = lastRow.values();
  const differing = others.find((row) => names.of(row) !== names.of(first));
  if (differing === undefined) return { kind: 'agreed' };
  const rounds = quietRounds(history, names, reads, lastRow);
  if (rounds >= thresholds.rounds && rounds > thresholds.openUpdates)
    return { kind: 'diverged', reads: [first, differing], rounds };
  return { kind: 'undecided', reason: unknownReason(history, names, [first, differing], rounds, thresholds) };
}

/**
 * The violation among the replicas alone, or in a single proxy's responses alone. A proxy that alternates between
 * diverged replicas never settles, so comparing everything at once would stay undecided.
 */
function compareApart(
  history: History,
  names: ResponseNames,
  reads: readonly number[],
  thresholds: Thresholds,
  { replicas, isProxied }: { readonly replicas: ReadonlySet<number>; readonly isProxied: boolean },
): Outcome | undefined {
  if (replicas.size === 0) return undefined;
  const isDirect = (row: number): boolean => replicas.has(nodeOf(history, row));
  const direct = compare(history, names, reads.filter(isDirect), thresholds);
  if (direct.kind === 'diverged') return direct;
  if (!isProxied) return undefined;
  const proxied = compareBehindProxy(
    history,
    names,
    reads.filter((row) => !isDirect(row)),
    thresholds.openUpdates,
  );
  return proxied.kind === 'alternating' ? proxied : undefined;
}

function compareMarked(names: ResponseNames, reads: readonly number[], openUpdates: number): Outcome {
  const [first = 0] = reads;
  const differing = reads.find((row) => names.of(row) !== names.of(first));
  if (differing === undefined) return { kind: 'agreed' };
  if (openUpdates === 0) return { kind: 'diverged', reads: [first, differing], rounds: 1 };
  return {
    kind: 'undecided',
    reason: message('finals-disagree'),
  };
}

/** The number of consecutive final rounds in which every node returned its last value. */
function quietRounds(
  history: History,
  names: ResponseNames,
  reads: readonly number[],
  lastRow: ReadonlyMap<number, number>,
): number {
  const { start, end } = history.operations;
  const isLast = (row: number): boolean =>
    names.of(row) === names.of(lastRow.get(nodeOf(history, row)) ?? row);
  const changed = reads.reduce((latest, row) => (isLast(row) ? latest : Math.max(latest, end[row] ?? 0)), -1);
  const quiet = reads
    .filter((row) => (start[row] ?? 0) > changed)
    .sort((a, b) => (end[a] ?? 0) - (end[b] ?? 0));
  let rounds = 0;
  let roundStart = changed;
  const responded = new Set<number>();
  for (const row of quiet) {
    // A read that started in an earlier round may have seen that round's state.
    if ((start[row] ?? 0) <= roundStart) continue;
    responded.add(nodeOf(history, row));
    if (responded.size < lastRow.size) continue;
    rounds++;
    responded.clear();
    roundStart = end[row] ?? 0;
  }
  return rounds;
}

/** `k3 at n1 and n2`. */
function describeLocation(history: History, reads: readonly number[]): string {
  const { events, operations } = history;
  const key = operations.key[reads[0] ?? 0] ?? -1;
  const nodes = reads.map((row) => events.nodeNames.get(nodeOf(history, row)));
  return `${key < 0 ? 'nodes' : events.keyNames.get(key)}${key < 0 ? '' : ' at'} ${listed(nodes, 'and')}`;
}

function unknownReason(
  history: History,
  names: ResponseNames,
  reads: readonly [number, number],
  rounds: number,
  { openUpdates }: Thresholds,
): Phrase {
  const [one, other] = describeDifference(names.response(reads[0]), names.response(reads[1]));
  const what = message('finals-returned', { location: describeLocation(history, reads), one, other });
  if (rounds >= roundsDefault && rounds <= openUpdates) return message('open-updates', { what, openUpdates });
  return rounds === 0 ? message('not-read-again', { what }) : message('too-few-rounds', { what });
}

function report(
  history: History,
  findings: Findings,
  outcome: Extract<Outcome, { readonly kind: 'diverged' | 'alternating' | 'fallback' }>,
): void {
  const { reads } = outcome;
  const explain = (one: string, other: string): string => {
    const [first = null, second = null] = reads.map((row) => history.operation(row).completion?.value);
    const [a, b] = describeDifference(first, second).map(inEnglish);
    if (outcome.kind === 'fallback')
      return `after the last update, ${one} returned ${a}, but ${other} returned ${b} while ${outcome.away} was cut off`;
    const proof =
      outcome.kind === 'alternating'
        ? `the response changed ${outcome.changes} times after the replicas should have converged`
        : outcome.rounds === 1
          ? 'both are final reads, which must agree'
          : `no node changed its value in ${outcome.rounds} repeated reads`;
    return `after the last update, ${one} returned ${a} but ${other} returned ${b}, and ${proof}`;
  };
  findings.add('diverged', reads, explain, outcome.kind === 'fallback' ? { away: outcome.away } : {});
}
