/**
 * The clock against which nodes must become ready. It stands still while faults are active, because a node may be
 * waiting for another one that is paused, down or out of reach.
 */
export class ReadyClock {
  /** The total length of the earlier stops. */
  private skippedMs = 0;
  private stoppedAtMs: number | null = null;

  get nowMs(): number {
    return (this.stoppedAtMs ?? performance.now()) - this.skippedMs;
  }

  setStopped(isStopped: boolean): void {
    const nowMs = performance.now();
    this.skippedMs += nowMs - (this.stoppedAtMs ?? nowMs);
    this.stoppedAtMs = isStopped ? nowMs : null;
  }
}
