/** How the system served each kind of operation: outcomes, errors, latency and outages. */
import { nsPerMs, type Op, type Process } from '../contract/event.ts';
import { wasRefused } from '../contract/operationError.ts';
import type { KindReport } from '../contract/results.ts';

const errorsMax = 3;
/** If no client tries a kind of operation for longer, nothing is known about that time, and an outage ends before it. */
const idleMaxNs = 1e9;
/** A time without service is an outage if it lasts this long, and several times as long as the median operation. */
const outageMinNs = 250e6;
const outageMinMedians = 5;

interface Span {
  readonly fromNs: number;
  readonly toNs: number;
}

export interface KindService {
  readonly report: KindReport;
  /** When each operation that succeeded or was refused ended, in order. */
  readonly servedNs: readonly number[];
  /** The times in which clients tried this kind and none was served, in order. */
  readonly outages: readonly Span[];
}

/** How long a kind of operation with this median must go unserved for an outage. */
export function shortestOutageNs(medianNs: number): number {
  return Math.max(outageMinNs, outageMinMedians * medianNs);
}

/** The rows of the table of operations, with the most frequent kind first. */
export function kindReports(history: Iterable<Op>): readonly KindReport[] {
  return serviceByKind(history).map(({ report }) => report);
}

/** In the same order. O(n log n) in events. */
export function serviceByKind(history: Iterable<Op>): readonly KindService[] {
  const tallies = new Map<string, Tally>();
  const pending = new Map<Process, { readonly tally: Tally; readonly startNs: number }>();
  let endNs = 0;
  for (const op of history) {
    const { process, timeNs } = op;
    endNs = Math.max(endNs, timeNs);
    if (process === 'nemesis') continue;
    if (op.type === 'invoke') {
      const tally = tallies.get(op.f) ?? new Tally(op.f);
      tallies.set(op.f, tally);
      tally.invoke(timeNs);
      pending.set(process, { tally, startNs: timeNs });
    } else {
      const invoked = pending.get(process);
      invoked?.tally.complete(op, invoked.startNs);
      pending.delete(process);
    }
  }
  return [...tallies.values()].sort((a, b) => b.invoked - a.invoked).map((tally) => tally.finish(endNs));
}

class Tally {
  invoked = 0;
  private readonly kind: string;
  private readonly counts = { ok: 0, refused: 0, fail: 0 };
  private readonly errors = new Map<string, number>();
  private readonly latenciesNs: number[] = [];
  private readonly servedNs: number[] = [];
  private readonly gaps: Span[] = [];
  private inFlight = 0;
  /** Since when clients have been trying without being served. */
  private tryingSinceNs: number | undefined;
  private lastEndNs = 0;

  constructor(kind: string) {
    this.kind = kind;
  }

  invoke(timeNs: number): void {
    if (this.inFlight === 0 && timeNs - this.lastEndNs > idleMaxNs) this.endGap(this.lastEndNs);
    this.tryingSinceNs ??= timeNs;
    this.invoked++;
    this.inFlight++;
  }

  complete(completion: Op, startNs: number): void {
    const { type, timeNs, error } = completion;
    const outcome = wasRefused(completion) ? 'refused' : type;
    this.inFlight--;
    this.lastEndNs = timeNs;
    if (outcome === 'ok' || outcome === 'refused' || outcome === 'fail') this.counts[outcome]++;
    if (outcome === 'ok' || outcome === 'refused') {
      this.latenciesNs.push(timeNs - startNs);
      this.servedNs.push(timeNs);
      this.endGap(timeNs);
      if (this.inFlight > 0) this.tryingSinceNs = timeNs;
    } else if (error !== undefined) this.errors.set(error, (this.errors.get(error) ?? 0) + 1);
  }

  finish(endNs: number): KindService {
    this.endGap(this.inFlight > 0 ? endNs : this.lastEndNs);
    const { kind, counts, servedNs } = this;
    const ascending = Float64Array.from(this.latenciesNs).sort();
    const [medianNs, p99Ns] = [0.5, 0.99].map((share) => ascending[Math.ceil(share * ascending.length) - 1]);
    const outages = this.gaps.filter((gap) => lengthOf(gap) >= shortestOutageNs(medianNs ?? 0));
    const [longest] = outages.toSorted((a, b) => lengthOf(b) - lengthOf(a));
    const report: KindReport = {
      kind,
      ...counts,
      info: this.invoked - counts.ok - counts.refused - counts.fail,
      errors: commonestErrors(this.errors),
      medianMs: medianNs === undefined ? null : inMs(medianNs),
      p99Ms: p99Ns === undefined ? null : inMs(p99Ns),
      longestOutage: longest ? { atMs: inMs(longest.fromNs), ms: inMs(lengthOf(longest)) } : null,
    };
    return { report, servedNs, outages };
  }

  private endGap(toNs: number): void {
    const fromNs = this.tryingSinceNs ?? toNs;
    if (toNs - fromNs >= outageMinNs) this.gaps.push({ fromNs, toNs });
    this.tryingSinceNs = undefined;
  }
}

/** Errors that differ only in words with digits, such as a key or a node, count as one. A leading status is kept. */
export function commonestErrors(errors: ReadonlyMap<string, number>): KindReport['errors'] {
  const groups = new Map<string, KindReport['errors'][number]>();
  for (const [error, count] of errors) {
    const pattern = error.replaceAll(/\w+/g, placeholderFor);
    const earlier = groups.get(pattern);
    groups.set(pattern, earlier ? { error: pattern, count: earlier.count + count } : { error, count });
  }
  return [...groups.values()].sort((a, b) => b.count - a.count).slice(0, errorsMax);
}

function placeholderFor(word: string, at: number): string {
  if (!/\d/.test(word) || (at === 0 && /^\d{3}$/.test(word))) return word;
  return /^\d+$/.test(word) ? 'N' : '…';
}

function lengthOf({ fromNs, toNs }: Span): number {
  return toNs - fromNs;
}

/** To the microsecond. */
function inMs(ns: number): number {
  return Math.round((1000 * ns) / nsPerMs) / 1000;
}
