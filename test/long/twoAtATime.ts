/** Runs two tasks at a time, since the smallest machines that run the long tests have two cores. */

/** Processes the items in order. A generator is advanced only when a lane is free. */
export async function twoAtATime<T>(items: Iterable<T>, work: (item: T) => Promise<void>): Promise<void> {
  const iterator = items[Symbol.iterator]();
  const lane = async (): Promise<void> => {
    for (let next = iterator.next(); next.done !== true; next = iterator.next()) await work(next.value);
  };
  // Waits for both lanes even if one fails, so that they do not disturb the next unit.
  const lanes = [lane(), lane()];
  await Promise.allSettled(lanes);
  await Promise.all(lanes);
}
