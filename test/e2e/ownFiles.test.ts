/** Real runs of programs that do not come back after a kill. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runTest, type RunResult } from '../../harness/index.ts';
import { itLong } from '../depth.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

/** A store that runs `onRestart` if it finds its file, and can use `id` and `load`. */
const store = (onRestart: string): string => `
  const fs = require('node:fs');
  const [id, port] = process.argv.slice(2);
  const load = () => { throw new Error('bad record in the file of ' + 'abc'[id - 1]); };
  const table = {};
  if (fs.existsSync('table')) { ${onRestart} }
  fs.writeFileSync('table', 'kept');
  require('node:http').createServer(async (request, response) => {
    let text = '';
    for await (const chunk of request) text += chunk;
    const [, route, asked] = request.url.split('?')[0].split('/');
    if (route === 'get') return response.end(JSON.stringify({ value: table[asked] ?? null }));
    if (route !== 'put') return response.writeHead(404).end();
    const { key, value } = JSON.parse(text);
    table[key] = value;
    fs.appendFileSync('table', '.');
    response.end('{}');
  }).listen(port, '127.0.0.1');`;

describe('a program that exits at every restart', function () {
  this.timeout(180_000);
  const folder = folderOfCheckedRuns();

  function run(onRestart: string, fields: object = {}): Promise<RunResult> {
    const command = ['node', 'node.cjs', '{id}', '{port}'];
    const manifest = { name: 'store', model: 'eventual', nodes: 1, run: command, ...fields };
    writeFileSync(join(folder(), 'node.cjs'), store(onRestart));
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const options = { submission: folder(), out: join(folder(), 'runs'), seed: 1, rate: 20 };
    return runTest({ ...options, faults: ['kill'], timeLimit: 2, faultInterval: 0.5 });
  }

  it('fails if its files are the cause, and keeps them', async () => {
    const { valid, internalFailure, warnings, folder: stored } = await run('load();');
    assert.deepEqual([valid, internalFailure?.failedOnFiles], [false, ['n1']]);
    assert.match(internalFailure!.explanation, /^n1 exits .*: Error: bad record in the file of a\n/);
    assert.doesNotMatch(warnings.join('\n'), /bad record/);
    assert.match(readFileSync(join(stored, 'nodes/n1/copy/table'), 'utf8'), /^kept\.+$/);
    assert.doesNotMatch(readdirSync(join(stored, 'nodes/n1')).join(' '), /kept/);
  });

  itLong('fails if it listens before it loads them', async () => {
    const { internalFailure } = await run('setTimeout(load, 300);');
    assert.deepEqual(internalFailure?.failedOnFiles, ['n1']);
  });

  itLong('does not fail if it is not durable', async () => {
    assert.equal((await run('load();', { durable: false })).internalFailure, undefined);
  });
});
