/** A store whose nodes divide the keys, in virtual time. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeId } from '../../../../harness/base/ids.ts';
import { campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import { KeyOwners } from '../../../../harness/run/leader/keyOwners.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { simulateInProcess } from '../../campaign/inProcess.ts';
import { api } from './stores.ts';

/** Each key has one owner, and no copy. If it `moves`, the next node takes it after five seconds without the owner's heartbeat. */
const shard = `
const http = require('node:http');
const [mode, id, port, list] = process.argv.slice(2);
const [self, table, heard] = [Number(id) - 1, {}, [Date.now(), Date.now(), Date.now()]];
setInterval(() => list.split(',').forEach((peer) =>
  http.get({ host: '127.0.0.1', port: peer, path: '/beat/' + self }, (reply) => reply.resume()).on('error', () => {})), 500);
function owns(key) {
  const owner = [...key].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % 3;
  return owner === self || (mode === 'moves' && (owner + 1) % 3 === self && Date.now() - heard[owner] > 5000);
}
http.createServer(async (request, response) => {
  let text = '';
  try { for await (const chunk of request) text += chunk; } catch { return; }
  const reply = (status, json = {}) => response.writeHead(status).end(JSON.stringify(json));
  const [, route, asked] = request.url.split('?')[0].split('/');
  if (route === 'beat') return reply(200, (heard[asked] = Date.now()));
  if (route !== 'get' && route !== 'put') return reply(404);
  const { key = asked, value } = JSON.parse(text || '{}');
  if (!owns(key)) return reply(421);
  if (route === 'put') return reply(200, { value: (table[key] = value) });
  return key in table ? reply(200, { value: table[key] }) : reply(404);
}).listen(port, '127.0.0.1');`;

describe('taking away each node of a sharded store', () => {
  const folder = temporaryFolder();

  function runOf(mode: string) {
    writeFileSync(join(folder(), 'node.cjs'), shard);
    const run = ['node', 'node.cjs', mode, '{id}', '{port}', '{peerPorts}'];
    const manifest = {
      name: mode,
      model: 'leader-follower',
      options: { reads: 'any' },
      durable: false,
      run,
      api,
    };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const load = { rate: 20, timeLimit: 6, faultInterval: 1000, guarantee: 'linearizable' };
    return simulateInProcess({ submission: folder(), profile: 'failover', seed: 1, seeds: 1, ...load });
  }

  it('does not take a write to another shard for a takeover, and says that none came', async () => {
    const result = await runOf('stays');
    assert.deepEqual(
      [result.valid, result.failover],
      [true, { leaderChanges: 0, isLeaderUnknown: true, untested: 'kept-keys', awaySeconds: 30 }],
    );
    assert.match(
      campaignSummary(result),
      /no key of an absent node was seen to be written elsewhere in 30 s/,
    );
  });

  it('waits until one of its keys is written elsewhere', async () => {
    const { valid, failover } = await runOf('moves');
    assert.equal(valid, false);
    assert.ok(
      failover!.servedWithinMs! > 4000 && failover!.servedWithinMs! < 6000,
      `${failover!.servedWithinMs} ms`,
    );
  });
});

describe('the owners of keys', () => {
  /** `1a` is a write of a that n1 accepted, and `1a!` one that it refused. */
  function isSharded(writes: string): boolean {
    const owners = new KeyOwners();
    for (const [node, key, refused] of writes.split(' '))
      owners.onWrite(nodeId(Number(node)), key!, refused === undefined);
    return owners.isSharded;
  }

  it('are several if nodes keep their keys, and refuse those of others', () => {
    assert.ok(isSharded('1a 1b! 2b 2a! 1a 1b! 2b'));
    assert.ok(isSharded('1a 1a 1b! 2b 2b 2c! 3c 3c 3d! 1d'), 'one key at a time');
  });

  for (const [what, writes] of Object.entries({
    'one leader': '1a 1b 2a! 1a 2b! 1b 3a! 1a 1b',
    'leaders that change': '1a 1b 2a! 1a! 2a 1b! 2b 2a! 1a 2b! 1b 1a! 2a 2b',
    'clients that keep to their node and key': '1a 2b 1a 2b 1a 2b 1a 2b',
    'nodes that accept any key, but sometimes time out': '1a 2b 2a! 1b 2a 1a! 2b 1a 2b! 1b 2a',
  }))
    it(`are not several with ${what}`, () => assert.ok(!isSharded(writes)));
});
