/**
 * Minimises counterexamples by delta debugging (Zeller & Hildebrandt 2002). Given a history that a checker rejects,
 * it finds a small sub-history that the checker rejects for the same reason. It removes whole keys first, then whole
 * processes, then single operations.
 *
 * In the sub-history, a removed operation never happened, which could cause unrelated violations. Two rules prevent
 * that:
 * - A read without its write would be invalid, so every kept operation keeps a source of what it saw
 *   (minimalSources.ts).
 * - A denied lock request would be invalid without the lock's holder. So one operation, the culprit, always stays,
 *   and the rest must be valid without it.
 *
 * Subject to these rules, the result is 1-minimal: removing any other operation makes the anomaly disappear, makes
 * the check fail even without the culprit, or leaves an operation without its source.
 */
import type { History } from '../history/columns/history.ts';
import { noName } from '../history/columns/interner.ts';
import { firstNotBelow } from '../history/columns/sorted.ts';
import { shareOf } from '../checkers/budget.ts';
import type { Budget, Checker } from '../checkers/checker.ts';
import { lastHeld } from './minimalPrefix.ts';
import { excerptOf, type Excerpt } from './minimalExcerpt.ts';
import { sourcesIn, type Sources } from './minimalSources.ts';
import { runSafely } from './run.ts';
import type { Anomaly, Verdict } from '../contract/verdict.ts';

/** Default number of anomalies to minimise per verdict. No output shows more than this. */
const minimisedDefault = 5;
/** Maximum number of sub-histories to check for one anomaly. */
const checksMax = 500;
/** Maximum total number of operations in those sub-histories. */
const rowsCheckedMax = 2_000_000;
/** A larger sub-history, such as a sum with that many terms, is too long to be useful and is not reported. */
const keptMax = 10_000;
/** If the culprit depends on all operations of a part, and there are more than this many, the part is not reduced. */
const sourcesMax = 40;
/** The share of the remaining budget for minimisation. */
const budgetShare = 0.2;

export interface MinimalOptions {
  /** The operations that never change the state. */
  readonly observers?: readonly string[];
  /** Number of anomalies to minimise. The first of each kind takes priority. */
  readonly minimisedMax?: number;
}

/**
 * Adds minimal sub-histories to the first anomalies of a verdict. If no anomaly has a legal prefix, also adds the
 * point up to which the check held. This rechecks parts of the history within a share of the budget, and costs
 * nothing unless the verdict is a violation.
 */
