/**
 * Checks refusals: "the cas did not match", "the lock is taken", "not found". Each changed nothing, but says something about the
 * state, which must have been true at some moment of the operation. Weaker guarantees may allow a stale refusal, so only
 * linearizability reads them.
 *
 * A history is first checked without them. A violation that remains is then known to rest on a refusal, and one that does not
 * keeps its plainer explanation.
 */
import { wrongRefusalKind, type Operation, type Refusal } from '../../contract/event.ts';
import { inEnglish, listOf, message, phrase, type Phrase } from '../../contract/messages/index.ts';
import type { Anomaly, Verdict } from '../../contract/verdict.ts';
import type { History } from '../../history/columns/history.ts';
import { falseId, Names, nullId } from '../../history/columns/interner.ts';
import { failOutcome, okOutcome, openOutcome } from '../../history/columns/operations.ts';
import { operationsAt } from '../../history/operationsAt.ts';
import { describeValue, elideMiddle, onlyAcknowledges } from '../../specs/describe.ts';
import { set } from '../../specs/set.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { indicesOf, operationPhrase } from '../describe.ts';

/** Decides linearizability, and takes every operation as it finds it. */
export type Decide = (history: History) => Verdict;

/** The operations that an explanation names, besides the refusal. */
const namedMax = 2;

/** The refusals of a history that say something under a spec. */
export class Refusals {
  private readonly history: History;
  private readonly spec: SequentialSpec;
  /** In the order of their completions. */
  private readonly rows: readonly number[];

  /** O(operations), or O(1) if the history has none. */
  constructor(history: History, spec: SequentialSpec) {
    this.history = history;
    this.spec = spec;
    this.rows = refusedRows(history).filter((row) => this.meaningOf(row) !== undefined);
  }

  verdict(decide: Decide): Verdict {
    const plain = decide(this.observing([]));
    if (this.rows.length === 0 || plain.valid !== true) return plain;
    const verdict = decide(this.observing(this.rows));
    return {
      ...verdict,
      anomalies: verdict.anomalies.map((anomaly) => lazily(anomaly, () => this.explained(anomaly, decide))),
      stats: { ...verdict.stats, refusals: this.rows.length },
    };
  }

  /** The history on which `verdict` rests. */
  decisive(decide: Decide): History {
    const plain = this.observing([]);
    return this.rows.length > 0 && decide(plain).valid === true ? this.observing(this.rows) : plain;
  }

  /** The history in which every refusal is an operation of the spec. */
  withAllObserved(): History {
    return this.observing(this.rows);
  }

  /** The history in which these refusals are operations of the spec, and all others are failures. */
  private observing(observed: readonly number[]): History {
    const { history } = this;
    const { outcome } = history.operations;
    if (observed.length === 0 && this.rows.every((row) => outcome[row] === failOutcome)) return history;
    const fNames = copyOf(history.events.fNames);
    const result = history.withNames(fNames);
    const { operations } = result;
    for (const row of this.rows) operations.outcome[row] = failOutcome;
    for (const row of observed) {
      const { f, input, output } = this.meaningOf(row)!;
      operations.outcome[row] = okOutcome;
      operations.f[row] = fNames.idOf(f);
      operations.input[row] = input;
      operations.output[row] = output;
    }
    return result;
  }

  /** The successful operation that would have observed the same. `input` and `output` are ids of values. */
  private meaningOf(row: number): { f: string; input: number; output: number } | undefined {
    const { spec, history } = this;
    const f = history.events.fNames.get(history.operations.f[row]!);
    const input = history.operations.input[row]!;
    if (spec === set) return f === 'remove' ? { f: 'contains', input, output: falseId } : undefined;
    if (spec.accesses === undefined) return { f, input, output: falseId };
    const access = spec.accesses[f];
    if (access === 'cas' && refusalAt(history, row) === 'unmet') return { f, input, output: falseId };
    const [read] = spec.observers;
    const needsKey = access === 'cas' || access === 'clear';
    return needsKey && read !== undefined ? { f: read, input: nullId, output: nullId } : undefined;
  }

