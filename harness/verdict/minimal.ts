/**
 * Minimised counterexamples: of a history that a checker refuses, a sub-history as small as could be found that the same
 * checker refuses for the same reason (delta debugging, Zeller & Hildebrandt 2002). Whole keys are left out first, then
 * whole processes, then single operations.
 *
 * What is left out never happened, as far as the sub-history tells. A read whose write was left out would be wrong for a
 * reason of its own, which explains nothing; so whoever keeps an operation keeps one that left what it saw
 * (minimalSources.ts). Nor does it explain anything that a lock was refused to one client, once the other who held it is
 * left out; so there is a culprit, which stays, and without which the rest is right. Up to that the result is 1-minimal:
 * without any one of its other operations, the check does not fail in this way, or fails without the culprit too, or some
 * operation saw what nobody left.
 */
import type { History } from '../history/columns/history.ts';
import { noName } from '../history/columns/interner.ts';
import { shareOf } from '../checkers/budget.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import { lastHeld } from './minimalPrefix.ts';
import { excerptOf, type Excerpt } from './minimalExcerpt.ts';
import { sourcesIn, type Sources } from './minimalSources.ts';
import { runSafely } from './run.ts';
import type { Anomaly, Verdict } from '../contract/verdict.ts';

/** So many anomalies of a verdict are minimised unless somebody says otherwise: no more are shown anywhere. */
const minimisedDefault = 5;
/** So many sub-histories are checked for one anomaly … */
const checksMax = 500;
/** … and so many operations in all of them together. */
const rowsCheckedMax = 2_000_000;
/** A sum of more terms proves something, but shows nobody anything. */
const keptMax = 10_000;
/** Of more operations than this, all of which a single one saw, none is left out. */
const seenMax = 40;
/** The part of the budget left that may go into explanations. */
const budgetPart = 0.2;

export interface MinimalOptions {
  /** The operations that leave nothing behind. */
  readonly observers?: readonly string[];
  /** So many of the anomalies are minimised: the first of each kind, then others. */
  readonly minimisedMax?: number;
}

/**
 * The verdict with minimal sub-histories for its first anomalies and, where no legal order describes how far the history
 * was right, the prefix for which the check held. Costs checks of parts of the history, within a part of the budget; a
 * verdict without a violation costs nothing.
 */
export function withMinimal(
  history: History,
  checker: Checker,
  verdict: Verdict,
  budget: Budget,
  { observers = [], minimisedMax = minimisedDefault }: MinimalOptions = {},
): Verdict {
  if (verdict.valid !== false) return verdict;
  try {
    return explained(history, checker, verdict, budget, { observers, minimisedMax });
  } catch {
    // A value too deep to be written down, say: a verdict stands without its explanation.
    return verdict;
  }
}

function explained(
  history: History,
  checker: Checker,
  verdict: Verdict,
  budget: Budget,
  { observers, minimisedMax }: Required<MinimalOptions>,
): Verdict {
  const own = shareOf(budget, budgetPart);
  const sources = sourcesIn(history, observers);
  const chosen = chosenOf(verdict.anomalies, minimisedMax);
  let left = chosen.size;
  const anomalies = verdict.anomalies.map((anomaly) => {
    if (!chosen.has(anomaly)) return anomaly;
    const share = shareOf(own, 1 / (left-- + 1));
    const minimal = new Minimiser({ history, checker, anomaly, budget: share, sources }).result();
    return minimal === undefined ? anomaly : { ...anomaly, minimal };
  });
  if (anomalies.some(({ prefix }) => prefix !== undefined)) return { ...verdict, anomalies };
  const heldUntil = lastHeld(history, checker, verdict.anomalies, own);
  return { ...verdict, anomalies, ...(heldUntil === undefined ? {} : { heldUntil }) };
}

/** So many of the anomalies that are not small yet: the first of each kind, then others. */
function chosenOf(anomalies: readonly Anomaly[], numberMax: number): ReadonlySet<Anomaly> {
  const open = anomalies.filter(({ minimal }) => minimal === undefined);
  const kinds = new Set<string>();
  const firsts = open.filter(({ kind }) => !kinds.has(kind) && kinds.add(kind));
  return new Set([...new Set([...firsts, ...open])].slice(0, numberMax));
}

interface MinimiserInput {
  readonly history: History;
  readonly checker: Checker;
  readonly anomaly: Anomaly;
  readonly budget: Budget;
  readonly sources: Sources;
}

/** A part of the history that the checker refuses, as rows of an excerpt. */
interface Part {
  readonly excerpt: Excerpt;
  readonly rows: readonly number[];
  /** The operation that stays, and without which the rest is right; or `noRow`. */
  readonly culprit: number;
  /** The operations that the anomaly names: left out last, so that the proof shows what its sentence says. */
  readonly named: ReadonlySet<number>;
}

const noRow = -1;

class Minimiser {
  private readonly input: MinimiserInput;
  private checksLeft = checksMax;
  private rowsLeft = rowsCheckedMax;

  constructor(input: MinimiserInput) {
    this.input = input;
  }

  /** The events of the minimal sub-history, ascending; undefined when the reason was not found again in any part. */
  result(): number[] | undefined {
    const blamed = this.blamed();
    const { history, anomaly } = this.input;
    const namedRows = new Set(rowsOf(history, new Set(anomaly.ops)));
    let other: Part | undefined;
    for (const rows of this.beginnings()) {
      const excerpt = excerptOf(history, rows);
      const named = new Set(rows.flatMap((row, own) => (namedRows.has(row) ? [own] : [])));
      const part = { excerpt, rows: rows.map((_, own) => own), culprit: rows.indexOf(blamed), named };
      if (this.fails(excerpt, part.rows) !== true) continue;
      if (part.culprit !== noRow && this.fails(excerpt, without(part.rows, part.culprit)) === false)
        return eventsOf(part, this.reduced(part));
      other ??= { ...part, culprit: noRow };
    }
    // Where many operations are wrong in this way, none of them is the culprit.
    return other && eventsOf(other, this.reduced(other));
  }

