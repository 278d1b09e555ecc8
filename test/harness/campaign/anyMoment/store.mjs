// A fixed leader that acknowledges a write once it has saved it, and copies its log to the followers in the background.
// WAY says how a node saves its log. With MISTAKE=starts-anywhere, a follower with an empty log starts it wherever the leader is.
import fs from 'node:fs';
import { createServer } from 'node:http';

const [isLeader, port, peerUrls, folder] = process.argv.slice(2);
const { WAY = 'append', MISTAKE } = process.env;
const path = `${folder}/log`;
const lines = fs.existsSync(path) ? fs.readFileSync(path, 'utf8').split('\n').slice(0, -1) : [];
const log = lines.map((line) => JSON.parse(line));
let start = 0;
const last = () => log.at(-1)?.index ?? start;

function sync(name) {
  const descriptor = fs.openSync(name, 'r');
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
}

function save(entries, reply) {
  const textOf = (some) => some.map((entry) => `${JSON.stringify(entry)}\n`).join('');
  log.push(...entries);
  if (WAY.startsWith('rename')) {
    fs.writeFileSync(`${path}.new`, textOf(log));
    if (WAY === 'rename') sync(`${path}.new`);
    fs.renameSync(`${path}.new`, path);
    sync(folder);
    return reply();
  }
  fs.appendFileSync(path, textOf(entries));
  if (WAY === 'append') sync(path);
  reply();
  if (WAY === 'append-replies-first') sync(path);
}

async function replicate(url) {
  // A follower is assumed to be up to date until it says otherwise.
  for (let next = last() + 1; ; await new Promise((resolve) => setTimeout(resolve, 100))) {
    const body = JSON.stringify({ after: next - 1, entries: log.slice(next - 1) });
    next = last() + 1;
    try {
      const response = await fetch(`${url}/entries`, {
        method: 'POST',
        body,
        signal: AbortSignal.timeout(300),
      });
      next = (await response.json()).last + 1;
    } catch {
      // The next response says where to go on.
    }
  }
}

function accept({ after, entries }, respond) {
  if (log.length === 0 && MISTAKE === 'starts-anywhere') start = after;
  const fresh = entries.filter(({ index }) => index > last());
  if (fresh[0]?.index !== last() + 1) return respond(200, { last: last() });
  save(fresh, () => respond(200, { last: last() }));
}

function handle({ url }, body, respond) {
  if (url === '/entries') return accept(body, respond);
  if (url.startsWith('/get/'))
    return respond(200, { value: log.findLast(({ key }) => url === `/get/${key}`)?.value ?? null });
  if (url !== '/put') return respond(404, { error: 'no such route' });
  if (isLeader !== '1') return respond(421, { error: 'not the leader' });
  save([{ index: last() + 1, key: body.key, value: body.value }], () => respond(200, {}));
}

// A kill may have left entries that were written but not synced.
if (log.length > 0) sync(path);
if (isLeader === '1') for (const url of JSON.parse(peerUrls)) void replicate(url);
createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => (text += chunk));
  request.on('end', () =>
    handle(request, JSON.parse(text || '{}'), (status, body) => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    }),
  );
}).listen(Number(port));
