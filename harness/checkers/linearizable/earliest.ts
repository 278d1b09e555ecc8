/**
 * Finds the earliest violation that a special case can prove. A special case examines all operations at once and may
 * report any contradiction, but the first is the most useful. Every prefix of a linearizable history is linearizable,
 * so a binary search over completions finds the first prefix that the special case rejects.
 */
import type { History } from '../../history/columns/history.ts';
import { falseId } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome, openOutcome, type Operations } from '../../history/columns/operations.ts';
import type { Effort } from './effort.ts';
import type { Decision, Part, SpecialCase } from './fast/specialCase.ts';

export type Refuted = Extract<Decision, { readonly valid: false }>;

/** Total rows to process, about one second's work. Beyond this limit, a later violation may be reported. */
const rowsMax = 4_000_000;
/** The cost of processing `rows` rows, in search nodes. */
const nodesFor = (rows: number): number => Math.ceil(rows / 4);

/**
 * Returns the special case's proof for the shortest prefix that it rejects. Falls back to `refusal`, its proof for
 * the whole history, if the effort runs out.
 */
export function earliestRefutation(
  special: SpecialCase,
  part: Part,
  fallback: Refuted,
  effort: Effort,
): Refuted {
  if (special.prefersWholeHistory || !effort.spend(nodesFor(part.rows.length))) return fallback;
  const keyRows = rowsOfKey(part);
  const keyPart = { ...part, history: part.history.restrictedTo(keyRows) };
  const earliest = firstRefutedPrefix(special, keyPart, effort);
  if (!earliest) return fallback;
  // Later operations add nothing to the proof, but can improve the message, e.g. "not written until later".
  const whole = special.decide(partAt(keyPart, earliest.event));
  const { rows, sentence } = whole?.valid === false ? whole : earliest.refusal;
  return { valid: false, rows: rows.map((row) => keyRows[row] ?? 0), sentence };
}

/** Binary search over completions. Returns undefined if no rejected prefix is found within the limits. */
function firstRefutedPrefix(
  special: SpecialCase,
  part: Part,
  effort: Effort,
): { readonly event: number; readonly refusal: Refuted } | undefined {
  const ends = completionsOf(part.history.operations);
  let earliest: ReturnType<typeof firstRefutedPrefix>;
  let rowsLeft = rowsMax;
  // Invariant: prefixes that end at completion `high` or later are rejected, and those before `low` were not.
  for (let low = 0, high = ends.length; low < high && rowsLeft > 0;) {
    const middle = (low + high) >>> 1;
    const event = ends[middle] ?? 0;
    const prefix = partAt({ ...part, history: startedBy(part.history, event) }, event);
    if (!effort.spend(nodesFor(prefix.rows.length))) break;
    const decision = special.decide(prefix);
    rowsLeft -= prefix.history.operations.length;
    if (decision?.valid === false) {
      earliest = { event, refusal: decision };
      high = middle;
    } else low = middle + 1;
  }
  return earliest;
}

/** All rows with the part's key, including failed operations, which a proof may mention. */
function rowsOfKey({ history: { operations }, spec, rows }: Part): Int32Array {
  const key = operations.key[rows[0] ?? 0];
  const keyRows: number[] = [];
  for (let row = 0; row < operations.length; row++)
    if (!spec.byKey || operations.key[row] === key) keyRows.push(row);
  return Int32Array.from(keyRows);
}

function completionsOf({ length, outcome, end }: Operations): Int32Array {
  const ends = new Int32Array(length);
  let count = 0;
  for (let row = 0; row < length; row++) if (outcome[row] === okOutcome) ends[count++] = end[row] ?? 0;
  return ends.subarray(0, count).sort();
}

function startedBy(history: History, event: number): History {
  const { start, length } = history.operations;
  const rows = new Int32Array(length);
  let count = 0;
  for (; count < length && (start[count] ?? 0) <= event; count++) rows[count] = count;
  return history.restrictedTo(rows.subarray(0, count));
}

/**
 * The part as of `event`. Drops in-flight operations that are known to have had no effect: observers, and each cas
 * that later reported a mismatch.
 */
function partAt(part: Part, event: number): Part {
  const { spec } = part;
  const finalOutput = part.history.operations.output;
  const history = part.history.at(event);
  const { length, outcome, f } = history.operations;
  const observes = Array.from({ length: history.events.fNames.size }, (_, id) =>
    spec.observers.includes(history.events.fNames.get(id)),
  );
  const cas = spec.accesses?.['cas'] === 'cas' ? history.events.fNames.find('cas') : -1;
  const rows = new Int32Array(length);
  let count = 0;
  for (let row = 0; row < length; row++) {
    const fId = f[row] ?? 0;
    if (outcome[row] === failOutcome) continue;
    if (outcome[row] === openOutcome && (observes[fId] || (fId === cas && finalOutput[row] === falseId)))
      continue;
    rows[count++] = row;
  }
  return { ...part, history, rows: rows.subarray(0, count), isPrefix: true };
}
