/** A simulated program that is stopped gets its time to shut down, as a real one does. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withTemporaryFolder } from '../../../harness/runtime/temporaryFolder.ts';
import { simulateInProcess } from '../campaign/inProcess.ts';

/** It saves its table only a while after SIGTERM. */
const server = `
const fs = require('node:fs');
const [port, file] = process.argv.slice(2);
const table = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : {};
const server = require('node:http').createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => (text += chunk));
  request.on('end', () => {
    const { key = request.url.split(/[/?]/)[2], value } = JSON.parse(text || '{}');
    if (request.method === 'POST') table[key] = value;
    response.end(JSON.stringify({ value: table[key] ?? null }));
  });
});
server.listen(Number(port), '127.0.0.1');
process.on('SIGTERM', () => setTimeout(() => {
  fs.writeFileSync(file, JSON.stringify(table));
  process.exit(0);
}, 1500));`;

const manifest = {
  name: 'saves-late',
  model: 'leader-follower',
  nodes: 1,
  run: ['node', 'server.cjs', '{port}', '{dataDir}/table'],
  api: { operations: { cas: null }, leader: null },
};

const schedule = [{ fault: 'stop', atMs: 1000, durationMs: 100, params: { nodes: ['n1'] } }];

function verdictIn(profile: string): Promise<unknown> {
  return withTemporaryFolder('ordeal-shutdown-', async (folder) => {
    const files = {
      'server.cjs': server,
      'submission.json': JSON.stringify(manifest),
      'schedule.json': JSON.stringify(schedule),
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const settings = { submission: folder, schedule: join(folder, 'schedule.json'), timeLimit: 4, rate: 30 };
    return (await simulateInProcess({ ...settings, profile, seed: 1, seeds: 1 })).valid;
  });
}

describe('a stopped program', () => {
  it('finishes its shutdown before it is restarted', async () => {
    assert.equal(await verdictIn('swarm'), true);
  });
});
