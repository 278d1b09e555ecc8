/** Shares out units of something, such as cores, in the order in which they are asked for. */

interface Waiter {
  readonly units: number;
  readonly admit: () => void;
}

export class Semaphore {
  private readonly size: number;
  private readonly waiters = new Set<Waiter>();
  private taken = 0;

  constructor(size: number) {
    this.size = size;
  }

  /**
   * Holds the units, or all that exist, while `work` runs. It does not wait if it needs none, or once `signal` has aborted: the
   * work is then about to give up.
   */
  async holding<T>(wanted: number, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    const units = Math.min(wanted, this.size);
    await this.take(units, signal);
    try {
      return await work();
    } finally {
      this.taken -= units;
      this.admitWaiters();
    }
  }

  private take(units: number, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const admit = (): void => {
        signal?.removeEventListener('abort', admit);
        this.waiters.delete(waiter);
        this.taken += units;
        resolve();
      };
      const waiter = { units, admit };
      if (units === 0 || signal?.aborted === true) return admit();
      signal?.addEventListener('abort', admit);
      this.waiters.add(waiter);
      this.admitWaiters();
    });
  }

  private admitWaiters(): void {
    for (const { units, admit } of this.waiters) {
      if (this.taken + units > this.size) return;
      admit();
    }
  }
}
