/**
 * Collects the anomalies of an object checker. All are counted, but only the first few of each kind are explained: a
 * history may have a million lost elements.
 */
import type { History } from '../../history/columns/history.ts';
import { describeOperation } from '../describe.ts';
import type { Anomaly, Verdict } from '../../contract/verdict.ts';
import { anomalyOfRows } from '../explain.ts';
import { conclude } from '../undecided.ts';

/** So many anomalies of a kind are explained; the others are only counted. */
const explainedMax = 16;
/** So many operations of an anomaly are named at most, lest one that takes thousands fills the memory. */
const operationsMax = 200;

type Descriptions<Rows extends readonly number[]> = { -readonly [at in keyof Rows]: string };

export class Findings {
  private readonly history: History;
  private readonly anomalies: Anomaly[] = [];
  private readonly counts = new Map<string, number>();
  private undecided: string | undefined;

  constructor(history: History) {
    this.history = history;
  }

  /** How many anomalies of a kind there are, the unexplained ones included. */
  count(kind: string): number {
    return this.counts.get(kind) ?? 0;
  }

  /** Whether the next anomaly of a kind is explained: what only explanations need, is not looked for otherwise. */
  explains(kind: string): boolean {
    return this.count(kind) < explainedMax;
  }

  /**
   * An anomaly that these rows of `history.operations` prove; its key is that of the first. `explain` receives a
   * description of each row, such as `read of x at n1 (process 0, ops 1–2)`.
   */
  add<const Rows extends readonly number[]>(
    kind: string,
    rows: Rows,
    explain: (...operations: Descriptions<Rows>) => string,
  ): void {
    const isExplained = this.explains(kind);
    this.counts.set(kind, this.count(kind) + 1);
    if (!isExplained) return;
    const shown = rows.slice(0, operationsMax);
    const operations = shown.map((row) => describeOperation(this.history.operation(row)));
    this.anomalies.push(
      anomalyOfRows(this.history, kind, shown, explain(...(operations as Descriptions<Rows>))),
    );
  }

  /** Something could not be decided; the first reason is told. */
  leaveOpen(reason: string): void {
    this.undecided ??= reason;
  }

  /** False over unknown over true. */
  verdict(stats: Readonly<Record<string, number>>): Verdict {
    return conclude(this.anomalies, stats, this.undecided);
  }
}

/** How many keys were judged by final reads; or in words why nothing can be said. */
export type Judged = number | string;
