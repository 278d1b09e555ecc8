/** Polls for a condition, so that tests need no fixed sleeps. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';

/** Ample for a busy machine, but below the test timeout, so that a failure names the condition. */
const deadlineMs = 90_000;

/** Waits until `condition` holds; fails with `what` after the deadline. A costly condition needs a longer `pollMsMax`. */
export async function eventually(
  what: string | (() => string),
  condition: () => boolean | Promise<boolean>,
  pollMsMax = 50,
): Promise<void> {
  const endMs = performance.now() + deadlineMs;
  for (let waitMs = pollMsMax / 50; !(await condition()); waitMs = Math.min(1.5 * waitMs, pollMsMax)) {
    if (performance.now() > endMs)
      assert.fail(`not within ${deadlineMs} ms: ${typeof what === 'string' ? what : what()}`);
    await sleep(waitMs);
  }
}
