/**
 * Chooses the keys that a display has room for: a person's own, then the workload's newest. Workloads number their keys, so
 * the names tell which are newest. Unlike the time of the last change, this is steady, and the same on every node.
 */

/** The height of a node's card. */
export const linesMax = 5;

const ownKeys: readonly string[] = ['x', 'y'];
const othersMax = 2;

type Entry<Value> = readonly [key: string, value: Value];

function shownOf<Value>(entries: Iterable<Entry<Value>>): readonly Entry<Value>[] {
  const sorted = [...entries].sort(([a], [b]) => a.length - b.length || Number(a > b) - Number(a < b));
  return [
    ...sorted.filter(([key]) => ownKeys.includes(key)),
    ...sorted.filter(([key]) => !ownKeys.includes(key)).slice(-othersMax),
  ];
}

/** A field for each shown key, then `rest`. The workload's keys give way if the card is too tall, but a key is never cut. */
export function keyFields<Value>(
  entries: Iterable<Entry<Value>>,
  textOf: (value: Value, key: string) => string,
  rest: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const fields = new Map(shownOf(entries).map(([key, value]) => [key, textOf(value, key)]));
  const height = (): number => [...fields.values(), ...Object.values(rest)].join('\n').split('\n').length;
  for (const key of fields.keys())
    if (!ownKeys.includes(key) && fields.size > 1 && height() > linesMax) fields.delete(key);
  return { ...Object.fromEntries(fields), ...rest };
}

/** `x=1, k7=2, k8=3, +6`, for the label of a message. */
export function entriesText<Value>(
  entries: readonly Entry<Value>[],
  textOf: (value: Value) => string,
): string {
  const shown = shownOf(entries).map(([key, value]) => `${key}=${textOf(value)}`);
  if (shown.length < entries.length) shown.push(`+${entries.length - shown.length}`);
  return shown.join(', ') || '∅';
}
