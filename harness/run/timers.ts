/**
 * Multiplexes many timers onto one wake-up. Clients set and clear a timer for every operation, so this must be cheap.
 * The heap holds at most a few entries per name: postponing or clearing a timer leaves its entry in place, and an
 * entry that surfaces too early is reinserted. Setting a timer is O(1), or O(log names) if it moves earlier.
 */

interface Timer<K> {
  /** Null after `forget`. */
  name: K | null;
  /** When it fires, or null if it is cleared. */
  wantedNs: number | null;
  /** The time of its earliest heap entry, or null if it has none. */
  queuedNs: number | null;
}

export class Timers<K> {
  /** Every timer that was set and not forgotten. */
  private readonly timers = new Map<K, Timer<K>>();
  /** The heap, as parallel arrays, so that comparisons read only the times. */
  private readonly timesNs: number[] = [];
  private readonly entries: Timer<K>[] = [];

  /** Sets the named timer to fire at `atNs`, or clears it if that is null. */
  set(name: K, atNs: number | null): void {
    let timer = this.timers.get(name);
    if (timer === undefined) {
      if (atNs === null) return;
      this.timers.set(name, (timer = { name, wantedNs: null, queuedNs: null }));
    }
    timer.wantedNs = atNs;
    if (atNs !== null && (timer.queuedNs === null || atNs < timer.queuedNs)) this.push(atNs, timer);
  }

  /** Removes a timer whose name will not be used again. Otherwise its entry would keep the name object alive. */
  forget(name: K): void {
    const timer = this.timers.get(name);
    if (timer !== undefined) timer.name = null;
    this.timers.delete(name);
  }

  /** A lower bound on when the next timer fires. */
  get earliestNs(): number | null {
    return this.timesNs[0] ?? null;
  }

  /** Takes one due timer, or returns null. The order of simultaneous timers depends only on the sequence of calls. */
  takeDue(nowNs: number): K | null {
    for (let atNs = this.earliestNs; atNs !== null && atNs <= nowNs; atNs = this.earliestNs) {
      const timer = this.pop();
      const { name, wantedNs } = timer;
      if (name === null || timer.queuedNs !== atNs) continue;
      timer.queuedNs = null;
      if (wantedNs !== null && wantedNs > nowNs) {
        this.push(wantedNs, timer);
        continue;
      }
      timer.wantedNs = null;
      if (wantedNs !== null) return name;
    }
    return null;
  }

  private push(atNs: number, timer: Timer<K>): void {
    const { timesNs, entries } = this;
    timer.queuedNs = atNs;
    let index = entries.length;
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const parentNs = timesNs[parent] as number;
      if (parentNs <= atNs) break;
      timesNs[index] = parentNs;
      entries[index] = entries[parent] as Timer<K>;
      index = parent;
    }
    timesNs[index] = atNs;
    entries[index] = timer;
  }

  private pop(): Timer<K> {
    const { timesNs, entries } = this;
    const first = entries[0] as Timer<K>;
    const lastNs = timesNs.pop() as number;
    const last = entries.pop() as Timer<K>;
    const { length } = entries;
    if (length === 0) return first;
    let index = 0;
    for (;;) {
      let child = 2 * index + 1;
      if (child + 1 < length && (timesNs[child + 1] as number) < (timesNs[child] as number)) child++;
      if (child >= length || (timesNs[child] as number) >= lastNs) break;
      timesNs[index] = timesNs[child] as number;
      entries[index] = entries[child] as Timer<K>;
      index = child;
    }
    timesNs[index] = lastNs;
    entries[index] = last;
    return first;
  }
}
