/** A real server whose refusals Ordeal has to learn, or is told about. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Results } from '../../harness/contract/results.ts';
import { runCommand } from '../command.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { temporaryFolder } from './folder.ts';

/** It refuses every second cas that matches, but no probe. */
const server = `
const data = new Map();
let matches = 0;
function serve(path, { key, value, from, to }) {
  if (path.startsWith('/get/')) return [200, { value: data.get(path.slice(5)) ?? null }];
  if (path === '/put') return data.set(key, value), [200, {}];
  if (path !== '/cas') return [404, {}];
  const isMet = (data.get(key) ?? null) === from && (key.startsWith('probe') || matches++ % 2 === 0);
  return isMet ? (data.set(key, to), [200, {}]) : [412, { motivo: key + ' no coincide' }];
}
require('node:http').createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  const [status, body] = serve(request.url.split('?')[0], JSON.parse(text || '{}'));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(process.argv[2]), '127.0.0.1');
`;

describe('a server that refuses a cas which matches', () => {
  const programs = temporaryFolder();
  const runs = folderOfCheckedRuns();

  async function resultsWith(name: string, cas: object): Promise<Results> {
    const folder = join(programs(), name);
    const api = { leader: null, operations: { cas } };
    const manifest = {
      name,
      model: 'raft',
      nodes: 1,
      durable: false,
      run: ['node', 'node.cjs', '{port}'],
      api,
    };
    mkdirSync(folder);
    writeFileSync(join(folder, 'node.cjs'), server);
    writeFileSync(join(folder, 'submission.json'), JSON.stringify(manifest));
    const flags = '--faults none --time-limit 2 --concurrency 1 --seed 1 --json'.split(' ');
    const { stdout } = await runCommand(['jepsen', folder, ...flags, '--out', runs()]);
    return JSON.parse(stdout) as Results;
  }

  it('has no verdict, until the line that the run prints is pasted', async () => {
    const { valid, reasons, gaps } = await resultsWith('learnt', {});
    assert.equal(valid, 'unknown');
    assert.match(reasons[0]!, /assumption that "412 {"motivo":"k\d+ no coincide"}"/);
    const { place, line } = gaps[0]!.toState![0]!;
    assert.equal(place, 'api.operations.cas');
    assert(reasons[1]!.includes('was refused with') && reasons[1]!.includes(line));
    assert.equal((await resultsWith('stated', JSON.parse(`{${line}}`) as object)).valid, false);
  }).timeout(60_000);

  it('is not accused once it has opted out', async () => {
    const { valid, reasons } = await resultsWith('opted-out', { refusals: {} });
    assert.notEqual(valid, false, reasons.join());
  }).timeout(60_000);
});
