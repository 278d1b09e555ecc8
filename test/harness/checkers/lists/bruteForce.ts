/** Brute-force definitions of the list levels. Practical for a handful of operations. */
import type { ListLevel } from '../../../../harness/checkers/lists/listLevel.ts';
import type { Operation } from '../../../../harness/contract/event.ts';
import type { Json } from '../../../../harness/base/json.ts';

interface Access {
  readonly session: number;
  readonly key: string;
  /** The element that it appends; undefined for a read. */
  readonly element?: string;
  /** The elements that it returned; undefined for an append. */
  readonly shown?: readonly string[];
}

/** The relevant operations, in invocation order. Open appends that were never read are omitted. */
function accessesOf(operations: readonly Operation[]): Access[] {
  const accesses = operations.flatMap(({ invocation, completion }): (Access & { isOpen: boolean })[] => {
    const { process, key = '', f, value } = invocation;
    const common = { session: Number(process), key, isOpen: completion?.type !== 'ok' };
    if (completion?.type === 'fail') return [];
    if (f === 'append') return [{ ...common, element: `${key} ${JSON.stringify(value)}` }];
    if (completion?.type !== 'ok') return [];
    const list = (completion.value ?? []) as readonly Json[];
    return [{ ...common, shown: list.map((element) => `${key} ${JSON.stringify(element)}`) }];
  });
  const seen = new Set(accesses.flatMap(({ shown = [] }) => shown));
  return accesses.filter(({ isOpen, element }) => !isOpen || element === undefined || seen.has(element));
}

export function holds(level: ListLevel, operations: readonly Operation[]): boolean {
  const accesses = accessesOf(operations);
  switch (level) {
    case 'sequential':
      return isSequential(accesses);
    case 'ccv':
      return isConvergent(accesses);
    default:
      return keepsSessions(level, accesses);
  }
}

const same = (a: readonly string[], b: readonly string[]): boolean => a.join('|') === b.join('|');

/** Some interleaving of the sessions is a legal order. */
function isSequential(accesses: readonly Access[]): boolean {
  const sessions = [...new Set(accesses.map(({ session }) => session))].map((session) =>
    accesses.filter((access) => access.session === session),
  );
  const search = (
    left: readonly (readonly Access[])[],
    lists: ReadonlyMap<string, readonly string[]>,
  ): boolean =>
    left.every((session) => session.length === 0) ||
    left.some((session, at) => {
      const [head] = session;
      if (head === undefined) return false;
      const list = lists.get(head.key) ?? [];
      if (head.shown && !same(head.shown, list)) return false;
      const next = head.element === undefined ? list : [...list, head.element];
      return search(
        left.map((other, index) => (index === at ? other.slice(1) : other)),
        new Map(lists).set(head.key, next),
      );
    });
  return search(sessions, new Map());
}

/** Some order of all appends extends causality and explains every read. */
function isConvergent(accesses: readonly Access[]): boolean {
  const before = causality(accesses);
  if (accesses.some((_, at) => before[at]?.has(at))) return false;
  const appends = accesses.flatMap(({ element }, at) => (element === undefined ? [] : [at]));
  if (
    accesses.some(({ shown = [] }) => shown.some((name) => !accesses.some(({ element }) => element === name)))
  )
    return false;
  return permutations(appends).some(
    (order) =>
      order.every((append, at) => order.slice(at + 1).every((later) => !before[append]?.has(later))) &&
      accesses.every(({ shown, key }, at) => {
        if (!shown) return true;
        const visible = order.filter((append) => accesses[append]?.key === key && before[at]?.has(append));
        return same(
          shown,
          visible.map((append) => accesses[append]?.element ?? ''),
        );
      }),
  );
}

/** The causal past of each operation: the transitive closure of session order and reads-from. */
function causality(accesses: readonly Access[]): Set<number>[] {
  const before = accesses.map(
    (access, at) =>
      new Set(
        accesses.flatMap((other, from) =>
          (from < at && other.session === access.session) ||
          (other.element !== undefined && access.shown?.includes(other.element))
            ? [from]
            : [],
        ),
      ),
  );
  for (let round = 0; round < accesses.length; round++)
    for (const past of before)
      for (const from of [...past]) for (const far of before[from] ?? []) past.add(far);
  return before;
}

function permutations(items: readonly number[]): (readonly number[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) =>
    permutations(items.filter((other) => other !== item)).map((rest) => [item, ...rest]),
  );
}

function keepsSessions(level: ListLevel, accesses: readonly Access[]): boolean {
  const known = new Set(accesses.flatMap(({ element }) => element ?? []));
  return accesses.every((access, at) => {
    const earlier = accesses
      .slice(0, at)
      .filter(({ session, key }) => session === access.session && key === access.key);
    const own = earlier.flatMap(({ element }) => element ?? []);
    const seen = earlier.flatMap(({ shown = [] }) => shown.filter((name) => known.has(name)));
    const { shown, element } = access;
    if (level === 'read-your-writes') return !shown || own.every((name) => shown.includes(name));
    if (level === 'monotonic-reads') return !shown || seen.every((name) => shown.includes(name));
    const first = level === 'monotonic-writes' ? own : seen;
    return (
      element === undefined ||
      accesses.every(({ shown: list = [] }) => {
        const position = list.indexOf(element);
        return position < 0 || first.every((name) => list.includes(name) && list.indexOf(name) <= position);
      })
    );
  });
}