export function withMinimal(
  history: History,
  checker: Checker,
  verdict: Verdict,
  budget: Budget,
  { observers = [], minimisedMax = minimisedDefault }: MinimalOptions = {},
): Verdict {
  if (verdict.valid !== false || checker.ignoresOperations) return verdict;
  try {
    return explained(history, checker, verdict, budget, { observers, minimisedMax });
  } catch {
    // For example, a value may be nested too deeply to serialise. The verdict is still correct without minimisation.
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
  const own = shareOf(budget, budgetShare);
  const sources = sourcesIn(history, observers);
  const chosen = chooseAnomalies(verdict.anomalies, minimisedMax);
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

/** Chooses up to `countMax` anomalies that are not minimised yet, starting with the first of each kind. */
function chooseAnomalies(anomalies: readonly Anomaly[], countMax: number): ReadonlySet<Anomaly> {
  const open = anomalies.filter(({ minimal }) => minimal === undefined);
  const kinds = new Set<string>();
  const firsts = open.filter(({ kind }) => !kinds.has(kind) && kinds.add(kind));
  return new Set([...new Set([...firsts, ...open])].slice(0, countMax));
}

interface MinimiserInput {
  readonly history: History;
  readonly checker: Checker;
  readonly anomaly: Anomaly;
  readonly budget: Budget;
  readonly sources: Sources;
}

/** A part of the history that the checker rejects, as rows of an excerpt. */
interface Part {
  readonly excerpt: Excerpt;
  readonly rows: readonly number[];
  /** The operation that always stays, and without which the rest is valid; or `noRow`. */
  readonly culprit: number;
  /** The operations that the anomaly mentions. They are removed last, so that the result matches the explanation. */
  readonly named: ReadonlySet<number>;
}

const noRow = -1;

class Minimiser {
  private readonly input: MinimiserInput;
  private checksLeft = checksMax;
  private rowsLeft = rowsCheckedMax;
  /** Per excerpt, the results so far. Each pass of the reduction repeats many checks of the one before. */
  private readonly results = new WeakMap<History, Map<string, boolean>>();

  constructor(input: MinimiserInput) {
    this.input = input;
  }

  /** The sorted events of the minimal sub-history, or undefined if no part reproduces the anomaly. */
  result(): number[] | undefined {
    const { history, anomaly, budget, sources } = this.input;
    const witness = rowsOf(history, new Set(anomaly.ops));
    // Transactions read from transactions that read too, so a late witness may need most of the history.
    if (witness.length <= keptMax && sources.needed(witness, keptMax).size > keptMax) return undefined;
    const suspect = this.suspect(witness);
    const namedRows = new Set(witness);
    let fallback: Part | undefined;
    for (const rows of this.startingSets(witness)) {
      // An excerpt costs about as much as its check.
      if (!budget.spend(0)) break;
      const excerpt = excerptOf(history, rows);
      const named = new Set(rows.flatMap((row, own) => (namedRows.has(row) ? [own] : [])));
      const part = { excerpt, rows: rows.map((_, own) => own), culprit: rows.indexOf(suspect), named };
      const fails = (): boolean => this.fails(excerpt, part.rows) === true;
      if (fallback === undefined && !fails()) continue;
      fallback ??= { ...part, culprit: noRow };
      if (
        part.culprit !== noRow &&
        this.fails(excerpt, without(part.rows, part.culprit)) === false &&
        fails()
      )
        return eventsOf(part, this.reduced(part));
    }
    // If many operations show the same anomaly, there is no single culprit.
    return fallback && eventsOf(fallback, this.reduced(fallback));
  }

  /** The last operation that the anomaly mentions and that is not a source for the others. */
  private suspect(named: readonly number[]): number {
    const { sources } = this.input;
    return named.findLast((row) => !sources.closure(without(named, row)).includes(row)) ?? noRow;
  }

  /**
   * The starting points, smallest first: the anomaly's operations, the same with their sources in its legal order, its
   * key up to the anomaly, and all operations up to the anomaly. The whole history comes last, for anomalies that
   * depend on later events (e.g. an element that a read missed but that was not lost).
   */
  private *startingSets(witness: readonly number[]): Generator<readonly number[]> {
    const { history, anomaly, sources } = this.input;
    const last = anomaly.ops.at(-1) ?? history.length - 1;
    yield sources.closure(witness);
    if (anomaly.prefix !== undefined) yield sources.closure(this.withOrderedSources(witness, anomaly.prefix));
    const { start, key, length } = history.operations;
    const keyId = anomaly.key === undefined ? noName : history.events.keyNames.find(anomaly.key);
    const until: number[] = [];
    for (let row = 0; row < length && (start[row] ?? 0) <= last; row++) until.push(row);
    const ofKey = until.filter((row) => key[row] === keyId);
    if (keyId !== noName && ofKey.length < until.length) yield ofKey;
    yield until;
    if (until.length < length) yield Array.from({ length }, (_, row) => row);
  }

  /**
   * Adds, for each operation that saw a value, the one that last changed the state before it in a legal order. If
   * values repeat, `closure` may choose a source that was overwritten too early.
   */
  private withOrderedSources(witness: readonly number[], order: NonNullable<Anomaly['prefix']>): number[] {
    const { history, sources } = this.input;
    const kept = new Set(witness);
    let isSourceMissing = false;
    for (let at = order.length - 1; at >= 0; at--) {
      const row = firstNotBelow(history.operations.start, order[at]?.op ?? 0);
      if (isSourceMissing && order[at]?.state !== order[at - 1]?.state) {
        kept.add(row);
        isSourceMissing = false;
      }
      if (kept.has(row) && sources.hasSource(row)) isSourceMissing = true;
    }
    return [...kept];
  }

  private reduced({ excerpt, rows: all, culprit, named }: Part): readonly number[] {
    const { key, process } = excerpt.history.operations;
    const sources = sourcesIn(excerpt.history, this.input.sources.observers);
    const fails = (rows: readonly number[], before: number): boolean | undefined => {
      if (culprit !== noRow && !rows.includes(culprit)) return false;
      const isInvalid = this.fails(excerpt, rows, before);
      if (isInvalid !== true || culprit === noRow) return isInvalid;
      const isInvalidAnyway = this.fails(excerpt, without(rows, culprit));
      return isInvalidAnyway === undefined ? undefined : !isInvalidAnyway;
    };
    // The culprit nearly always needs all its sources, such as the thousands of additions to a sum.
    const needsAll = culprit !== noRow && sources.closure([culprit]).length === all.length;
    if (needsAll && all.length > sourcesMax) return all;
    const isLarge = all.length > 8;
    let rows = all;
    const reduceBy = (unitOf: (row: number) => number): readonly number[] => {
      const last = new Set(rows.filter((row) => named.has(row)).map(unitOf));
      // Removing a source that the anomaly's operations need would only bring it back, at the cost of a closure.
      const removable = (among: readonly number[]): number[] => {
        if (among.length <= sourcesMax) return among.map(unitOf);
        const needed = sources.needed(among.filter((row) => named.has(row)));
        return among.filter((row) => named.has(row) || !needed.has(row)).map(unitOf);
      };
      const unnamed = removable(rows).filter((unit) => !last.has(unit));
      const fewest = removeUnits(rows, { unitOf, among: unnamed }, sources, fails);
      return removeUnits(fewest, { unitOf, among: removable(fewest) }, sources, fails);
    };
    if (isLarge) rows = reduceBy((row) => key[row] ?? noName);
    if (isLarge) rows = reduceBy((row) => process[row] ?? 0);
    for (let before = Infinity; rows.length < before;) {
      before = rows.length;
      rows = reduceBy((row) => row);
    }
    return rows;
  }

  /**
   * Whether these rows number fewer than `before`, and the checker rejects them with the same kind of anomaly.
   * Returns undefined once a limit is reached.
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
    const results = this.results.get(history) ?? new Map<string, boolean>();
    this.results.set(history, results);
    const name = rows.join();
    const known = results.get(name);
    if (known !== undefined) return known;
    this.checksLeft--;
    const { valid, anomalies } = runSafely(checker, history.restrictedTo(rows), budget);
    const isRejected = valid === false && anomalies.some(({ kind }) => kind === anomaly.kind);
    results.set(name, isRejected);
    return isRejected;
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

/**
 * Removes units of rows while the rest still fails, in chunks that shrink from half of the units to single ones.
 * Stops early if `fails` returns undefined.
 */
function removeUnits(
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
      const stillFails = fails(candidate, rows.length);
      if (stillFails === undefined) return rows;
      if (stillFails) {
        rows = candidate;
        const left = new Set(rows.map(unitOf));
        units = units.filter((unit) => left.has(unit));
      } else from += size;
    }
  }
  return rows;
}
