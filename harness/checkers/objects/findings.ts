/**
 * Collects the anomalies of an object checker. All are counted, but only the first few of each kind are explained: a
 * history may have a million lost elements.
 */
import type { AnomalyKind } from '../../contract/messages/anomalyKinds.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { describeOperation } from '../describe.ts';
import type { Anomaly, Verdict } from '../../contract/verdict.ts';
import { anomalyOfRows } from '../explain.ts';
import { conclude } from '../conclude.ts';

/** Maximum number of anomalies explained per kind. The rest are only counted. */
const explainedMax = 16;
/** Maximum number of operations listed per anomaly, to bound memory when thousands are involved. */
const operationsMax = 200;

type Descriptions<Rows extends readonly number[]> = { -readonly [at in keyof Rows]: string };

export class Findings {
  private readonly history: History;
  private readonly anomalies: Anomaly[] = [];
  private readonly counts = new Map<string, number>();
  private unknownReason: Phrase | undefined;

  constructor(history: History) {
    this.history = history;
  }

  /** The number of anomalies of a kind, including those without an explanation. */
  count(kind: string): number {
    return this.counts.get(kind) ?? 0;
  }

  /**
   * Whether the next anomaly of a kind will be explained. If not, callers can skip work that only the explanation
   * needs.
   */
  explains(kind: string): boolean {
    return this.count(kind) < explainedMax;
  }

  /**
   * Adds an anomaly that these rows of `history.operations` prove, with the key of the first row. `explain` receives
   * a description of each row, such as `read of x at n1 (process 0, ops 1–2)`.
   */
  add<const Rows extends readonly number[]>(
    kind: AnomalyKind,
    rows: Rows,
    explain: (...operations: Descriptions<Rows>) => string,
    proof?: Pick<Anomaly, 'transactions' | 'dependencies' | 'minimal' | 'away'>,
  ): void {
    const isExplained = this.explains(kind);
    this.counts.set(kind, this.count(kind) + 1);
    if (!isExplained) return;
    const shown = rows.slice(0, operationsMax);
    const operations = shown.map((row) => describeOperation(this.history.operation(row)));
    this.anomalies.push({
      ...anomalyOfRows(this.history, kind, shown, explain(...(operations as Descriptions<Rows>))),
      ...proof,
    });
  }

  /** Marks the result as unknown. Only the first reason is reported. */
  markUnknown(reason: Phrase): void {
    this.unknownReason ??= reason;
  }

  /** False takes precedence over unknown, and unknown over true. */
  verdict(stats: Readonly<Record<string, number>>): Verdict {
    return conclude(this.anomalies, stats, this.unknownReason);
  }
}

/** The number of keys checked against final reads, or the reason the history cannot be checked. */
export type KeysChecked = number | Phrase;
