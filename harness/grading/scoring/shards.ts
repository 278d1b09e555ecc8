/** Splits a class into shards for several machines, and checks that their gradebooks add up to the class again. */
import { UsageError } from '../../contract/exit.ts';
import type { Gradebook } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';

/**
 * The submissions of one shard, or all. They are dealt out in the order of their names' code units, so that every machine
 * computes the same split.
 */
export function shareOf<T extends { readonly name: string }>(
  submissions: readonly T[],
  shard: Gradebook['shard'],
): readonly T[] {
  const sorted = submissions.toSorted(
    (one, other) => Number(one.name > other.name) - Number(one.name < other.name),
  );
  return shard === undefined ? sorted : sorted.filter((_, at) => at % shard.of === shard.number - 1);
}

/** Throws UsageError if a shard is unfinished, missing or of another class. `books` are keyed by their folders. */
export function requireAllShards(books: ReadonlyMap<string, Gradebook>): void {
  for (const [folder, { unfinished = [] }] of books)
    if (unfinished.length > 0)
      throw new UsageError(message('shard-unfinished', { folder, unfinished: unfinished.join(', ') }));
  const all = [...books.values()];
  for (const [folder, { shard, classHash }] of books) {
    if (shard === undefined) continue;
    const siblings = all.filter((book) => book.classHash === classHash && book.shard?.of === shard.of);
    const numbers = new Set(siblings.map((book) => book.shard?.number));
    if (numbers.size >= shard.of) continue;
    let absent = 1;
    while (numbers.has(absent)) absent++;
    const more = shard.of - numbers.size - 1;
    throw new UsageError(
      all.some((book) => book.shard !== undefined && !siblings.includes(book))
        ? message('shards-differ', { folder })
        : message('shard-missing', {
            absent,
            count: shard.of,
            more: more > 0 ? message('more-shards', { more }) : '',
          }),
    );
  }
}
