// The protocol `log`: Raft without snapshots. Reads go through the log like updates, unless they are local.
import { recovered, store } from './journal.mjs';
import { apply, lookups } from './operations.mjs';
import { ask, onMessage } from './peers.mjs';
import { areReadsLocal, has, id, isLeaderFixed, majority, peerUrls, writeQuorum } from './settings.mjs';
import { publish, sleep } from './time.mjs';

const heartbeatMs = 150;
const electionMs = has('slow-elections') ? 3000 : 500;
/** Below a client's timeout, even if the request was forwarded. */
const commitMs = 600;
const entriesPerMessage = 100;
const peers = [...peerUrls.keys()];

/** What the journal holds. `commit` counts the committed entries. With it, local reads do not go back after a restart. */
const saved = { term: 0, votedFor: null, commit: 0 };
const log = [];
const data = new Map();
/** The copy that local reads see. */
const visible = new Map();

let leader = null;
let leaderHeardAt = -Infinity;
let electionTimer;
/** While this node leads: how much of its log each peer has, what to send it next, and when it last replied. */
let followers = new Map();
/** The function that gives the outcome to the client of an entry. */
const waiting = new WeakMap();

function restore({ at, entries, ...fields }) {
  if (entries !== undefined) log.splice(at, Infinity, ...entries);
  Object.assign(saved, fields);
}

function save(record) {
  store(record);
  restore(record);
}

const termAt = (length) => log[length - 1]?.term ?? 0;

function commitUpTo(commit) {
  if (commit <= saved.commit) return;
  const entries = log.slice(saved.commit, commit);
  save({ commit });
  for (const entry of entries.filter(({ request }) => request !== undefined)) {
    const outcome = apply(data, entry.request);
    publish(() => apply(visible, entry.request));
    waiting.get(entry)?.(outcome);
  }
}

function postponeElection() {
  clearTimeout(electionTimer);
  if (isLeaderFixed && id !== 1) return;
  electionTimer = setTimeout(standForElection, electionMs * (1 + Math.random()));
}

function observe(term) {
  if (term <= saved.term) return;
  save({ term, votedFor: null });
  leader = null;
}

function standForElection() {
  postponeElection();
  if (leader === id) return;
  const term = saved.term + 1;
  save({ term, votedFor: id });
  leader = null;
  let votes = 1;
  const askForVote = async (peer) => {
    const reply = await ask(peer, 'vote', { term, length: log.length, lastTerm: termAt(log.length) });
    if (reply === undefined) return;
    observe(reply.term);
    if (reply.isGranted && saved.term === term && ++votes === majority) lead();
  };
  for (const peer of peers) void askForVote(peer);
}

onMessage('vote', ({ term, length, lastTerm }, candidate) => {
  observe(term);
  const ownLastTerm = termAt(log.length);
  const isUpToDate = lastTerm > ownLastTerm || (lastTerm === ownLastTerm && length >= log.length);
  const isGranted = term === saved.term && isUpToDate && (saved.votedFor ?? candidate) === candidate;
  if (isGranted) {
    save({ votedFor: candidate });
    postponeElection();
  }
  return { term: saved.term, isGranted };
});

function lead() {
  leader = id;
  followers = new Map(
    peers.map((peer) => [peer, { match: 0, next: log.length, heardAt: performance.now() }]),
  );
  // Earlier entries are committed only together with one of this term.
  propose({ term: saved.term });
}

function propose(entry) {
  save({ at: log.length, entries: [entry] });
  replicateToAll();
}

function replicateToAll() {
  if (leader === id) for (const [peer, follower] of followers) void replicate(peer, follower);
}

async function replicate(peer, follower) {
  if (follower.isBusy) return;
  const { term, commit } = saved;
  const at = follower.next;
  const entries = log.slice(at, at + entriesPerMessage);
  follower.isBusy = true;
  const reply = await ask(peer, 'append', { term, at, termBefore: termAt(at), entries, commit });
  follower.isBusy = false;
  if (reply === undefined) return;
  observe(reply.term);
  if (saved.term !== term) return;
  follower.heardAt = performance.now();
  follower.next = reply.next;
  if (reply.isStored) follower.match = reply.next;
  const lengths = [log.length, ...[...followers.values()].map(({ match }) => match)];
  const stored = lengths.sort((a, b) => b - a)[writeQuorum - 1];
  if (termAt(stored) === term) commitUpTo(stored);
  if (follower.next < log.length) void replicate(peer, follower);
}

onMessage('append', ({ term, at, termBefore, entries, commit }, sender) => {
  observe(term);
  if (term < saved.term) return { term: saved.term };
  leader = sender;
  leaderHeardAt = performance.now();
  postponeElection();
  if (at > log.length || termAt(at) !== termBefore) return { term, next: saved.commit };
  // A message that arrives late must not remove the entries that followed it.
  const firstNew = entries.findIndex((entry, offset) => log[at + offset]?.term !== entry.term);
  if (firstNew >= 0) save({ at: at + firstNew, entries: entries.slice(firstNew) });
  commitUpTo(Math.min(commit, at + entries.length));
  return { term, next: at + entries.length, isStored: true };
});

/** Whether it has lately heard from the leader or, as the leader, from a majority. */
function isInTouch() {
  const isRecent = (time) => performance.now() - time < 1000;
  if (leader !== id) return isRecent(leaderHeardAt);
  return 1 + [...followers.values()].filter(({ heardAt }) => isRecent(heardAt)).length >= majority;
}

function executeAsLeader(request) {
  if (leader !== id) return { type: 'notLeader', leader };
  if (has('refuses-without-peers') && !isInTouch()) return { type: 'unavailable' };
  return new Promise((resolve) => {
    const entry = { term: saved.term, request };
    waiting.set(entry, resolve);
    setTimeout(resolve, commitMs, { type: 'unknown' });
    propose(entry);
  });
}

onMessage('forward', executeAsLeader);

export async function execute(request) {
  if (areReadsLocal && lookups.has(request.kind)) {
    const isCutOff = has('refuses-without-peers') && !isInTouch();
    return isCutOff ? { type: 'unavailable' } : apply(visible, request);
  }
  // The request may thus be executed after its client has given up.
  if (has('waits-for-leader')) while (leader === null) await sleep(50);
  if (!has('forwarding') || leader === id || leader === null) return executeAsLeader(request);
  return (await ask(leader, 'forward', request, commitMs + 100)) ?? { type: 'unknown' };
}

export function leadership() {
  return { leader, term: saved.term };
}

export function start() {
  for (const record of recovered) restore(record);
  for (const { request } of log.slice(0, saved.commit)) {
    if (request === undefined) continue;
    apply(data, request);
    apply(visible, request);
  }
  setInterval(replicateToAll, heartbeatMs);
  postponeElection();
}
