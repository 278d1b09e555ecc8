/** The items that have the same name, in the order in which the names first occur. Node 20 has no `Map.groupBy`. */
export function groupedBy<Item>(items: readonly Item[], nameOf: (item: Item) => string): readonly Item[][] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const name = nameOf(item);
    if (groups.has(name)) groups.get(name)!.push(item);
    else groups.set(name, [item]);
  }
  return [...groups.values()];
}
