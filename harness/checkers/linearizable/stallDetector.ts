/**
 * Detects a search that is permanently stuck. The search quickly reaches a wrong output late in a long history, but
 * to prove that no order gets past it, it would have to backtrack through every earlier choice. Usually the last few
 * operations are enough for a contradiction. If the blocking completion is unreachable from every possible
 * configuration at some earlier point, it is also unreachable from the start.
 */
import { between } from './problem.ts';
import { Search } from './search.ts';
import type { Window } from './window.ts';

/**
 * A search counts as stuck after `thresholdMin` nodes without progress. Each failed refutation multiplies the
 * threshold by `thresholdGrowth`.
 */
const thresholdMin = 1_024;
const thresholdGrowth = 4;
/**
 * A refutation covers patience / `nodesPerCompletion` completions, so it starts further back the longer the search
 * is stuck.
 */
const nodesPerCompletion = 16;
/** Maximum number of starting configurations. If there could be more, no refutation is attempted. */
const startsMax = 2_048;

/**
 * After `stepNodes` nodes without progress, the search may have made a bad choice long ago, so it resumes `stepMin`
 * frames further back. The distance doubles each time, and resets when it exceeds the stack.
 */
const stepNodes = 1_024;
const stepMin = 8;

/** Monitors one search. */
export class StallDetector {
  private readonly search: Search;
  private farthest = 0;
  private nodesAtProgress = 0;
  private threshold = thresholdMin;
  private nextStep = stepNodes;
  private step = stepMin;

  constructor(search: Search) {
    this.search = search;
  }

  /** Refutes the search if it is permanently stuck. Returns the number of nodes spent on the attempt. */
  poll(): number {
    const { search } = this;
    if (search.farthest > this.farthest) {
      this.farthest = search.farthest;
      this.nodesAtProgress = search.nodes;
      this.threshold = thresholdMin;
      this.nextStep = search.nodes + stepNodes;
      this.step = stepMin;
    }
    if (search.nodes >= this.nextStep) this.stepBack();
    if (search.nodes - this.nodesAtProgress < this.threshold) return 0;
    const completions = this.threshold / nodesPerCompletion;
    const nodesMax = this.threshold;
    this.threshold *= thresholdGrowth;
    const nodes = refute(search, completions, nodesMax, false);
    if (search.status !== 'searching' || search.groups.count === 0) return nodes;
    // Each subset of the open operations is a configuration of its own, unless they can be reused. They also make nearly every
    // state possible at every completion, so this covers fewer.
    return nodes + refute(search, Math.sqrt(nodesMax) / 2, nodesMax, true);
  }

  private stepBack(): void {
    const { search } = this;
    this.step = search.stepBack(this.step) ? 2 * this.step : stepMin;
    this.nextStep = search.nodes + stepNodes;
  }
}

function refute(search: Search, completions: number, nodesMax: number, reusesOpen: boolean): number {
  const { automaton, window, problem, farthest } = search;
  // The states cannot be enumerated if the spec has no footprints or its states grow.
  if (!automaton.hasFootprints || automaton.grows || farthest <= completions) return 0;
  const cut = quietest(window, Math.max(1, farthest - 2 * completions), farthest - completions);
  const inFlight = (window.flightAt[cut + 1] as number) - (window.flightAt[cut] as number);
  if (automaton.stateCount * 2 ** inFlight > startsMax) return 0;
  const since = window.end[cut - 1] as number;
  const part = between(problem, since, window.end[farthest] as number);
  const { allowance } = automaton;
  const { wordsLeft } = allowance;
  const suffixSearch = new Search(automaton, part, allowance, {
    limit: farthest + 1 - cut,
    since,
    reusesOpen,
  });
  suffixSearch.run(nodesMax);
  allowance.wordsLeft = wordsLeft;
  if (suffixSearch.status === 'not-linearizable') search.refute();
  return suffixSearch.nodes;
}

/** The completion in [from, to] with the fewest operations in flight. Ties go to the latest. */
function quietest({ flightAt }: Window, from: number, to: number): number {
  let best = to;
  const inFlight = (number: number): number =>
    (flightAt[number + 1] as number) - (flightAt[number] as number);
  for (let number = to; number >= from; number--) if (inFlight(number) < inFlight(best)) best = number;
  return best;
}
