/** Explains violations of read atomic and causal consistency. */
import type { Anomaly } from '../../../contract/verdict.ts';
import { readMicro } from '../../../history/columns/microScanner.ts';
import type { Analysis } from '../analysis.ts';
import { provenBy } from '../anomalies.ts';
import { initially } from '../inference.ts';
import type { Footprints } from '../search/footprints.ts';
import type { Conflicts } from './conflicts.ts';
import type { Sight } from './sight.ts';

/** Names transactions T1, T2, … in order of first mention. */
class Named {
  readonly txns: number[] = [];

  readonly of = (txn: number): string => {
    if (!this.txns.includes(txn)) this.txns.push(txn);
    return `T${this.txns.indexOf(txn) + 1}`;
  };
}

export class Explainer {
  private readonly analysis: Analysis;
  private readonly footprints: Footprints;
  private readonly sight: Sight;

  constructor(analysis: Analysis, footprints: Footprints, sight: Sight) {
    this.analysis = analysis;
    this.footprints = footprints;
    this.sight = sight;
  }

  /** Each transaction in the cycle precedes the next, either through visibility or through a conflict. */
  ofCycle(cycle: readonly number[], conflicts?: Conflicts): Anomaly {
    const named = new Named();
    const steps = cycle.map((txn, at) => {
      const next = cycle[(at + 1) % cycle.length] ?? txn;
      const order = `${named.of(txn)} < ${named.of(next)}`;
      return `${order}, because ${this.reason(txn, next, conflicts, named)}`;
    });
    const last = steps.pop() ?? '';
    const kind = conflicts ? this.kind('CyclicCF') : 'G1c-process';
    return this.anomaly(kind, named, `Then ${steps.join('; ')}; however, ${last}: a contradiction.`);
  }

  /** Explains the first read that misses a write visible to its transaction. */
  ofContradiction({ contradiction, earlier, later, reader, key }: Conflicts): Anomaly {
    const named = new Named();
    const writer = earlier.at(contradiction) ?? 0;
    const by = reader.at(contradiction) ?? 0;
    const of = key.at(contradiction) ?? 0;
    const saw = this.saw(by, writer, named);
    const lacking = this.isOfLists ? 'without' : 'as null instead of';
    const told = `${saw.replace(/,$/, '')}, but it read ${this.key(of)} ${lacking} ${this.written(writer, of)}.`;
    const causal = later.at(contradiction) === initially ? 'WriteCOInitRead' : 'WriteCORead';
    return this.anomaly(this.kind(causal), named, told);
  }

  /** Causal consistency has several named violations (Bouajjani et al., POPL 2017). Read atomic has only one. */
  private kind(causal: string): string {
    return this.sight.isTransitive ? causal : 'fractured-read';
  }

  private reason(txn: number, next: number, conflicts: Conflicts | undefined, named: Named): string {
    if (this.sight.seenBy(next).includes(txn)) return this.saw(next, txn, named).replace(/,$/, '');
    const { earlier, later, reader, key } = conflicts ?? {};
    let at = 0;
    while (earlier?.at(at) !== txn || later?.at(at) !== next) at++;
    const by = reader?.at(at) ?? 0;
    const of = key?.at(at) ?? 0;
    const values = `${this.written(next, of)} instead of ${this.written(txn, of)}`;
    return `${this.saw(by, txn, named)} and read ${this.key(of)} as ${values}`;
  }

  /** Explains how `seen` became visible to `by`. */
  private saw(by: number, seen: number, named: Named): string {
    const way = this.sight.wayTo(by, seen);
    const between = way.slice(1, -1).map(named.of);
    const through = between.length === 0 ? '' : ` through ${between.join(', ')}`;
    const key = this.sight.keyBetween(way[1] ?? by, seen);
    const wrote = this.isOfLists ? 'append' : 'write';
    const what =
      key === undefined
        ? `, which preceded ${between[0] ?? 'it'} in its session,`
        : `'s ${wrote} of ${this.written(seen, key)} to ${this.key(key)}`;
    return `${named.of(by)} saw ${named.of(seen)}${what}${through}`;
  }

  private get isOfLists(): boolean {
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

  private anomaly(kind: string, { txns, of }: Named, told: string): Anomaly {
    const rows = txns.map((txn) => this.footprints.row[txn] ?? 0);
    const who = txns.map((txn, at) => `${of(txn)} = ${this.analysis.describer.what(rows[at] ?? 0)}`);
    return { kind, ...provenBy(this.analysis, rows), explanation: `Let ${who.join(', ')}. ${told}` };
  }
}
