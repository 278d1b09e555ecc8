/**
 * Charges virtual time to a process that retries a failed connection without a pause, as the guests do for any other busy loop.
 * It would otherwise make 50,000 attempts in each virtual second of its peer's outage.
 */

/** So many attempts in a row cost nothing, since they may be for a queue of different messages. */
const freeAttempts = 200;
/** A process that waits longer than this after a failure is not in a busy loop. */
const pauseUs = 5000;
const delayUs = 10_000;

interface Streak {
  readonly attempts: number;
  /** When the process learns of the last failure. */
  readonly endUs: number;
}

export class RetryDelays {
  /** By destination. */
  private readonly streaks = new Map<string, Streak>();

  /** Records a connection that is going to fail, and returns how much longer its handshake takes. */
  onFailure(destination: string, nowUs: number): number {
    const streak = this.streaks.get(destination);
    const attempts = streak !== undefined && nowUs < streak.endUs + pauseUs ? streak.attempts + 1 : 1;
    const addedUs = attempts > freeAttempts ? delayUs : 0;
    this.streaks.set(destination, { attempts, endUs: nowUs + addedUs });
    return addedUs;
  }
}
