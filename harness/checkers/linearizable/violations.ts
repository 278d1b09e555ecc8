/**
 * Builds the anomalies of the violated keys. There may be very many, so only the first are explained in full. For the
 * next ones only the operation is identified, and for the rest only the key.
 */
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import { never } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget } from '../checker.ts';
import { eventsOfRows } from '../explain.ts';
import type { Part, SpecialCase } from './fast/specialCase.ts';
import { explanationWordsMax } from './attempt.ts';
import { earliestRefutation, type Refuted } from './earliest.ts';
import { Effort } from './effort.ts';
import { caveat, explain, shownPrefixOf, type ShownPrefix } from './explain.ts';
import { furthestOf } from './furthest.ts';
import { keepForReport } from './linearize.ts';
import type { Search } from './search.ts';
import { searchOf } from './searchOf.ts';
import { SpecError } from './specError.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Number of violated keys to explain in full. */
const explainedMax = 16;
/** A core costs many searches of its key. So beyond this many operations in searched keys, only the earliest anomaly gets one. */
const coreOperationsMax = 2_000;
/** Beyond this many keys, only the key is reported, because locating the operation takes several searches. */
const locatedMax = 64;
/** Limits for finding a legal prefix of the few operations in a proof. */
const nodesForPrefixMax = 10_000;
const memoryWordsMax = 1024 * 1024;

export class Violations {
  private readonly history: History;
  private readonly spec: SequentialSpec;
  private readonly initial: Json | undefined;
  private readonly budget: Budget;
  /** Anomalies with the index of the event at which each was detected. A single one needs no index. */
  private readonly located: { readonly at: () => number; readonly anomaly: Anomaly }[] = [];
  private readonly unlocated: Anomaly[] = [];
  private searchedOperations = 0;

  constructor(history: History, spec: SequentialSpec, initial: Json | undefined, budget: Budget) {
    this.history = history;
    this.spec = spec;
    this.initial = initial;
    this.budget = budget;
  }

  /** The anomalies, earliest first. */
  anomalies(): readonly Anomaly[] {
    this.located.sort((a, b) => a.at() - b.at());
    return [...this.located.map(({ anomaly }) => anomaly), ...this.unlocated];
  }

  /** Adds a key whose search found no linearization. */
  addRefuted(key: string | undefined, refuted: Search): void {
    const { history } = this;
    if (this.located.length >= locatedMax) {
      this.unlocated.push(
        unlocatedAnomaly(key, refuted, ` (only the first ${locatedMax} keys are explained)`),
      );
      return;
    }
    const { automaton, problem, window, farthest } = refuted;
    this.searchedOperations += problem.length;
    const isCheap = this.located.length < explainedMax && this.searchedOperations <= coreOperationsMax;
    const anomaly: Anomaly = lazyAnomaly(key, () => {
      const isDetailed = isCheap || anomaly === this.located[0]!.anomaly;
      automaton.allowance.wordsLeft = explanationWordsMax;
      const effort = new Effort(this.budget, isDetailed);
      try {
        const furthest = furthestOf(refuted, effort);
        if (!effort.isCutShort) keepForReport(history, { search: refuted, initial: this.initial, furthest });
        return explain({ history, key, problem, automaton, furthest, isDetailed, effort });
      } catch (error) {
        // Explaining visits states that the search pruned, and the spec may throw on them.
        if (!(error instanceof SpecError)) throw error;
        return unlocatedAnomaly(key, refuted, `; no explanation is available because ${error.message}`);
      }
    });
    const end = window.end[farthest] as number;
    this.located.push({ at: () => end, anomaly });
  }

  /** Adds a key that a special case refuted. */
  addDecided(key: string | undefined, special: SpecialCase, part: Part, refutation: Refuted): void {
    const isInFull = this.located.length < explainedMax;
    const anomaly = lazyAnomaly(key, () => {
      const effort = new Effort(this.budget, isInFull);
      const chosen = isInFull ? earliestRefutation(special, part, refutation, effort) : refutation;
      return this.decidedAnomaly(key, part, chosen, effort);
    });
    let end: number | undefined;
    const at = (): number => (end ??= eventsOfRows(this.history, refutation.rows).at(-1) ?? 0);
    if (this.located.length >= locatedMax) this.unlocated.push(anomaly);
    else this.located.push({ at, anomaly });
  }

  /** Converts a special case's proof to an anomaly. */
  private decidedAnomaly(
    key: string | undefined,
    part: Part,
    { rows, sentence }: Refuted,
    effort: Effort,
  ): Anomaly {
    return {
      kind: 'non-linearizable',
      ops: eventsOfRows(this.history, rows),
      explanation: `${sentence}${caveat(effort)}`,
      ...this.prefixOfRows(withSources(rows, part), effort),
      ...(key === undefined ? {} : { key }),
    };
  }

  /** The longest legal prefix of these rows alone. */
  private prefixOfRows(rows: readonly number[], effort: Effort): ShownPrefix {
    const allowance = { wordsLeft: memoryWordsMax };
    const ascending = Int32Array.from(rows).sort();
    const search = searchOf(this.history, ascending, this.spec, this.initial, allowance);
    search.run(nodesForPrefixMax);
    if (search.status !== 'not-linearizable') return { prefix: [] };
    return shownPrefixOf(this.history, furthestOf(search, effort).order, search);
  }
}

/**
 * Adds the write that each read of a register saw, if there is only one. A proof may omit that write, and a prefix without
 * it would end before a read that is legal.
 */
function withSources(proof: readonly number[], { history, spec, rows }: Part): readonly number[] {
  const { f, input, output } = history.operations;
  const accessOf = (row: number): string | undefined =>
    spec.accesses?.[history.events.fNames.get(f[row] ?? 0)];
  const sources = proof
    .filter((row) => accessOf(row) === 'read')
    .map((read) => rows.filter((row) => input[row] === output[read] && accessOf(row) === 'write'))
    .flatMap((writes) => (writes.length === 1 ? [...writes] : []));
  return [...new Set([...proof, ...sources])];
}

/** Creates an anomaly whose explanation is computed lazily, because many callers only need to know that it exists. */
function lazyAnomaly(key: string | undefined, explanation: () => Anomaly): Anomaly {
  let known: Anomaly | undefined;
  const explained = (): Anomaly => (known ??= explanation());
  return {
    kind: 'non-linearizable',
    ...(key === undefined ? {} : { key }),
    get ops() {
      return explained().ops;
    },
    get explanation() {
      return explained().explanation;
    },
    get prefix() {
      return explained().prefix ?? [];
    },
    get prefixOmitted() {
      return explained().prefixOmitted ?? 0;
    },
  };
}

/** An anomaly that identifies only the key. `why` is appended to the explanation. */
function unlocatedAnomaly(key: string | undefined, { problem }: Search, why: string): Anomaly {
  let last = -1;
  for (let at = 0; at < problem.length; at++) {
    const end = problem.end[at] as number;
    if (end !== never && end > last) last = end;
  }
  return {
    kind: 'non-linearizable',
    ops: [last],
    explanation: `the operations on ${key ?? 'the object'} up to op ${last} have no linearization${why}.`,
    ...(key === undefined ? {} : { key }),
  };
}
