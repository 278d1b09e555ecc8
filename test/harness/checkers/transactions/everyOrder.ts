/**
 * A brute-force oracle for the levels that guarantee a total order: simulates a store under every interleaving of
 * begins and commits. Practical for about six transactions.
 */
import type { Json } from '../../../../harness/base/json.ts';
import { isSame, written, type Precedence, type Txn } from './bruteForce.ts';

type Store = Readonly<Record<string, Json>>;

interface Begun {
  /** Its pending writes. */
  readonly left: Store;
  /** The keys that other transactions have committed since it began. */
  readonly stale: readonly string[];
}

interface State {
  /** The transactions that have begun but not committed. */
  readonly begun: Readonly<Record<number, Begun>>;
  readonly waiting: readonly number[];
  readonly store: Store;
}

/** Whether all completed transactions, and some of the open ones, have a valid execution. */
export function hasOrder(txns: readonly Txn[], isSnapshot: boolean, before: Precedence): boolean {
  const refuted = new Set<string>();
  const isOk = (at: number): boolean => txns[at]?.isOk === true;
  const mustWait = (at: number, { waiting, begun }: State): boolean =>
    [...waiting, ...Object.keys(begun).map(Number)].some(
      (other) => other !== at && isOk(other) && before(txns[other] as Txn, txns[at] as Txn),
    );
  const search = (state: State): boolean => {
    const { waiting, begun, store } = state;
    if (!waiting.some(isOk) && !Object.keys(begun).map(Number).some(isOk)) return true;
    const name = JSON.stringify(state);
    if (refuted.has(name)) return false;
    const starts = waiting.flatMap((at): State[] => {
      const left = mustWait(at, state) ? undefined : leftBy(txns[at] as Txn, store);
      const rest = waiting.filter((other) => other !== at);
      if (!left) return [];
      return isSnapshot
        ? [{ store, waiting: rest, begun: { ...begun, [at]: { left, stale: [] } } }]
        : [{ begun, waiting: rest, store: { ...store, ...left } }];
    });
    const commits = Object.entries(begun).flatMap(([at, { left, stale }]): State[] => {
      const keys = Object.keys(left);
      if (keys.some((key) => stale.includes(key))) return [];
      const others: Record<number, Begun> = {};
      for (const [other, one] of Object.entries(begun))
        if (other !== at)
          others[Number(other)] = { ...one, stale: [...new Set([...one.stale, ...keys])].sort() };
      return [{ waiting, begun: others, store: { ...store, ...left } }];
    });
    const isFound = [...commits, ...starts].some(search);
    if (!isFound) refuted.add(name);
    return isFound;
  };
  return search({ begun: {}, waiting: [...txns.keys()], store: {} });
}

/** The writes of a transaction that begins now, or undefined if its reads do not match the store. */
function leftBy({ micros, isOk }: Txn, store: Store): Store | undefined {
  const left: Record<string, Json> = {};
  for (const [f, key, value] of micros) {
    const held = (key in left ? left : store)[key] ?? null;
    if (f !== 'r') left[key] = written(held, [f, key, value]);
    else if (isOk && !isSame(held, value)) return undefined;
  }
  return left;
}
