// The protocol `gossip`: each node accepts updates by itself, and fetches those that it lacks from its peers. Updates are
// passed on in the order in which a node stored them, so each arrives after all that it depends on.
import { recovered, store } from './journal.mjs';
import { lookups, ok } from './operations.mjs';
import { ask, onMessage } from './peers.mjs';
import { has, id, peerUrls } from './settings.mjs';
import { isNewer, publish, sleep, timestampAfter } from './time.mjs';

const syncMs = 200;
const updatesPerMessage = 100;

const updates = [];
/** How many updates of each node this one has. */
const counts = {};
let highestTimestamp = 0;

/** The updates that reads see, by key. */
const visible = new Map();

function show(update) {
  if (!visible.has(update.key)) visible.set(update.key, []);
  visible.get(update.key).push(update);
}

function remember(update) {
  updates.push(update);
  counts[update.origin] = update.number;
  highestTimestamp = Math.max(highestTimestamp, update.timestamp);
}

function accept(update) {
  store(update);
  remember(update);
  publish(() => show(update));
}

function lastWritten(versions) {
  return versions.reduce((best, version) => (isNewer(version, best) ? version : best), undefined);
}

/** With wall-clock timestamps, an element's last update decides. Otherwise a removal cancels the additions that its node had. */
function isPresent(updatesOfElement) {
  if (has('wall-clock')) {
    const versions = updatesOfElement.map(({ kind, timestamp }) => ({ value: kind, timestamp }));
    return lastWritten(versions).value === 'add';
  }
  const removals = updatesOfElement.filter(({ kind }) => kind === 'remove');
  const isCancelled = ({ origin, number }) => removals.some(({ seen }) => seen[origin] >= number);
  return updatesOfElement.some((update) => update.kind === 'add' && !isCancelled(update));
}

/** The result of each lookup, from the updates of its key. */
const results = {
  read: (ofKey) => lastWritten(ofKey)?.value ?? null,
  count: (ofKey) => ofKey.reduce((sum, { amount = 0 }) => sum + amount, 0),
  elements(ofKey) {
    const elements = new Set(ofKey.map(({ element }) => element));
    return [...elements].filter((element) => isPresent(ofKey.filter((update) => update.element === element)));
  },
};

export async function execute(request) {
  if (lookups.has(request.kind)) return ok(results[request.kind](visible.get(request.key) ?? []));
  const timestamp = await timestampAfter(highestTimestamp);
  const seen = request.kind === 'remove' ? { ...counts } : undefined;
  accept({ value: null, ...request, timestamp, seen, origin: id, number: (counts[id] ?? 0) + 1 });
  return ok();
}

function isMissingFrom(known, { origin, number }) {
  return number > (known[origin] ?? 0);
}

async function keepFetchingFrom(peer) {
  for (;;) {
    const fetched = (await ask(peer, 'fetch', counts)) ?? [];
    for (const update of fetched) if (isMissingFrom(counts, update)) accept(update);
    if (fetched.length < updatesPerMessage) await sleep(syncMs);
  }
}

export function start() {
  for (const update of recovered) {
    remember(update);
    show(update);
  }
  onMessage('fetch', (known) =>
    updates.filter((update) => isMissingFrom(known, update)).slice(0, updatesPerMessage),
  );
  for (const peer of peerUrls.keys()) void keepFetchingFrom(peer);
}
