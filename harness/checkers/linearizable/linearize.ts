/**
 * Finds the linearizations that a report shows. A verdict does not need them and the special cases never build one,
 * so this second search runs only for reports. Each key gets effort in proportion to its length.
 */
import type { Json } from '../../base/json.ts';
import type { Linearization } from '../../contract/linearization.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { atMost } from '../budget.ts';
import type { Budget } from '../checker.ts';
import { attempt } from './attempt.ts';
import { Effort, explanationShare } from './effort.ts';
import { prefixOf } from './explain.ts';
import { furthestOf } from './furthest.ts';
import { orderOf, type Order } from './order.ts';
import { partsOf } from './parts.ts';
import type { Search } from './search.ts';
import { searchOf } from './searchOf.ts';
import { SpecError } from './specError.ts';

/**
 * Limits on search nodes and memory words: a base per key, an amount per operation, and a pool shared by all keys.
 */
const nodeLimits = { perKey: 2_000, perOperation: 50, shared: 1_000_000 };
const wordLimits = { perKey: 65_536, perOperation: 400, shared: 8_000_000 };
/** Steps can be slow, e.g. on large sets, so the deadline is polled often. */
const nodesPerSpend = 128;

/** Returns one entry per key, omitting keys on which the spec throws and keys left when the budget runs out. */
export function linearize(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
  budget: Budget,
): Linearization[] {
  const parts = partsOf(history, spec);
  const found: Linearization[] = [];
  for (let part = 0; part < parts.count && budget.spend(0); part++) {
    const rows = parts.rowsOf(part);
    if (rows.length === 0) continue;
    const limit = ({ perKey, perOperation, shared }: typeof nodeLimits): number =>
      Math.ceil(perKey + rows.length * (perOperation + shared / parts.length));
    const key = parts.key[part] ?? noName;
    try {
      const search = searchOf(history, rows, spec, initial, { wordsLeft: limit(wordLimits) });
      found.push({
        ...(key !== noName && { key: history.events.keyNames.get(key) }),
        ...longestOrder(history, search, limit(nodeLimits), limit(wordLimits), budget),
      });
    } catch (error) {
      if (!(error instanceof SpecError)) throw error;
    }
  }
  return found;
}

function longestOrder(
  history: History,
  search: Search,
  nodesMax: number,
  wordsMax: number,
  budget: Budget,
): Linearization {
  const { automaton, problem, window } = search;
  while (search.status === 'searching' && search.nodes < nodesMax)
    if (!budget.spend(search.run(nodesPerSpend))) break;
  const described = (order: Order | undefined): Pick<Linearization, 'initial' | 'steps'> => ({
    initial: automaton.describeState(automaton.initial),
    steps: order ? prefixOf(history, order, search, Infinity) : [],
  });
  if (search.status === 'linearizable') return { valid: true, ...described(orderOf(search, window.count)) };

  automaton.allowance.wordsLeft = wordsMax;
  const effort = (): Effort => new Effort(atMost((2 * nodesMax) / explanationShare, budget), false);
  const isRefuted = search.status === 'not-linearizable';
  if (isRefuted) {
    const { blocked, order, possible } = furthestOf(search, effort());
    // If the effort runs out, `furthestOf` may return a later completion, with no order for it.
    if (order.length > 0 || blocked === window.place[0]) {
      const states = [...possible].map((state) => automaton.describeState(state));
      return { valid: false, ...described(order), blocked: { op: problem.start[blocked] as number, states } };
    }
  }
  const limit = search.farthest;
  const prefix = attempt(automaton, problem, nodesMax, effort(), { limit });
  const order = prefix?.status === 'linearizable' ? orderOf(prefix, limit) : undefined;
  return { valid: isRefuted ? false : 'unknown', ...described(order) };
}
