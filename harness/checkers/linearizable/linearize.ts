/**
 * Finds the linearizations that a report shows. A verdict does not need them and the special cases never build one,
 * so this second search runs only for reports. Each key gets effort in proportion to the operations that its search
 * has come to, so a search that is stuck early does not cost as much as a long history.
 */
import type { Json } from '../../base/json.ts';
import type { Linearization } from '../../contract/linearization.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { firstNotBelow } from '../../history/columns/sorted.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { atMost } from '../budget.ts';
import type { Budget } from '../checker.ts';
import { attempt } from './attempt.ts';
import { Effort, explanationShare } from './effort.ts';
import { prefixOf } from './explain.ts';
import { furthestOf, type Furthest } from './furthest.ts';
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

type Limit = (limits: typeof nodeLimits, operations: number) => number;

/** What the explanation of a violated key has found, which would take several searches to find again. */
interface Located {
  readonly search: Search;
  readonly initial: Json | undefined;
  readonly furthest: Furthest;
}

/** Per history, by the first row of the key. */
const located = new WeakMap<History, Map<number, Located>>();

export function keepForReport(history: History, found: Located): void {
  if (hasOrder(found.search, found.furthest))
    located.getOrInsert(history, new Map()).set(found.search.problem.row[0]!, found);
}

/** Returns one entry per key, omitting keys on which the spec throws and keys left when the budget runs out. */
export function linearize(
  history: History,
  spec: SequentialSpec,
  initial: Json | undefined,
  budget: Budget,
): Linearization[] {
  const parts = partsOf(history, spec);
  const limit: Limit = ({ perKey, perOperation, shared }, operations) =>
    Math.ceil(perKey + operations * (perOperation + shared / parts.length));
  const found: Linearization[] = [];
  for (let part = 0; part < parts.count && budget.spend(0); part++) {
    const rows = parts.rowsOf(part);
    if (rows.length === 0) continue;
    const key = parts.key[part] ?? noName;
    try {
      const known = located.get(history)?.get(rows[0]!);
      const allowance = { wordsLeft: limit(wordLimits, rows.length) };
      found.push({
        ...(key !== noName && { key: history.events.keyNames.get(key) }),
        ...(known?.search.automaton.spec === spec && known.initial === initial
          ? blockedOrder(history, known.search, known.furthest)
          : longestOrder(history, searchOf(history, rows, spec, initial, allowance), limit, budget)),
      });
    } catch (error) {
      if (!(error instanceof SpecError)) throw error;
    }
  }
  return found;
}

function longestOrder(history: History, search: Search, limitOf: Limit, budget: Budget): Linearization {
  const { automaton, problem, window } = search;
  while (search.status === 'searching' && search.nodes < limitOf(nodeLimits, startedIn(search)))
    if (!budget.spend(search.run(nodesPerSpend))) break;
  if (search.status === 'linearizable')
    return { valid: true, ...described(history, search, orderOf(search, window.count)) };

  const nodesMax = limitOf(nodeLimits, problem.length);
  automaton.allowance.wordsLeft = limitOf(wordLimits, problem.length);
  const effort = (): Effort => new Effort(atMost((2 * nodesMax) / explanationShare, budget), false);
  const isRefuted = search.status === 'not-linearizable';
  if (isRefuted) {
    const furthest = furthestOf(search, effort());
    if (hasOrder(search, furthest)) return blockedOrder(history, search, furthest);
  }
  const limit = search.farthest;
  const prefix = attempt(automaton, problem, nodesMax, effort(), { limit });
  const order = prefix?.status === 'linearizable' ? orderOf(prefix, limit) : undefined;
  return { valid: isRefuted ? false : 'unknown', ...described(history, search, order) };
}

/** If the effort runs out, `furthestOf` may return a later completion, with no order for it. */
function hasOrder({ window }: Search, { blocked, order }: Furthest): boolean {
  return order.length > 0 || blocked === window.place[0];
}

function blockedOrder(
  history: History,
  search: Search,
  { blocked, order, possible }: Furthest,
): Linearization {
  const states = [...possible].map((state) => search.automaton.describeState(state));
  return {
    valid: false,
    ...described(history, search, order),
    blocked: { op: search.problem.start[blocked]!, states },
  };
}

function described(history: History, search: Search, order: Order | undefined): Omit<Linearization, 'valid'> {
  const initial = search.automaton.describeState(search.automaton.initial);
  return { initial, steps: order ? prefixOf(history, order, search, Infinity) : [] };
}

/** The number of operations that started before the farthest completion that the search has awaited. */
function startedIn({ problem, window, farthest }: Search): number {
  return firstNotBelow(problem.start, window.end[farthest]!);
}