  /** Blames the first refusal on the anomaly's key that no order allows, given those before it. */
  private explained(whole: Anomaly, decide: Decide): Anomaly {
    const { key, length } = this.history.operations;
    const keyId = whole.key === undefined ? undefined : this.history.events.keyNames.find(whole.key);
    const isOfKey = (row: number): boolean => keyId === undefined || key[row] === keyId;
    const rowsOfKey = Array.from({ length }, (_, row) => row).filter(isOfKey);
    const ofKey = new Refusals(this.history.restrictedTo(rowsOfKey), this.spec);
    let anomaly = whole;
    // Invariant: `anomaly` refutes the first `high` refusals, and the first `low` were not refuted.
    let [low, high] = [0, ofKey.rows.length];
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      const [found] = decide(ofKey.observing(ofKey.rows.slice(0, middle))).anomalies;
      if (found === undefined) low = middle;
      else [high, anomaly] = [middle, found];
    }
    const culprit = ofKey.rows[high - 1]!;
    // It is nearly always wrong by itself, and the others would only lengthen the proof.
    const [alone = anomaly] = decide(ofKey.observing([culprit])).anomalies;
    const blamed = blaming(ofKey.history, culprit, alone);
    // A refusal that is wrong in the initial state too, such as that of a free lock, would be minimised to itself.
    const isWrongAtFirst = decide(ofKey.observing([culprit]).restrictedTo([culprit])).valid === false;
    return isWrongAtFirst ? { ...blamed, minimal: blamed.ops } : blamed;
  }
}

function refusedRows(history: History): readonly number[] {
  if (history.events.refusals === undefined) return [];
  const { length, outcome, completion } = history.operations;
  const rows: number[] = [];
  for (let row = 0; row < length; row++)
    if (outcome[row] !== openOutcome && refusalAt(history, row) !== undefined) rows.push(row);
  return rows.sort((one, other) => completion[one]! - completion[other]!);
}

function refusalAt({ events, operations }: History, row: number): Refusal | undefined {
  return events.refusals?.get(operations.completion[row]!);
}

function copyOf(names: Names): Names {
  const copy = new Names();
  for (let id = 0; id < names.size; id++) copy.idOf(names.get(id));
  return copy;
}

/** Explains only on demand, because shrinkers and fuzzers need only the verdict. */
function lazily({ key }: Anomaly, explain: () => Anomaly): Anomaly {
  let known: Anomaly | undefined;
  const explained = (): Anomaly => (known ??= explain());
  return {
    kind: wrongRefusalKind,
    ...(key !== undefined && { key }),
    get ops() {
      return explained().ops;
    },
    get explanation() {
      return explained().explanation;
    },
    get coded() {
      return explained().coded!;
    },
    get minimal() {
      return explained().minimal!;
    },
    get prefix() {
      return explained().prefix ?? [];
    },
    get prefixOmitted() {
      return explained().prefixOmitted ?? 0;
    },
  };
}

/** Retells an anomaly as the fault of the refusal in this row. */
function blaming(history: History, row: number, anomaly: Anomaly): Anomaly {
  const refused = history.operation(row);
  const involved = operationsAt(history, [...new Set([...anomaly.ops, ...lastChangeIn(anomaly)])]);
  const others = involved.filter(({ invocation }) => invocation.index !== refused.invocation.index);
  const text = message('wrong-refusal', {
    operation: operationPhrase(refused),
    response: elideMiddle(refused.completion?.error ?? 'false'),
    f: refused.invocation.f,
    refusal: refusalAt(history, row)!,
    others: others.length === 0 ? null : listOf(others.slice(-namedMax).map(withOutcome), 'and'),
    earlier: Math.max(0, others.length - namedMax),
  });
  return {
    ...anomaly,
    ops: [refused, ...others].flatMap(indicesOf).sort((one, other) => one - other),
    explanation: inEnglish(text),
    coded: [text],
  };
}

/** The invocation that brought about the state in which the legal prefix ends, if any did. */
function lastChangeIn({ prefix = [] }: Anomaly): readonly number[] {
  const state = prefix.at(-1)?.state;
  const before = prefix.findLastIndex((step) => step.state !== state);
  return before < 0 ? [] : [prefix[before + 1]!.op];
}

function withOutcome(operation: Operation): Phrase {
  const { invocation, completion } = operation;
  const request = operationPhrase(operation);
  if (completion?.refusal !== undefined) return phrase`${request} → ${message('refused')}`;
  if (completion?.type !== 'ok' || onlyAcknowledges(invocation, completion.value)) return request;
  return phrase`${request} → ${elideMiddle(describeValue(completion.value))}`;
}
