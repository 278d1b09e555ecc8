/**
 * Virtual time: a heap of events, ordered by time and then by insertion. Nothing else in the simulator determines an
 * order, so a seed always produces the same run.
 *
 * Time is in whole microseconds since the start of the run. Unlike nanoseconds, these fit V8's small integers.
 */

interface ScheduledEvent {
  readonly atUs: number;
  readonly sequence: number;
  readonly run: (subject: unknown) => void;
  readonly subject: unknown;
}

export class Scheduler {
  private readonly heap: ScheduledEvent[] = [];
  private scheduled = 0;
  private time = 0;

  get nowUs(): number {
    return this.time;
  }

  /** The total number of events ever scheduled. */
  get count(): number {
    return this.scheduled;
  }

  /**
   * Schedules `run`; a time in the past means now. O(log n). Hot paths pass `subject` to avoid allocating a closure
   * per event.
   */
  at(atUs: number, run: () => void): void;
  at<Subject>(atUs: number, run: (subject: Subject) => void, subject: Subject): void;
  at(atUs: number, run: (subject: unknown) => void, subject?: unknown): void {
    const item: ScheduledEvent = {
      atUs: atUs > this.time ? atUs : this.time,
      sequence: this.scheduled++,
      run,
      subject,
    };
    this.siftUp(item, this.heap.length);
  }

  after(delayUs: number, run: () => void): void;
  after<Subject>(delayUs: number, run: (subject: Subject) => void, subject: Subject): void;
  after(delayUs: number, run: (subject: unknown) => void, subject?: unknown): void {
    this.at(this.time + delayUs, run, subject);
  }

  /** The time of the next event; null if there is none. */
  nextUs(): number | null {
    return this.heap[0]?.atUs ?? null;
  }

  /** Advances the clock to the next event and runs it. Returns false if there is none. O(log n). */
  step(): boolean {
    const first = this.heap[0];
    if (first === undefined) return false;
    const last = this.heap.pop() as ScheduledEvent;
    if (last !== first) this.siftUp(last, this.removeRoot());
    this.time = first.atUs;
    const { run, subject } = first;
    run(subject);
    return true;
  }

  /** Runs all events up to and including `untilUs`, and leaves the clock there. */
  runUntil(untilUs: number): void {
    for (let next = this.nextUs(); next !== null && next <= untilUs; next = this.nextUs()) this.step();
    this.time = Math.max(this.time, untilUs);
  }

  /** Removes the root by moving the earlier child up at each level. Returns the leaf that becomes free. */
  private removeRoot(): number {
    const { heap } = this;
    const size = heap.length;
    let hole = 0;
    for (let child = 1; child < size; child = 2 * hole + 1) {
      if (child + 1 < size && isBefore(heap[child + 1] as ScheduledEvent, heap[child] as ScheduledEvent))
        child++;
      heap[hole] = heap[child] as ScheduledEvent;
      hole = child;
    }
    return hole;
  }

  /** Sifts `item` up from a free leaf. */
  private siftUp(item: ScheduledEvent, leaf: number): void {
    const { heap } = this;
    let hole = leaf;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = heap[parent] as ScheduledEvent;
      if (!isBefore(item, above)) break;
      heap[hole] = above;
      hole = parent;
    }
    heap[hole] = item;
  }
}

function isBefore(a: ScheduledEvent, b: ScheduledEvent): boolean {
  return a.atUs < b.atUs || (a.atUs === b.atUs && a.sequence < b.sequence);
}
