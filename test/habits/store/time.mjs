// Waiting, and timestamps.
import { has } from './settings.mjs';

export function sleep(ms) {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/**
 * A timestamp for a write that follows all writes up to `highest`. One from the wall clock is handed out only when its
 * millisecond is over, so every later write gets a higher one, as long as the nodes' clocks agree.
 */
export async function timestampAfter(highest) {
  if (!has('wall-clock')) return highest + 1;
  const timestamp = Date.now();
  while (Date.now() === timestamp) await sleep(1);
  return timestamp;
}

/** Whether a version wins over another, if there is one. The value breaks ties, so all nodes choose alike. */
export function isNewer(version, other) {
  if (other === undefined) return true;
  if (version.timestamp !== other.timestamp) return version.timestamp > other.timestamp;
  return JSON.stringify(version.value) > JSON.stringify(other.value);
}

const lagMs = 150;

/** Makes a stored change visible to reads. Equal timers fire in order, so reads always see a prefix of the changes. */
export function publish(change) {
  if (has('lagging-application')) setTimeout(() => change(), lagMs);
  else change();
}
