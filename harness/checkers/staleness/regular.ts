/**
 * Checks multi-writer regular registers (Lamport, "On Interprocess Communication", 1986). A read may return the value
 * of a write w unless w was invoked after the read completed, or another write lies entirely between w and the read.
 * The initial value counts as written before all operations.
 *
 * An open write never completes, so no operation lies entirely after it. A successful cas is a read of the old value
 * and a write of the new one. A mismatched cas is ignored. If a value was written several times, one eligible write
 * is enough.
 *
 * Every linearizable history is regular: a read returns the last write w before it in the linearization, and any
 * write that lay between them in real time would also lie between them in the linearization.
 *
 * The check is one O(events) sweep. A read needs a write that completed no earlier than the latest start among the
 * writes that had completed when the read started.
 */
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, initialId, mismatchAccess, noValue, type Accesses } from '../accesses.ts';
import type { Budget, Checker } from '../checker.ts';
import { budgetUsedUp, notAccesses } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { noWriter, Writers } from '../writers.ts';
import { anomalyOf, type IrregularRead } from './regularWitness.ts';
import { timelineOf } from './timeline.ts';
import { type Verdict, unknownVerdict } from '../../contract/verdict.ts';

export interface RegularOptions {
  /** The initial value of every key. */
  readonly initial?: Json;
}

/** Maximum number of violations to explain. */
const explainedMax = 16;
const eventsPerSpend = 1 << 16;

/** Creates a checker that requires every read to return a value that a regular register allows. */
export function regular(spec: SequentialSpec, options: RegularOptions = {}): Checker {
  return {
    name: 'regular',
    meaning: `a read returns the latest completed write or a concurrent one (${spec.name})`,
    evidence: storedData,
    check: (history, budget) => check(history, budget, spec, options.initial),
  };
}

function check(history: History, budget: Budget, spec: SequentialSpec, initial: Json | undefined): Verdict {
  const accesses = accessesOf(history, spec);
  if (!accesses) return unknownVerdict(notAccesses);
  const sweep = new Sweep(accesses, initialId(history, spec, initial));
  const timeline = timelineOf(accesses, history.length);
  for (let index = 0; index < timeline.length; index++) {
    sweep.step(timeline[index] ?? 0);
    if (index % eventsPerSpend === 0 && !budget.spend(0)) return unknownVerdict(budgetUsedUp);
  }
  const { irregular, reads } = sweep;
  return {
    valid: irregular.length === 0,
    anomalies: irregular.slice(0, explainedMax).map((found) => anomalyOf(accesses, found)),
    stats: { reads, irregularReads: irregular.length },
  };
}

/** No write has completed yet. */
const nothing = -1;

/** The state of the sweep at one event. */
class Sweep {
  reads = 0;
  readonly irregular: IrregularRead[] = [];
  private readonly accesses: Accesses;
  private readonly initial: number;
  private readonly writers: Writers;
  /** Per key, the completed write that started last, and its start. */
  private readonly lastStarted: Int32Array;
  private readonly lastStartedAt: Int32Array;
  /** Per value (identified by its first writer), the started write of that value that completes last. */
  private readonly lastEnding: Int32Array;
  /** Per read, its key's entry in `lastStarted` when the read started. */
  private readonly bound: Int32Array;

  constructor(accesses: Accesses, initial: number) {
    this.accesses = accesses;
    this.initial = initial;
    this.writers = new Writers(accesses);
    this.lastStarted = new Int32Array(accesses.keyCount).fill(noWriter);
    this.lastStartedAt = new Int32Array(accesses.keyCount).fill(nothing);
    this.lastEnding = new Int32Array(accesses.length).fill(noWriter);
    this.bound = new Int32Array(accesses.length);
  }

  /** Processes one timeline entry. */
  step(entry: number): void {
    if (entry > 0) this.invoke(entry - 1);
    else if (entry < 0) this.complete(-entry - 1);
  }

  private invoke(at: number): void {
    const { key, left, end } = this.accesses;
    const keyId = key[at] ?? 0;
    this.bound[at] = this.lastStarted[keyId] ?? noWriter;
    if (left[at] === noValue) return;
    const first = this.writers.firstOf(keyId, left[at] ?? noValue);
    const known = this.lastEnding[first] ?? noWriter;
    if (known === noWriter || (end[at] ?? 0) > (end[known] ?? 0)) this.lastEnding[first] = at;
  }

  private complete(at: number): void {
    const { key, left, start, seen, kind } = this.accesses;
    if (seen[at] !== noValue && kind[at] !== mismatchAccess) this.checkRead(at);
    const keyId = key[at] ?? 0;
    if (left[at] === noValue || (start[at] ?? 0) < (this.lastStartedAt[keyId] ?? nothing)) return;
    this.lastStarted[keyId] = at;
    this.lastStartedAt[keyId] = start[at] ?? 0;
  }

  private checkRead(read: number): void {
    const { key, start, end, seen } = this.accesses;
    this.reads++;
    const value = seen[read] ?? noValue;
    const replaced = this.bound[read] ?? noWriter;
    if (value === this.initial && replaced === noWriter) return;
    const first = this.writers.firstOf(key[read] ?? 0, value);
    const source = first === noWriter ? noWriter : (this.lastEnding[first] ?? noWriter);
    if (source !== noWriter && (replaced === noWriter || (end[source] ?? 0) >= (start[replaced] ?? 0)))
      return;
    // Without a source, the value was written later or never, unless it is the initial value.
    const isReplaced = source !== noWriter || value === this.initial;
    this.irregular.push(
      isReplaced ? { read, source, replaced } : { read, source: first, replaced: noWriter },
    );
  }
}
