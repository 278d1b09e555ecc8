/** Bounded searches for building explanations. A search that exceeds its bound ends without a result. */
import type { Automaton } from './automaton.ts';
import type { Effort } from './effort.ts';
import type { Problem } from './problem.ts';
import { Search, type SearchOptions } from './search.ts';

/**
 * Memory limit for all searches of one explanation, in words. Each search may use all that is left; only what it adds
 * to the automaton stays allocated afterwards.
 */
export const explanationWordsMax = 32 * 1024 * 1024;

/** Setting up a search costs one node per this many operations. */
export const operationsPerNode = 16;
/** Maximum number of nodes between budget checks. */
const nodesPerSpend = 4_096;

/** Explores at most `nodesMax` configurations. Returns undefined if there is not enough effort left to start. */
export function attempt(
  automaton: Automaton,
  problem: Problem,
  nodesMax: number,
  effort: Effort,
  options: SearchOptions = {},
): Search | undefined {
  if (!effort.spend(Math.ceil(problem.length / operationsPerNode))) return undefined;
  const { allowance, words } = automaton;
  const { wordsLeft } = allowance;
  const search = new Search(automaton, problem, allowance, options);
  for (let nodesLeft = nodesMax; nodesLeft > 0 && search.status === 'searching';) {
    const nodes = search.run(Math.min(nodesLeft, nodesPerSpend));
    nodesLeft -= nodes;
    if (!effort.spend(nodes)) break;
  }
  allowance.wordsLeft = wordsLeft - (automaton.words - words);
  return search;
}
