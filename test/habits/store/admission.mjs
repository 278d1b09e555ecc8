// What happens to a client's request before the protocol gets it. A request that is turned away here has no effect.
import { lookups, ok } from './operations.mjs';
import { has } from './settings.mjs';
import { sleep } from './time.mjs';

const loadingMs = 700;
const batchMs = 40;
const holdMs = 4;
const requestsMax = 3;
const bucket = { size: 6, perMs: 0.04, tokens: 6, filledAt: performance.now() };

const startedAt = performance.now();
const heldKeys = new Set();
let requests = 0;
let updates = 0;

function takeToken() {
  const now = performance.now();
  bucket.tokens = Math.min(bucket.size, bucket.tokens + (now - bucket.filledAt) * bucket.perMs);
  bucket.filledAt = now;
  if (bucket.tokens < 1) return false;
  bucket.tokens--;
  return true;
}

/** Holds the key until shortly after the update, and aborts other updates of it meanwhile. */
async function executeAlone(request, execute) {
  const key = request.key ?? request.from ?? request.txn?.[0][1];
  if (heldKeys.has(key)) return { type: 'aborted' };
  heldKeys.add(key);
  const outcome = await execute(request);
  setTimeout(() => heldKeys.delete(key), holdMs);
  return outcome;
}

async function update(request, execute) {
  if (has('rate-limit') && !takeToken()) return { type: 'limited' };
  if (has('batched-application')) await sleep(batchMs - (performance.now() % batchMs));
  // The one mistake, which shows that the tests can fail.
  if (has('drops-updates') && ++updates % 3 === 0) return ok();
  return has('brief-aborts') ? executeAlone(request, execute) : execute(request);
}

/** Resolves to the request's outcome. */
export async function admit(request, execute) {
  if (has('loads-slowly') && performance.now() - startedAt < loadingMs) return { type: 'loading' };
  if (has('few-requests') && requests >= requestsMax) return { type: 'busy' };
  requests++;
  const outcome = await (lookups.has(request.kind) ? execute(request) : update(request, execute));
  requests--;
  return outcome;
}
