import assert from 'node:assert/strict';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { withFiles } from '../guests/python/running.ts';

/** Sends its peer the time, over UDP and TCP. It throws if a number comes again, at least `lateMs` after it was sent. */
const source = `
const [index, addresses, port, watched, lateMs] = process.argv.slice(2);
const places = addresses.split(',').map((address) => address.split(':'));
const [peerHost, peerPort] = places[1 - index];
const seen = new Set();
const receiver = (protocol) => (bytes) => {
  if (protocol !== watched) return;
  for (const time of String(bytes).trim().split(' ')) {
    if (seen.has(time) && Date.now() - time >= Number(lateMs)) throw new Error('a duplicate');
    seen.add(time);
  }
};
const udp = require('dgram').createSocket('udp4').on('message', receiver('udp'));
udp.bind(Number(places[index][1]));
require('net').createServer((socket) => socket.on('data', receiver('tcp'))).listen(Number(places[index][1]));
let left = 40;
const timer = setInterval(() => {
  if (--left === 0) clearInterval(timer);
  udp.send(Date.now() + ' ', Number(peerPort), peerHost);
  require('net').connect(Number(peerPort), peerHost).on('error', () => {}).end(Date.now() + ' ');
}, 20);
require('http').createServer((_, response) => response.end('{"value": 0}')).listen(Number(port));
`;

function seesDuplicate(protocol: 'udp' | 'tcp', lateMs: number, fields: object): Promise<boolean> {
  const run = ['node', 'node.cjs', '{index}', '{allAddresses}', '{port}', protocol, String(lateMs)];
  const manifest = { name: 'pinger', model: 'crdt', nodes: 2, peerPort: 7000, run, ...fields };
  return withFiles(
    { 'node.cjs': source, 'submission.json': JSON.stringify(manifest) },
    async (submission) => {
      const options = { seed: 10, seeds: 3, jobs: 1, timeLimit: 1, rate: 2, concurrency: 1, faults: 'none' };
      const { seeds, failures } = await simulate({ ...options, submission, profile: 'partition' });
      assert.equal(seeds, options.seeds);
      const crashes = failures.filter(({ kind }) => kind === 'crash');
      for (const { explanation } of crashes) assert.match(explanation, /a duplicate/);
      return crashes.length > 0;
    },
  );
}

describe("a campaign of a user's program", () => {
  it('duplicates datagrams, also late, if the manifest allows it', async () => {
    assert.equal(await seesDuplicate('udp', 700, { duplicates: true }), true);
  });

  it('duplicates none by default', async () => {
    assert.equal(await seesDuplicate('udp', 0, {}), false);
  });

  it('never duplicates TCP', async () => {
    assert.equal(await seesDuplicate('tcp', 0, { duplicates: true }), false);
  });
});
