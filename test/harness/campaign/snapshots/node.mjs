// A Raft with snapshots. MISTAKE plants one mistake; SNAPSHOT is the number of entries between snapshots.
// With SHOWS_LOG, its state has the log. BUSY is the number of idle steps that each rejection costs, in real time.
import dgram from 'node:dgram';
import fs from 'node:fs';
import http from 'node:http';

const [me, file] = [+process.argv[2], `${process.argv[4]}/state`];
// Each is PORT or HOST:PORT.
const places = process.argv[3].split(',').map((place) => {
  const [port, host = '127.0.0.1'] = place.split(':').reverse();
  return [Number(port), host];
});
const { BUSY = 0, MISTAKE, SHOWS_LOG, SNAPSHOT = 8 } = process.env;
const peers = places.map((_, at) => at + 1).filter((id) => id !== me);
// `log` holds the entries after index `base`.
const s = fs.existsSync(file)
  ? JSON.parse(fs.readFileSync(file, 'utf8'))
  : { term: 0, vote: null, base: 0, log: [], image: { index: 0, term: 0, data: {} } };
let [role, commit, data] = ['follower', s.image.index, { ...s.image.data }];
let votes, next, match, timer;
const waiting = new Map();
const socket = dgram.createSocket('udp4');

const last = () => s.base + s.log.length;
const termAt = (index) =>
  s.log[index - s.base - 1]?.term ?? (index === s.image.index ? s.image.term : undefined);
const send = (to, body) =>
  socket.send(JSON.stringify({ ...body, from: me, term: s.term }), ...places[to - 1]);
const isMajority = (count) => 2 * count > places.length;

function save() {
  const fd = fs.openSync(`${file}.new`, 'w');
  fs.writeSync(fd, JSON.stringify(s));
  fs.fsyncSync(fd);
  fs.closeSync(fd);
  fs.renameSync(`${file}.new`, file);
}

/** The end of the log, for elections. A tail that contradicts the snapshot does not count. */
function tip() {
  return termAt(s.image.index) === s.image.term
    ? { index: last(), at: termAt(last()) }
    : { index: s.image.index, at: s.image.term };
}

function wait() {
  clearTimeout(timer);
  timer = setTimeout(
    () => {
      wait();
      if (role === 'leader') return;
      if (MISTAKE === 'two-terms' && s.term >= 2) return;
      [role, s.vote, votes] = ['candidate', me, new Set([me])];
      s.term++;
      save();
      for (const peer of peers) send(peer, { type: 'vote', ...tip() });
    },
    400 + 400 * Math.random(),
  );
}

function replicate(peer) {
  const index = next[peer] - 1;
  if (index >= s.image.index)
    return send(peer, {
      type: 'append',
      index,
      at: termAt(index),
      commit,
      entries: s.log.slice(index - s.base).slice(0, 50),
    });
  send(peer, { type: 'install', image: s.image });
}

function propose(op, respond) {
  s.log.push({ term: s.term, op });
  save();
  if (respond) waiting.set(`${s.term} ${last()}`, respond);
  peers.forEach(replicate);
}

function commitTo(index) {
  while (commit < index) {
    const { term, op } = s.log[commit++ - s.base];
    const mismatch = op.f === 'cas' && (data[op.key] ?? null) !== op.from;
    if (op.f === 'put' || (op.f === 'cas' && !mismatch)) data[op.key] = op.value ?? op.to;
    waiting.get(`${term} ${commit}`)?.(mismatch ? 409 : 200, { value: data[op.key] ?? null });
  }
  if (commit - s.image.index < SNAPSHOT) return;
  s.image = { index: commit, term: termAt(commit), data: { ...data } };
  [s.log, s.base] = [s.log.slice(commit - s.base), commit];
  save();
}

const handlers = {
  vote({ from, index, at }) {
    if ((s.vote ?? from) !== from || (at - tip().at || index - tip().index) < 0) return;
    s.vote = from;
    save();
    wait();
    send(from, { type: 'granted' });
  },
  granted({ from }) {
    if (role !== 'candidate' || !isMajority(votes.add(from).size)) return;
    if (termAt(s.image.index) !== s.image.term) [s.log, s.base] = [[], s.image.index];
    [role, next, match] = ['leader', {}, {}];
    for (const peer of peers) [next[peer], match[peer]] = [last() + 1, 0];
    propose({ f: 'nothing' });
  },
  append({ from, index, at, entries, commit: known }) {
    if (index < s.image.index) return send(from, { type: 'ack', index: s.image.index });
    if (termAt(index) !== at) return send(from, { type: 'reject', index: commit });
    for (const entry of entries)
      if (termAt(++index) !== entry.term) s.log.splice(index - s.base - 1, Infinity, entry);
    if (entries.length > 0) save();
    commitTo(Math.min(known, index));
    send(from, { type: 'ack', index });
  },
  install({ from, image }) {
    if (image.index > commit) {
      const rest = termAt(image.index) === image.term ? s.log.slice(image.index - s.base) : [];
      if (MISTAKE !== 'stale-tail-kept' || last() < image.index) [s.log, s.base] = [rest, image.index];
      [s.image, commit, data] = [image, image.index, { ...image.data }];
      save();
    }
    send(from, { type: 'ack', index: image.index });
  },
  ack({ from, index }) {
    if (role !== 'leader') return;
    match[from] = Math.max(match[from], index);
    next[from] = match[from] + 1;
    if (termAt(index) === s.term && isMajority(1 + peers.filter((peer) => match[peer] >= index).length))
      commitTo(index);
  },
  reject({ from, index }) {
    for (let left = Number(BUSY); left > 0; left--);
    if (role === 'leader') next[from] = Math.max(match[from], index) + 1;
  },
};

socket
  .on('error', () => {})
  .on('message', (bytes) => {
    const message = JSON.parse(bytes);
    if (message.term > s.term) {
      [s.term, s.vote, role] = [message.term, null, 'follower'];
      save();
    }
    if (message.term < s.term) return send(message.from, { type: 'newer' });
    if (['append', 'install'].includes(message.type)) {
      role = 'follower';
      wait();
    }
    handlers[message.type]?.(message);
  })
  .bind(...places[me - 1]);

http
  .createServer((request, response) => {
    const respond = (status, body = {}) => response.writeHead(status).end(JSON.stringify(body));
    const [, f, key] = request.url.split('/');
    let text = '';
    request
      .on('data', (part) => (text += part))
      .on('end', () => {
        const log = SHOWS_LOG && { logFrom: s.base + 1, log: s.log.map(({ term }) => term) };
        if (f === 'state') respond(200, { role, term: s.term, votedFor: s.vote, commit, ...log });
        else if (!['get', 'put', 'cas'].includes(f)) respond(404);
        else if (role !== 'leader') respond(421);
        else propose({ f, key, ...JSON.parse(text || '{}') }, respond);
      });
  })
  .listen(...places[me - 1]);

setInterval(() => role === 'leader' && peers.forEach(replicate), 120);
wait();
