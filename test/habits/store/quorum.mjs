// The protocol `quorum`: linearizable registers after Attiya, Bar-Noy and Dolev. A read writes back what it returns.
import { recovered, store } from './journal.mjs';
import { ok } from './operations.mjs';
import { ask, onMessage } from './peers.mjs';
import { majority, peerUrls, writeQuorum } from './settings.mjs';
import { isNewer, timestampAfter } from './time.mjs';

const versions = new Map();

const replica = {
  get: ({ key }) => versions.get(key) ?? { key, value: null, timestamp: 0 },
  put: (version) => {
    if (isNewer(version, versions.get(version.key))) {
      store(version);
      versions.set(version.key, version);
    }
    return {};
  },
};

/** Asks all nodes, this one too. Resolves to the first `needed` replies, or to undefined if there are fewer. */
function gather(type, message, needed) {
  const replies = [replica[type](message)];
  return new Promise((resolve) => {
    const asked = [...peerUrls.keys()].map(async (peer) => {
      const reply = await ask(peer, type, message);
      if (reply !== undefined) replies.push(reply);
      if (replies.length === needed) resolve(replies);
    });
    void Promise.all(asked).then(() => resolve(undefined));
  });
}

export async function execute({ kind, key, value }) {
  const found = await gather('get', { key }, majority);
  if (found === undefined) return { type: 'unavailable' };
  const newest = found.reduce((best, version) => (isNewer(version, best) ? version : best));
  if (kind === 'read')
    return (await gather('put', newest, majority)) ? ok(newest.value) : { type: 'unavailable' };
  const version = { key, value, timestamp: await timestampAfter(newest.timestamp) };
  return (await gather('put', version, writeQuorum)) ? ok() : { type: 'unknown' };
}

export function start() {
  for (const version of recovered) versions.set(version.key, version);
  onMessage('get', replica.get);
  onMessage('put', replica.put);
}
