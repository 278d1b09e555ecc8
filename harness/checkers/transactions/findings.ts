/** Collects anomalies. All are counted, but only a few of each kind are kept for display. */

/** Anomaly names, following Adya (1999) and Elle (Kingsbury & Alvaro, VLDB 2020). */
export type AnomalyKind =
  | 'garbage-read'
  | 'duplicate-elements'
  | 'incompatible-order'
  | `cyclic-versions${OrderSuffix}`
  | 'dirty-update'
  | 'G1a'
  | 'G1b'
  | 'future-read'
  | 'internal'
  | 'lost-update'
  | CycleKind;

/** Cycle classes, defined by the kinds of their edges. */
export const cycleClasses = ['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item'] as const;
export type CycleClass = (typeof cycleClasses)[number];

/** Marks a cycle that also uses session-order or real-time edges. */
export type OrderSuffix = '' | '-process' | '-realtime';
export type CycleKind = `${CycleClass}${OrderSuffix}`;

/** `G1c-process` → `G1c`, `-process`. */
export function splitKind(kind: string): readonly [base: string, suffix: OrderSuffix] {
  const suffix = (['-process', '-realtime'] as const).find((each) => kind.endsWith(each)) ?? '';
  return [kind.slice(0, kind.length - suffix.length), suffix];
}

export interface Finding {
  readonly kind: AnomalyKind;
  /** The transactions that prove it. */
  readonly txns: readonly number[];
  /** The affected key, or −1 if there are several. */
  readonly key: number;
  readonly explain: () => string;
}

/** Further findings of the same kind are only counted. */
const keptMax = 8;

export class Findings {
  readonly kept: Finding[] = [];
  readonly counts = new Map<AnomalyKind, number>();

  copy(): Findings {
    const copy = new Findings();
    copy.kept.push(...this.kept);
    for (const [kind, count] of this.counts) copy.counts.set(kind, count);
    return copy;
  }

  /** Whether the next finding of this kind would be kept rather than only counted. */
  keeps(kind: AnomalyKind): boolean {
    return (this.counts.get(kind) ?? 0) < keptMax;
  }

  add(kind: AnomalyKind, txns: readonly number[], key: number, explain: () => string): void {
    const count = (this.counts.get(kind) ?? 0) + 1;
    this.counts.set(kind, count);
    if (count <= keptMax) this.kept.push({ kind, txns, key, explain });
  }
}