  /** The last operation that the anomaly names, but for those that left what the others saw. */
  private blamed(): number {
    const { history, anomaly, sources } = this.input;
    const named = rowsOf(history, new Set(anomaly.ops));
    return named.findLast((row) => !sources.closure(without(named, row)).includes(row)) ?? noRow;
  }

  /**
   * Where to begin, the smallest part first: the anomaly's operations, its key until then, everything until then; and at
   * last everything, for what shows only by what came later (an element that was missed, and not lost).
   */
  private *beginnings(): Generator<readonly number[]> {
    const { history, anomaly, sources } = this.input;
    const last = anomaly.ops.at(-1) ?? history.length - 1;
    yield sources.closure(rowsOf(history, new Set(anomaly.ops)));
    const { start, key, length } = history.operations;
    const keyId = anomaly.key === undefined ? noName : history.events.keyNames.find(anomaly.key);
    const until: number[] = [];
    for (let row = 0; row < length && (start[row] ?? 0) <= last; row++) until.push(row);
    if (keyId !== noName) yield until.filter((row) => key[row] === keyId);
    yield until;
    if (until.length < length) yield Array.from({ length }, (_, row) => row);
  }

  private reduced({ excerpt, rows: all, culprit, named }: Part): readonly number[] {
    const { key, process } = excerpt.history.operations;
    const sources = sourcesIn(excerpt.history, this.input.sources.observers);
    const fails = (rows: readonly number[], before: number): boolean | undefined => {
      if (culprit !== noRow && !rows.includes(culprit)) return false;
      const isWrong = this.fails(excerpt, rows, before);
      if (isWrong !== true || culprit === noRow) return isWrong;
      const isWrongAnyway = this.fails(excerpt, without(rows, culprit));
      return isWrongAnyway === undefined ? undefined : !isWrongAnyway;
    };
    // Nearly always it needs all that it saw: thousands of additions to a sum, say.
    const isSeen = culprit !== noRow && sources.closure([culprit]).length === all.length;
    if (isSeen && all.length > seenMax) return all;
    const isWorthIt = all.length > 8;
    let rows = all;
    const fewer = (unitOf: (row: number) => number): readonly number[] => {
      const last = new Set(rows.filter((row) => named.has(row)).map(unitOf));
      const unnamed = rows.map(unitOf).filter((unit) => !last.has(unit));
      const fewest = leaveOut(rows, { unitOf, among: unnamed }, sources, fails);
      return leaveOut(fewest, { unitOf, among: fewest.map(unitOf) }, sources, fails);
    };
    if (isWorthIt) rows = fewer((row) => key[row] ?? noName);
    if (isWorthIt) rows = fewer((row) => process[row] ?? 0);
    for (let before = Infinity; rows.length < before;) {
      before = rows.length;
      rows = fewer((row) => row);
    }
    return rows;
  }

  /**
   * Whether the same checker refuses these operations alone for the same reason, and they are fewer than `before`;
   * undefined once it was asked too often.
   */
  private fails(
    { history }: Excerpt,
    rows: readonly number[],
    before: number = Infinity,
  ): boolean | undefined {
    const { checker, anomaly, budget } = this.input;
    if (this.checksLeft === 0 || rows.length > this.rowsLeft || !budget.spend(rows.length + 1))
      return undefined;
    this.rowsLeft -= rows.length;
    if (rows.length === 0 || rows.length >= before) return false;
    this.checksLeft--;
    const { valid, anomalies } = runSafely(checker, history.restrictedTo(rows), budget);
    return valid === false && anomalies.some(({ kind }) => kind === anomaly.kind);
  }
}

const eventsOf = ({ excerpt }: Part, rows: readonly number[]): number[] | undefined =>
  rows.length > keptMax ? undefined : excerpt.eventsOf(rows);

const without = (rows: readonly number[], left: number): number[] => rows.filter((row) => row !== left);

/** The operations that these events belong to. O(operations). */
function rowsOf(history: History, events: ReadonlySet<number>): number[] {
  const { length, start, completion } = history.operations;
  const rows: number[] = [];
  for (let row = 0; row < length; row++)
    if (events.has(start[row] ?? -1) || events.has(completion[row] ?? -1)) rows.push(row);
  return rows;
}

/** Leaves some of the units of rows out while the rest fails: halves of them first, single ones last, until nobody answers. */
function leaveOut(
  all: readonly number[],
  { unitOf, among }: { readonly unitOf: (row: number) => number; readonly among: readonly number[] },
  sources: Sources,
  fails: (rows: readonly number[], before: number) => boolean | undefined,
): readonly number[] {
  let rows = all;
  let units = [...new Set(among)];
  for (let size = Math.ceil(units.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < units.length;) {
      const dropped = new Set(units.slice(from, from + size));
      const candidate = sources.closure(rows.filter((row) => !dropped.has(unitOf(row))));
      const isStillWrong = fails(candidate, rows.length);
      if (isStillWrong === undefined) return rows;
      if (isStillWrong) {
        rows = candidate;
        const left = new Set(rows.map(unitOf));
        units = units.filter((unit) => left.has(unit));
      } else from += size;
    }
  }
  return rows;
}
