import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { draftManifest } from '../../../harness/engine/init.ts';
import { parseCommand } from '../../../harness/targets/submission/commandText.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

const program = `
  const values = new Map();
  require('node:http').createServer(async (request, response) => {
    let text = '';
    for await (const chunk of request) text += chunk;
    if (request.method === 'GET') return response.end(JSON.stringify({ value: values.get(request.url.slice(5)) ?? null }));
    const { key, value } = JSON.parse(text);
    if (typeof value !== 'string') return response.writeHead(400).end('Failed to parse JSON');
    values.set(key, value);
    response.end();
  }).listen(Number(process.env.PORT), '127.0.0.1');`;

describe('ordeal init', () => {
  const folder = temporaryFolder();

  it('writes a manifest, corrects its mapping, and does not overwrite it', async () => {
    writeFileSync(join(folder(), 'node.cjs'), program);
    const args = [
      'init',
      folder(),
      '--model',
      'eventual',
      '--nodes',
      '1',
      '--in-memory',
      '--run',
      'PORT={port} node node.cjs',
    ];
    const { code, stdout, stderr } = await runCommand(args);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /responded to a write and a read\n[^]*next .* --submission /);
    const manifest = JSON.parse(readFileSync(join(folder(), 'submission.json'), 'utf8')) as Record<
      string,
      unknown
    >;
    assert.deepEqual(manifest, {
      ...{ name: basename(folder()), model: 'eventual', nodes: 1, durable: false, run: ['node', 'node.cjs'] },
      ...{ env: { PORT: '{port}' }, api: { values: 'string' } },
    });
    assert.match((await runCommand(args)).stderr, /exists already\. Use --force/);
  });

  it('rejects a manifest that jepsen would reject', () => {
    assert.throws(
      () => draftManifest('x', { model: 'rafft', run: 'x {prt}' }),
      /did you mean "raft"[^]*did you mean \{port\}/,
    );
  });

  it('splits simple commands like a shell, and passes the rest to sh -c', () => {
    assert.deepEqual(parseCommand(`A='1 2' ./x --b="c d" 'e|f' {peers} G=1`), {
      command: ['./x', '--b=c d', 'e|f', '{peers}', 'G=1'],
      env: { A: '1 2' },
    });
    for (const text of ['cd src && ./x', 'x "$HOME"'])
      assert.deepEqual(parseCommand(text).command, ['sh', '-c', text]);
    assert.throws(() => parseCommand(`x 'y`), /unclosed quote in the command/);
    assert.throws(() => parseCommand('A=1'), /does not contain a program to run/);
  });
});
