import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Results } from '../../harness/contract/results.ts';
import { freePort } from '../../harness/runtime/process/freePort.ts';
import { commandLine } from '../command.ts';
import { temporaryFolder } from '../e2e/folder.ts';
import { processesWith } from '../e2e/processes.ts';
import { nodeOn } from './run.ts';

/** A register behind a shell, with a child that leaves the process group and would keep the port after a kill. */
const server = `
if (process.argv[4] === undefined) {
  require('node:child_process').spawn(process.execPath, [...process.argv.slice(1), 'child'], { detached: true });
} else {
  const fs = require('node:fs');
  require('node:http').createServer((request, response) => {
    const [, key, value] = request.url.split('/');
    if (value !== undefined) fs.appendFileSync(key, '\\n' + value);
    response.end(fs.existsSync(key) ? fs.readFileSync(key, 'utf8').split('\\n').at(-1) : 'null');
  }).listen(Number(process.argv[3]), process.argv[2]);
}`;

const definition = (port: number): string => `
const get = async (url) => (await fetch(url)).json();
module.exports = {
  name: 'toy', port: ${port}, workloads: ['register'], claim: () => ({ guarantees: ['linearizable'], because: '' }),
  command: ({ address, port }) => ['sh', '-c', '"$@"; exit', 'sh', process.execPath, __dirname + '/server.cjs', address, String(port)],
  connect: ({ address, port }) => 'http://' + address + ':' + port + '/', close() {},
  operations: { read: (url, { key }) => get(url + key), write: (url, { key, value }) => get(url + key + '/' + value) },
};`;

describe('on macOS', () => {
  const folder = temporaryFolder();
  const jepsen = (...flags: readonly string[]): ReturnType<typeof nodeOn> =>
    nodeOn('macos', [commandLine, 'jepsen', ...flags, '--out', join(folder(), 'runs')]);

  async function toy(): Promise<string> {
    writeFileSync(join(folder(), 'server.cjs'), server);
    writeFileSync(join(folder(), 'toy.cjs'), definition(await freePort()));
    return join(folder(), 'toy.cjs');
  }

  it('kills and pauses reach a process that left its group', async () => {
    const schedule = ['pause', 'kill'].map((fault, at) => ({
      fault,
      atMs: 300 + 700 * at,
      durationMs: 500,
      params: { nodes: ['n1'] },
    }));
    writeFileSync(join(folder(), 'schedule.json'), JSON.stringify(schedule));
    const flags = ['--schedule', join(folder(), 'schedule.json'), '--time-limit', '3', '--seed', '1'];
    const { status, stdout, stderr } = jepsen('--system', await toy(), ...flags, '--json');
    assert.equal(status, 0, stdout + stderr);
    const { faults, warnings } = JSON.parse(stdout) as Results;
    assert.deepEqual([faults['kill']?.effective, faults['pause']?.effective], [true, true]);
    assert.deepEqual(
      warnings.filter((warning) => !warning.includes('loopback')),
      [],
    );
    assert.deepEqual(processesWith(folder()), []);
  });

  it('a cluster that needs more loopback addresses says how to add them', async () => {
    const { status, stderr } = jepsen('--system', await toy(), '--nodes', '2');
    assert.equal(status, 254, stderr);
    assert.match(stderr, /sudo ifconfig lo0 alias 127\.0\.0\.2 up/);
  });

  for (const flags of ['--sandbox', '--faults clock'])
    it(`${flags} says that it needs Linux`, () => {
      const { status, stderr } = jepsen(
        '--submission',
        'test/submissions/eventual-node',
        ...flags.split(' '),
      );
      assert.equal(status, 254, stderr);
      assert.match(stderr, /needs? Linux/);
    });

  it('user-installed Python packages are located by querying Python', () => {
    const base = join(folder(), 'Library/Python/3.12');
    mkdirSync(base, { recursive: true });
    writeFileSync(join(folder(), 'python3'), '#!/bin/sh\necho "$HOME/Library/Python/3.12"', { mode: 0o755 });
    const script = `const { userPackages } = await import('./harness/runtime/sandbox/userPackages.ts');
      process.env.PATH = process.argv[1];
      process.stdout.write(userPackages({}, process.argv[1]).PYTHONUSERBASE);`;
    assert.equal(
      nodeOn('macos', ['--import', 'tsx', '--input-type=module', '-e', script, folder()]).stdout,
      base,
    );
  });
});
