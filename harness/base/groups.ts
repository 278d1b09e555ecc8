/** The items that have the same name, in the order in which the names first occur. */
export function groupedBy<Item>(items: readonly Item[], nameOf: (item: Item) => string): readonly Item[][] {
  return [...Map.groupBy(items, (item) => nameOf(item)).values()];
}
