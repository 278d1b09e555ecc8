/**
 * Mutual exclusion. A lock is certainly held from the acknowledgement of its acquisition until a release is invoked
 * with the same owner or by the same process. Two such intervals with different holders must not overlap. The initial
 * owner holds the lock until a release is invoked in its name.
 *
 * A lock with a time to live may change hands during such an interval, so only its fencing tokens are checked
 * (`fencingTokens`).
 */
import type { Json } from '../../base/json.ts';
import { message } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId, nullId } from '../../history/columns/interner.ts';
import { failOutcome, never, okOutcome } from '../../history/columns/operations.ts';
import { fencedLock, tokenOf } from '../../specs/fencedLock.ts';
import { lock } from '../../specs/lock.ts';
import { ownerIn, ownerLock, reentrantLock } from '../../specs/ownerLock.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { processName, reference } from '../describe.ts';
import { storedData } from '../evidence.ts';
import { failedRelease } from '../failedRelease.ts';
import { budgetUsedUp } from '../conclude.ts';
import { checkTokens } from './fencingTokens.ts';
import { Findings } from './findings.ts';
import { Releases } from './releases.ts';
import { rowsByKey, unsupportedOperation } from './rows.ts';
import { type Verdict, unknownVerdict } from '../../contract/verdict.ts';

/** Locks that are held until they are explicitly released. */
const heldLocks: readonly string[] = [lock.name, ownerLock.name, reentrantLock.name];

/** Why this check can hold for a history that is not linearizable. */
export const holdingRule =
  'it counts a holder only until a release that may have freed the lock is invoked; without owners, that release can be by any process, and can overlap the acquire';

/**
 * Checks that holders do not overlap or, for `fenced-lock`, that tokens increase. `initial` is the initial owner of
 * every lock, or null if locks start free. O(n log n) in operations.
 */
export function mutualExclusion(
  spec: SequentialSpec,
  { initial = null }: { readonly initial?: Json } = {},
): Checker {
  return {
    name: 'mutual-exclusion',
    meaning: `a lock has at most one holder at a time${heldLocks.includes(spec.name) ? `; ${holdingRule}` : ''}`,
    evidence: storedData,
    check: (history, budget) => check(history, budget, spec, initial),
  };
}

function check(history: History, budget: Budget, spec: SequentialSpec, initial: Json): Verdict {
  const isFenced = spec.name === fencedLock.name;
  if (!isFenced && !heldLocks.includes(spec.name))
    return unknownVerdict(`${spec.name} histories have no locks`);
  const unsupported = unsupportedOperation(history, spec);
  if (unsupported !== undefined) return unknownVerdict(unsupported);
  if (!budget.spend(history.operations.length)) return unknownVerdict(budgetUsedUp);
  if (isFenced) return checkTokens(history);
  const holders = checkHolders(history, spec, initial);
  // Clients that receive tokens rely on them, so check tokens even if mutual exclusion holds.
  const tokens = spec.name !== reentrantLock.name && hasTokens(history) ? checkTokens(history, 1) : undefined;
  return holders.valid !== false && tokens?.valid === false ? tokens : holders;
}

/** Whether some response has an explicit fencing token field. A bare number could mean anything. */
function hasTokens({ operations, events: { values } }: History): boolean {
  return operations.output.some((output) => {
    const response = values.get(output);
    return typeof response === 'object' && tokenOf(response) !== undefined;
  });
}

function checkHolders(history: History, spec: SequentialSpec, initial: Json): Verdict {
  const findings = new Findings(history);
  const first = history.events.values.idOf(initial);
  const owners = spec.name === lock.name ? history.operations.input : ownersReturned(history);
  const stats = { acquired: 0, held: 0 };
  for (const rows of rowsByKey(history, spec)) {
    const acquired = acquisitions(history, rows);
    const holds = holdsOf(history, rows, acquired, owners, first);
    stats.acquired += acquired.length;
    stats.held += holds.length;
    reportOverlaps(history, holds, findings);
  }
  if (stats.acquired === 0) findings.markUnknown(message('no-locks'));
  return findings.verdict({ ...stats, overlapping: findings.count('two-holders') });
}

