/**
 * A small Raft that serves its state. TRAITS lists mistakes (`votes-twice`, `truncates`, `forgets-term`) and harmless
 * habits (`compacts`, `placeholder`, `counts-from-0`, `votes-for-leader`, `clears-vote`, `own-names`, `in-memory`).
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [me, port, peerPorts, folder] = process.argv.slice(2);
const peers = peerPorts.split(',');
const has = (trait) => (process.env.TRAITS ?? '').split(',').includes(trait);
const timeoutMs = Number(process.env.TIMEOUT_MS ?? 150);
const file = `${folder}/raft.json`;

const saved = existsSync(file)
  ? JSON.parse(readFileSync(file, 'utf8'))
  : { term: 0, votedFor: null, log: [{ term: 0 }] };
const { log } = saved;
let { term, votedFor } = saved;
if (has('forgets-term')) [term, votedFor] = [0, null];
let [role, commit, timer] = ['follower', 0, undefined];
const [values, waiting, wakers] = [new Map(), new Map(), []];

const save = () => has('in-memory') || writeFileSync(file, JSON.stringify({ term, votedFor, log }));
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

function call(peer, path, body) {
  const request = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(500) };
  return fetch(`http://127.0.0.1:${peer}${path}`, request)
    .then((response) => response.json())
    .catch(() => null);
}

function observe(other) {
  if (other <= term) return;
  [term, votedFor, role] = [other, null, 'follower'];
  save();
}

function postpone() {
  clearTimeout(timer);
  timer = setTimeout(campaign, timeoutMs * (1 + Math.random()));
}

function campaign() {
  postpone();
  if (role === 'leader') return;
  [term, votedFor, role] = [term + 1, me, 'candidate'];
  save();
  const body = { term, from: me, lastTerm: log.at(-1).term, length: log.length };
  let votes = 1;
  for (const peer of peers)
    void call(peer, '/vote', body).then((reply) => {
      observe(reply?.term ?? 0);
      if (!reply?.ok || role !== 'candidate' || term !== body.term || 2 * ++votes <= peers.length + 1) return;
      role = 'leader';
      log.push({ term });
      save();
      const matched = new Map(peers.map((each) => [each, 0]));
      for (const each of peers) void replicate(each, term, matched);
    });
}

async function replicate(peer, mine, matched) {
  const leads = () => role === 'leader' && term === mine;
  for (let next = log.length; leads();) {
    const [prev, entries] = [next - 1, log.slice(next)];
    const reply = await call(peer, '/append', {
      term,
      from: me,
      prev,
      prevTerm: log[prev].term,
      entries,
      commit,
    });
    observe(reply?.term ?? 0);
    if (!leads()) return;
    if (reply === null) await sleep(50);
    else if (!reply.ok) next = Math.max(1, Math.min(next - 1, reply.next));
    else {
      next = prev + entries.length + 1;
      matched.set(peer, next - 1);
      const majority = [log.length - 1, ...matched.values()].sort((a, b) => a - b)[(peers.length + 1) >> 1];
      if (log[majority].term === term) advance(majority);
      if (next === log.length)
        await Promise.race([sleep(Math.min(100, timeoutMs / 3)), new Promise((wake) => wakers.push(wake))]);
    }
  }
}

function advance(to) {
  while (commit < to) {
    const entry = log[++commit];
    const result = entry.op === undefined ? undefined : apply(entry);
    waiting.get(`${commit}/${entry.term}`)?.(result);
  }
}

function apply({ op, key, value, from, to }) {
  if (op === 'get')
    return values.has(key) ? [200, { value: values.get(key) }] : [404, { error: 'not found' }];
  if (op === 'cas' && values.get(key) !== from) return [409, { error: 'mismatch' }];
  values.set(key, op === 'put' ? value : to);
  return [200, { status: 'success' }];
}

function onVote(m) {
  observe(m.term);
  const isFresh = (m.lastTerm - log.at(-1).term || m.length - log.length) >= 0;
  const ok = m.term === term && isFresh && (has('votes-twice') || (votedFor ?? m.from) === m.from);
  if (ok) {
    votedFor = m.from;
    save();
    postpone();
  }
  return { term, ok };
}

function onAppend(m) {
  observe(m.term);
  if (m.term < term) return { term, ok: false, next: 1 };
  role = 'follower';
  if (has('votes-for-leader')) votedFor = m.from;
  postpone();
  if (log[m.prev]?.term !== m.prevTerm) return { term, ok: false, next: commit + 1 };
  if (has('truncates')) log.length = m.prev + 1;
  for (const [at, entry] of m.entries.entries())
    if (log[m.prev + 1 + at]?.term !== entry.term) log.splice(m.prev + 1 + at, Infinity, entry);
  save();
  advance(Math.min(m.commit, m.prev + m.entries.length));
  return { term, ok: true };
}

function submit(command) {
  if (role !== 'leader') return [421, { error: 'not the leader' }];
  log.push({ ...command, term });
  save();
  for (const wake of wakers.splice(0)) wake();
  const applied = new Promise((resolve) => waiting.set(`${log.length - 1}/${term}`, resolve));
  return Promise.race([applied, sleep(2000).then(() => [504, { error: 'timeout' }])]);
}

function state() {
  const from = has('compacts') ? commit - (commit % 4) + 1 : has('placeholder') ? 0 : 1;
  const terms = log.slice(from).map((entry) => entry.term);
  if (has('own-names')) return { state: `Role.${role.toUpperCase()}`, raft: { currentTerm: term } };
  const vote = has('clears-vote') && role === 'leader' ? null : votedFor;
  return { role, term, votedFor: vote, commit: has('counts-from-0') ? commit - 1 : commit, log: terms };
}

function handle(path, body) {
  if (path === '/state') return [200, state()];
  if (path === '/vote') return [200, onVote(body)];
  if (path === '/append') return [200, onAppend(body)];
  if (path.startsWith('/get/')) return submit({ op: 'get', key: path.slice('/get/'.length) });
  if (path === '/put' || path === '/cas') return submit({ ...body, op: path.slice(1) });
  return [404, { error: 'no such route' }];
}

async function serve(request, response) {
  let json = '';
  try {
    for await (const chunk of request) json += chunk;
  } catch {
    return;
  }
  const [status, body] = await handle(request.url.split('?')[0], JSON.parse(json || '{}'));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}

postpone();
createServer((request, response) => void serve(request, response)).listen(Number(port), '127.0.0.1');
