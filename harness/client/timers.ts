/** The time of a client that is written with promises: real, or virtual in the simulator. */

export interface Timers {
  /** Monotonic. */
  nowMs(): number;
  /** Returns a function that cancels the call. */
  after(ms: number, run: () => void): () => void;
}

export const realTimers: Timers = {
  nowMs: () => performance.now(),
  after(ms, run) {
    const timer = setTimeout(run, ms);
    return () => clearTimeout(timer);
  },
};
