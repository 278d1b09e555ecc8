/** `jepsen --system`: real databases, and a user-defined system. */
import assert from 'node:assert/strict';
import { chmodSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Results } from '../../harness/contract/results.ts';
import { installProblem } from '../../harness/targets/database/installed.ts';
import { redis } from '../../harness/targets/database/redis/index.ts';
import { runCommand, startCommand, type CommandResult } from '../command.ts';
import { itLong } from '../depth.ts';
import { eventually } from '../eventually.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { needs } from '../programs.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';
import { processesWith, type FoundProcess } from './processes.ts';

/** A stand-in for the manual's `my-server`: a single in-memory node. */
const server = `#!${process.execPath}
const [, , , listen] = process.argv;
const [host, port] = listen.split(':');
const values = new Map();
require('node:http').createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  if (request.method === 'PUT') values.set(request.url, text);
  response.end(values.get(request.url) ?? 'null');
}).listen(Number(port), host);
`;

describe('a database under test', () => {
  const folder = folderOfCheckedRuns();
  const run = (args: readonly string[]): Promise<CommandResult> =>
    runCommand(['jepsen', ...args, '--out', join(folder(), 'runs'), '--json']);

  it('can be defined as the manual shows', async () => {
    const described = readFileSync('test/examples/system/index.js', 'utf8');
    const programs = join(folder(), 'bin');
    mkdirSync(programs);
    writeFileSync(join(programs, 'my-server'), server);
    chmodSync(join(programs, 'my-server'), 0o755);
    writeFileSync(join(folder(), 'index.mjs'), described);
    const path = process.env['PATH'];
    process.env['PATH'] = `${programs}:${path}`;
    try {
      const plan = ['--nodes', '1', '--faults', 'none', '--time-limit', '2', '--network', 'loopback'];
      const { code, stdout, stderr } = await run(['--system', folder(), ...plan]);
      assert.equal(code, 0, stdout + stderr);
      const { operations, repro, warnings } = JSON.parse(stdout) as Results;
      assert.ok(operations.ok > 0, JSON.stringify(operations));
      assert.match(repro, /--system .* --network loopback/);
      assert.match(warnings.join(), /no partitions were injected/);
    } finally {
      process.env['PATH'] = path;
    }
  });

  it('lists the fields that its definition lacks', async () => {
    writeFileSync(join(folder(), 'index.js'), 'module.exports = { name: "half", port: 1 };');
    const { code, stderr } = await run(['--system', folder()]);
    assert.equal(code, 254);
    assert.match(stderr, /missing fields: workloads, claim, command, connect, close, operations/);
  });

  describe('Redis', () => {
    before(function () {
      needsNamespaces(this);
      const line = installProblem(redis);
      needs(this, line === null ? [] : [line]);
    });

    it('loses writes acknowledged by a partitioned primary, keeps its data as evidence, and leaves no processes', async () => {
      const { code, stdout, stderr } = await run([
        ...['--system', 'redis', '--time-limit', '2', '--seed', '1'],
        ...['--schedule', 'test/samples/primary-cut-off-until-replaced.json'],
      ]);
      assert.equal(code, 1, stdout + stderr);
      const { figures, folder: made } = JSON.parse(stdout) as Results & { readonly folder: string };
      assert.ok((figures?.lost ?? 0) > 0);
      assert.deepEqual(readdirSync(join(made, 'nodes', 'n1')).sort(), ['data', 'stderr.log', 'stdout.log']);
      assert.deepEqual(processesWith(folder()), []);
    });

    itLong('runs without network namespaces, and leaves no data after a pass', async () => {
      const plan = ['--network', 'loopback', '--faults', 'none', '--time-limit', '2'];
      const { code, stdout, stderr } = await run(['--system', 'redis', ...plan]);
      assert.equal(code, 0, stdout + stderr);
      const { folder: made } = JSON.parse(stdout) as { readonly folder: string };
      assert.deepEqual(readdirSync(join(made, 'nodes', 'n1')).sort(), ['stderr.log', 'stdout.log']);
    });

    itLong('leaves no processes when the run is killed', async () => {
      const out = join(folder(), 'runs');
      const { child, ended } = startCommand([
        'jepsen',
        '--system',
        'redis',
        '--time-limit',
        '100',
        '--out',
        out,
      ]);
      const left = (): number => processesWith(out).filter(({ pid }) => pid !== child.pid).length;
      const isServer = ({ commandLine }: FoundProcess): boolean => commandLine.includes('redis-server');
      await eventually('servers', () => processesWith(out).filter(isServer).length >= 3);
      child.kill('SIGKILL');
      await ended;
      await eventually('all processes to exit', () => left() === 0);
    });
  });
});
