/**
 * Ranks a program's functions by how specific their statements are to the occasions of a failure, as spectrum-based fault
 * localisation does. A statement counts with the share of all its turns that belong to the occasion. Its cube root is taken,
 * since a handler that runs all the time may well be the one that decided.
 */
import type { Place, Turn } from '../../harness/contract/source.ts';
import type { Occasion } from './occasions.ts';
import { functionOf, plumbingOf } from './plumbing.ts';
import type { Timeline } from './timeline.ts';

export interface RankedFunction {
  /** The occasion that counts most for it, and the turn in which it ran its rarest statements then. */
  readonly occasion: Occasion;
  readonly turn: Turn;
  /** The rarest of those statements, in the order of their lines. Never empty. */
  readonly places: readonly Place[];
}

/** Chosen on half of the known mistakes (harness/docs/measurements.md). */
const weights: Readonly<Record<Occasion['kind'], number>> = {
  silence: 1.5,
  change: 1.5,
  background: 1,
  rareRequest: 1,
  rareReply: 1,
  response: 0.5,
  offending: 0.5,
  update: 0.5,
  carried: 0.5,
  restart: 0.5,
  cause: 0.5,
  last: 0.25,
};
/** For the function with which a turn begins, which the others only help. */
const handlerFactor = 1.25;
/** In statements. An occasion to which hardly any is specific says little. */
const specificityMin = 0.75;
/** How much of an occasion its best function uses up, so that the next function comes from another. */
const usedShare = 0.75;
const placesMax = 5;

interface Evidence {
  readonly occasion: Occasion;
  /** By function, between 0 and 1. */
  readonly shares: ReadonlyMap<string, number>;
  weight: number;
}

/** How often each statement ran, and which may be named. */
class Spectrum {
  private readonly timeline: Timeline;
  private readonly isLeftOut: (place: Place) => boolean;
  private readonly totals: ReadonlyMap<number, number>;
  private readonly ofFirstStart: ReadonlyMap<number, number>;

  constructor(timeline: Timeline, isLeftOut: (place: Place) => boolean) {
    this.timeline = timeline;
    this.isLeftOut = isLeftOut;
    this.totals = this.countsIn(timeline.turns.all);
    this.ofFirstStart = this.countsIn(timeline.between(-1, 0));
  }

  sharesOf({ kind, turns }: Occasion): ReadonlyMap<string, number> {
    const sums = new Map<string, number>();
    for (const [index, count] of this.countsIn(turns)) {
      if (!this.counts(index, kind)) continue;
      const name = this.nameOf(index);
      sums.set(name, (sums.get(name) ?? 0) + Math.cbrt(count / this.totals.get(index)!));
    }
    const firsts = turns.flatMap((turn) => this.pathOf(turn).find((index) => this.counts(index, kind)) ?? []);
    for (const name of new Set(firsts.map((index) => this.nameOf(index))))
      sums.set(name, sums.get(name)! * handlerFactor);
    const whole = Math.max(0, ...sums.values()) + specificityMin;
    return new Map([...sums].map(([name, sum]) => [name, sum / whole]));
  }

  located(name: string, occasion: Occasion): RankedFunction {
    const ownIn = (turn: Turn): readonly number[] =>
      this.pathOf(turn).filter((index) => this.nameOf(index) === name && this.counts(index, occasion.kind));
    const rarityOf = (turn: Turn): number =>
      ownIn(turn).reduce((sum, index) => sum + 1 / this.totals.get(index)!, 0);
    const lastOfEachPath = [...new Map(occasion.turns.map((turn) => [turn[3], turn])).values()];
    const turn = lastOfEachPath.sort((a, b) => rarityOf(b) - rarityOf(a) || b[1] - a[1])[0]!;
    const places = ownIn(turn)
      .toSorted((a, b) => this.totals.get(b)! - this.totals.get(a)!)
      .slice(-placesMax)
      .map((index) => this.timeline.turns.statements[index]!);
    return { occasion, turn, places: places.sort((a, b) => a.line - b.line) };
  }

  /** Most of the top level only defines things, at every start. */
  private counts(index: number, kind: Occasion['kind']): boolean {
    const place = this.timeline.turns.statements[index]!;
    const isRoutine = place.name === '' && this.ofFirstStart.has(index) && kind !== 'silence';
    return !isRoutine && !this.isLeftOut(place);
  }

  private countsIn(turns: readonly Turn[]): ReadonlyMap<number, number> {
    const counts = new Map<number, number>();
    for (const turn of turns)
      for (const index of this.pathOf(turn)) counts.set(index, (counts.get(index) ?? 0) + 1);
    return counts;
  }

  private pathOf([, , , path]: Turn): readonly number[] {
    return this.timeline.turns.paths[path]!;
  }

  private nameOf(index: number): string {
    return functionOf(this.timeline.turns.statements[index]!);
  }
}

/** The best first, and none of those that are `named` already. Code that only moves messages appears if nothing else ran. */
export function rankFunctions(
  timeline: Timeline,
  occasions: readonly Occasion[],
  named: ReadonlySet<string>,
  countMax: number,
): readonly RankedFunction[] {
  const rank = (isLeftOut: (place: Place) => boolean): readonly RankedFunction[] =>
    ranked(
      new Spectrum(timeline, (place) => named.has(functionOf(place)) || isLeftOut(place)),
      occasions,
      countMax,
    );
  const own = rank(plumbingOf(timeline));
  return own.length + named.size > 0 ? own : rank(() => false);
}

function ranked(
  spectrum: Spectrum,
  occasions: readonly Occasion[],
  countMax: number,
): readonly RankedFunction[] {
  const evidence = occasions.map((occasion): Evidence => ({
    occasion,
    shares: spectrum.sharesOf(occasion),
    weight: weights[occasion.kind],
  }));
  const left = new Set(evidence.flatMap(({ shares }) => [...shares.keys()]));
  const chosen: RankedFunction[] = [];
  while (chosen.length < countMax && left.size > 0) {
    const [name] = [...left]
      .map((each) => [each, scoreOf(each, evidence)] as const)
      .reduce((best, other) => (other[1] > best[1] ? other : best));
    const { occasion } = evidence.reduce((best, other) =>
      partOf(name, other) > partOf(name, best) ? other : best,
    );
    chosen.push(spectrum.located(name, occasion));
    left.delete(name);
    for (const one of evidence) one.weight *= 1 - usedShare * (one.shares.get(name) ?? 0);
  }
  return chosen;
}

function partOf(name: string, { shares, weight }: Evidence): number {
  return weight * (shares.get(name) ?? 0);
}

/** Of several occasions of one kind, only the best counts. */
function scoreOf(name: string, evidence: readonly Evidence[]): number {
  const best = new Map<Occasion['kind'], number>();
  for (const one of evidence)
    best.set(one.occasion.kind, Math.max(best.get(one.occasion.kind) ?? 0, partOf(name, one)));
  return [...best.values()].reduce((sum, part) => sum + part, 0);
}
