/** The wait for a first write and the reads behind a proxy, with one program on real processes and in the simulator. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Op } from '../../harness/contract/event.ts';
import { runTest } from '../../harness/engine/runTest.ts';
import { simulate } from '../../harness/campaign/simulate.ts';
import { itLong, itLongUnless } from '../depth.ts';

/** The first node takes the writes and copies them to the others. `MODE` selects a peculiarity. */
const source = `
const fs = require('node:fs');
const http = require('node:http');
const [role, port, list] = process.argv.slice(2);
const peers = list.split(',');
const mode = process.env.MODE;
const start = Date.now();
let values = {};
async function call(peer, path, body) {
  const response = await fetch('http://' + peer + path, { method: 'POST', body: JSON.stringify(body) });
  return [response.status, await response.json()];
}
async function route(path, body) {
  const isRead = path.startsWith('/get/');
  if (role === 'proxy' && isRead) return call(peers[1], '/value', path.slice(5));
  if (role === 'proxy') return path === '/put' ? call(peers[0], path, body) : [404, {}];
  if (isRead && mode === 'private') process.exit(1);
  if (isRead || path === '/value') return [200, { value: values[isRead ? path.slice(5) : body] ?? null }];
  if (path === '/copy') return [200, (values = body)];
  if (path !== '/put') return [404, {}];
  if (mode === 'crashes') process.exit(7);
  if (mode === 'once' && role === 'leader' && !fs.existsSync('crashed')) {
    fs.writeFileSync('crashed', '');
    process.exit(7);
  }
  if (role !== 'leader' || mode === 'never' || (mode === 'slow' && Date.now() < start + 3000))
    return [503, { error: 'try again', code: 11 }];
  values[body.key] = body.value;
  return [200, { status: 'success' }];
}
http.createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => (text += chunk));
  request.on('end', async () => {
    const [status, body] = await route(request.url, JSON.parse(text || 'null')).catch(() => [504, {}]);
    response.writeHead(status).end(JSON.stringify(body));
  });
}).listen(Number(port));
if (role === 'leader')
  setInterval(() => {
    for (const peer of mode === 'forgets' ? peers.slice(0, 1) : peers) call(peer, '/copy', values).catch(() => {});
  }, 100);
`;

describe("a program's first write and hidden replicas", function () {
  this.timeout(120_000);
  let folder = '';
  before(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-first-write-'))));
  after(() => rmSync(folder, { recursive: true }));

  function program(mode: string, more: object = {}): string {
    const submission = mkdtempSync(join(folder, `${mode}-`));
    const manifest = {
      ...{ name: mode, model: 'leader-follower', durable: false, options: { reads: 'any' } },
      ...{ api: { operations: { cas: null } }, env: { MODE: mode }, run },
      ...more,
    };
    writeFileSync(join(submission, 'node.cjs'), source);
    writeFileSync(join(submission, 'submission.json'), JSON.stringify(manifest));
    return submission;
  }

  const run = ['node', 'node.cjs', '{role}', '{port}', '{peerAddresses}'];
  const short = { seed: 1, timeLimit: 1, rate: 50, faults: 'none' };
  const real = (submission: string): ReturnType<typeof runTest> =>
    runTest({ ...short, submission, out: join(folder, 'runs') });
  const simulated = (submission: string): ReturnType<typeof simulate> =>
    simulate({
      ...short,
      submission,
      seeds: 1,
      jobs: 1,
      shrink: false,
      out: join(folder, 'sim'),
    });

  itLong('starts the clock after a slow election, and keeps the probe out of the history', async () => {
    const result = await real(program('slow'));
    assert.equal(result.valid, true, JSON.stringify([result.problem, result.reasons]));
    const lines = readFileSync(join(result.folder, 'history.jsonl'), 'utf8').trim().split('\n');
    assert.ok(lines.every((line) => (JSON.parse(line) as Op).key !== 'probe'));
  });

  it('does so in the simulator', async () => {
    const { valid, vacuous } = await simulated(program('slow'));
    assert.deepEqual({ valid, vacuous }, { valid: true, vacuous: 0 });
  });

  itLong('gives up on a program whose writes never work', async () => {
    const result = await real(program('never', { readySeconds: 3 }));
    assert.equal(result.valid, 'unknown');
    assert.match(JSON.stringify(result), /try again/);
  });

  itLong('diagnoses a program that the write crashes', async () => {
    const { problem } = await real(program('crashes'));
    assert.match(problem?.explanation ?? '', /exited when it received a request/);
    assert.equal((await simulated(program('crashes'))).failures[0]?.kind, 'crash');
  });

  it('warns of a simulated crash on that write which does not recur', async () => {
    const { caveats } = await simulated(program('once'));
    assert.match(caveats.join(), /a node was restarted because it exited with code 7/);
  });

  for (const [name, test] of Object.entries({ 'real processes': real, 'the simulator': simulated }))
    for (const [mode, valid] of Object.entries({
      correct: true,
      forgets: false,
      private: true,
    }))
      itLongUnless(mode !== 'correct' && (test === simulated || !valid))(
        `finds the ${mode} program behind a proxy ${valid ? 'valid' : 'diverged'} on ${name}`,
        async () => {
          const result = await test(program(mode, { proxy: { run } }));
          assert.equal(result.valid, valid, JSON.stringify(result));
        },
      );
});