/** An interval `[from, to)` of event indices during which a lock is certainly held. */
interface Hold {
  /** The acquisition, or `noRow` for the initial owner. */
  readonly row: number;
  /** The id of the value that identifies the owner. */
  readonly owner: number;
  readonly from: number;
  readonly to: number;
}

const noRow = -1;

/** The successful acquisitions, in invocation order. */
function acquisitions({ operations, events }: History, rows: Int32Array): number[] {
  const acquire = events.fNames.find('acquire');
  return [...rows].filter(
    (row) =>
      operations.f[row] === acquire &&
      operations.outcome[row] === okOutcome &&
      operations.output[row] !== falseId,
  );
}

/** The owner of an operation that does not specify one. */
const anyOwner = -1;

/** Per row: the id of the owner in the response, or `anyOwner`. */
function ownersReturned({ operations, events: { values } }: History): Int32Array {
  return operations.output.map((output) => {
    const owner = ownerIn(values.get(output));
    return owner === undefined ? anyOwner : values.idOf(owner);
  });
}

/** Sorted by `from`. */
function holdsOf(
  { operations, events }: History,
  rows: Int32Array,
  acquired: readonly number[],
  owners: Int32Array,
  first: number,
): Hold[] {
  const { f, outcome, process, start, end } = operations;
  const release = events.fNames.find('release');
  const byOwner = new Releases();
  const byProcess = new Releases();
  for (const row of rows) {
    if (f[row] !== release || outcome[row] === failOutcome) continue;
    byOwner.add(owners[row] ?? 0, start[row] ?? 0, end[row] ?? never);
    byProcess.add(process[row] ?? 0, start[row] ?? 0, end[row] ?? never);
  }
  const initialHold = { row: noRow, owner: first, from: noRow, to: byOwner.firstAfter(first, noRow) };
  return [
    ...(first === nullId ? [] : [initialHold]),
    ...acquired.map((row) => {
      const owner = owners[row] ?? 0;
      const startedAt = start[row] ?? 0;
      const to = Math.min(
        byOwner.firstAfter(owner, startedAt),
        byOwner.firstAfter(anyOwner, startedAt),
        byProcess.firstAfter(process[row] ?? 0, startedAt),
      );
      return { row, owner, from: end[row] ?? 0, to };
    }),
  ]
    .filter(({ from, to }) => from < to)
    .sort((a, b) => a.from - b.from);
}

/**
 * Scans the holds, tracking only the one that ends last. That is enough: if a hold overlaps another holder's earlier
 * hold that ends sooner, then either it also overlaps the tracked hold, or those two already overlapped.
 */
function reportOverlaps(history: History, holds: readonly Hold[], findings: Findings): void {
  const { process } = history.operations;
  /** Anonymous owners are distinguished by process. */
  const isSameHolder = (a: Hold, b: Hold): boolean =>
    a.owner === b.owner && (a.owner !== nullId || process[a.row] === process[b.row]);
  let last: Hold | undefined;
  for (const hold of holds) {
    if (last && last.to > hold.from && !isSameHolder(last, hold)) report(history, findings, last, hold);
    if (!last || hold.to > last.to) last = hold;
  }
}

function report(history: History, findings: Findings, { row: first, to }: Hold, { row: second }: Hold): void {
  const until = to === Infinity ? 'it was never released' : `no release was invoked before event ${to}`;
  if (first === noRow)
    findings.add(
      'two-holders',
      [second],
      (acquired) => `${acquired} succeeded while the initial owner held the lock, and ${until}`,
    );
  else {
    const isExplained = findings.explains('two-holders');
    const release = isExplained
      ? failedRelease(history, first, history.operations.end[second] ?? 0)
      : undefined;
    const rows = release === undefined ? [first, second] : [first, second, release];
    findings.add('two-holders', rows, (_, acquired) => {
      const held = history.operation(first);
      const holder = `process ${processName(held.invocation)} held the lock (${reference(held)})`;
      const kept =
        release === undefined ? until : `its release (${reference(history.operation(release))}) failed`;
      return `${acquired} succeeded while ${holder}, and ${kept}`;
    });
  }
}
