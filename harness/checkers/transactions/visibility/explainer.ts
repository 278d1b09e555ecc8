/** Explains violations of read atomic and causal consistency. */
import type { AnomalyKind } from '../../../contract/messages/anomalyKinds.ts';
import type { Anomaly, Dependency } from '../../../contract/verdict.ts';
import { readMicro } from '../../../history/columns/microScanner.ts';
import type { Analysis } from '../analysis.ts';
import { witnessOf } from '../anomalies.ts';
import { initialSource } from '../inference.ts';
import type { Footprints } from '../search/footprints.ts';
import type { Conflicts } from './conflicts.ts';
import type { VisibilityGraph } from './graph.ts';
import { dependency, invocationOf } from '../dependencies.ts';

/** Names transactions T1, T2, … in order of first mention. */
class TxnNames {
  readonly txns: number[] = [];

  readonly of = (txn: number): string => {
    if (!this.txns.includes(txn)) this.txns.push(txn);
    return `T${this.txns.indexOf(txn) + 1}`;
  };
}

/** The index of the conflict that orders these transactions, which must exist. */
function conflictBetween(txn: number, next: number, conflicts: Conflicts | undefined): number {
  let at = 0;
  while (conflicts?.earlier.at(at) !== txn || conflicts.later.at(at) !== next) at++;
  return at;
}

export class Explainer {
  private readonly analysis: Analysis;
  private readonly footprints: Footprints;
  private readonly graph: VisibilityGraph;

  constructor(analysis: Analysis, footprints: Footprints, graph: VisibilityGraph) {
    this.analysis = analysis;
    this.footprints = footprints;
    this.graph = graph;
  }

  /** Each transaction in the cycle precedes the next, either through visibility or through a conflict. */
  ofCycle(cycle: readonly number[], conflicts?: Conflicts): Anomaly {
    const names = new TxnNames();
    const steps = cycle.map((txn, at) => {
      const next = cycle[(at + 1) % cycle.length] ?? txn;
      const order = `${names.of(txn)} < ${names.of(next)}`;
      return `${order}, because ${this.reason(txn, next, conflicts, names)}`;
    });
    const last = steps.pop() ?? '';
    const kind = conflicts ? this.kind('CyclicCF') : 'G1c-process';
    return {
      ...this.anomaly(kind, names, `Then ${steps.join('; ')}; however, ${last}: a contradiction.`),
      dependencies: cycle.map((txn, at) =>
        this.dependency(txn, cycle[(at + 1) % cycle.length] ?? txn, conflicts),
      ),
    };
  }

  private dependency(txn: number, next: number, conflicts: Conflicts | undefined): Dependency {
    const rows = [this.footprints.row[txn] ?? 0, this.footprints.row[next] ?? 0] as const;
    if (!this.graph.seenBy(next).includes(txn))
      return dependency(this.analysis, rows, 'ww', conflicts?.key.at(conflictBetween(txn, next, conflicts)));
    const key = this.graph.keyBetween(next, txn);
    return dependency(this.analysis, rows, key === undefined ? 'process' : 'wr', key);
  }

  /** Explains the first read that misses a write visible to its transaction. */
  ofContradiction({ contradiction, earlier, later, reader, key }: Conflicts): Anomaly {
    const names = new TxnNames();
    const writer = earlier.at(contradiction) ?? 0;
    const viewer = reader.at(contradiction) ?? 0;
    const keyId = key.at(contradiction) ?? 0;
    const saw = this.saw(viewer, writer, names);
    const lacking = this.hasLists ? 'without' : `as ${this.analysis.describer.initial(keyId)} instead of`;
    const text = `${saw.replace(/,$/, '')}, but it read ${this.key(keyId)} ${lacking} ${this.written(writer, keyId)}.`;
    const causal = later.at(contradiction) === initialSource ? 'WriteCOInitRead' : 'WriteCORead';
    return this.anomaly(this.kind(causal), names, text);
  }

  /** Causal consistency has several named violations (Bouajjani et al., POPL 2017). Read atomic has only one. */
  private kind(causal: AnomalyKind): AnomalyKind {
    return this.graph.isTransitive ? causal : 'fractured-read';
  }

  private reason(txn: number, next: number, conflicts: Conflicts | undefined, names: TxnNames): string {
    if (this.graph.seenBy(next).includes(txn)) return this.saw(next, txn, names).replace(/,$/, '');
    const { reader, key } = conflicts ?? {};
    const at = conflictBetween(txn, next, conflicts);
    const viewer = reader?.at(at) ?? 0;
    const keyId = key?.at(at) ?? 0;
    const values = `${this.written(next, keyId)} instead of ${this.written(txn, keyId)}`;
    return `${this.saw(viewer, txn, names)} and read ${this.key(keyId)} as ${values}`;
  }

  /** Explains how `seen` became visible to `viewer`. */
  private saw(viewer: number, seen: number, names: TxnNames): string {
    const path = this.graph.pathTo(viewer, seen);
    const between = path.slice(1, -1).map(names.of);
    const through = between.length === 0 ? '' : ` through ${between.join(', ')}`;
    const key = this.graph.keyBetween(path[1] ?? viewer, seen);
    const wrote = this.hasLists ? 'append' : 'write';
    const what =
      key === undefined
        ? `, which preceded ${between[0] ?? 'it'} in its session,`
        : `'s ${wrote} of ${this.written(seen, key)} to ${this.key(key)}`;
    return `${names.of(viewer)} saw ${names.of(seen)}${what}${through}`;
  }

  private get hasLists(): boolean {
    return this.analysis.txns.dialect === 'lists';
  }

  private key(key: number): string {
    return this.analysis.describer.keyNamed(key);
  }

  /** The last value that a transaction wrote to a key. */
  private written(txn: number, key: number): string {
    const { txns, describer } = this.analysis;
    const row = this.footprints.row[txn] ?? 0;
    let micro = (txns.firstMicro[row + 1] ?? 0) - 1;
    while (micro > 0 && (txns.kind[micro] === readMicro || txns.key[micro] !== key)) micro--;
    return describer.element(micro);
  }

  private anomaly(kind: AnomalyKind, { txns, of }: TxnNames, text: string): Anomaly {
    const rows = txns.map((txn) => this.footprints.row[txn] ?? 0);
    const who = txns.map((txn, at) => `${of(txn)} = ${this.analysis.describer.what(rows[at] ?? 0)}`);
    return {
      kind,
      ...witnessOf(this.analysis, rows),
      explanation: `Let ${who.join(', ')}. ${text}`,
      transactions: rows.map((row) => invocationOf(this.analysis, row)),
    };
  }
}
