import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import type { Manifest } from '../../../harness/contract/submission.ts';
import { conclude } from '../../../harness/init/conclusion.ts';
import { draftOf } from '../../../harness/init/draft.ts';
import { formatJson } from '../../../harness/run/preflight/problem.ts';
import { whyNoNamespaces } from '../../../harness/runtime/netns/machine.ts';
import { parseCommand } from '../../../harness/text/commandText.ts';
import { runCommand, startCommand, type CommandResult } from '../../command.ts';
import { itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { english } from '../../english.ts';
import { assertSpanish } from '../cli/spanish.ts';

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

/** The first node takes writes, and passes them on to `PEERS`. */
const replica = `
  const values = new Map();
  require('node:http').createServer(async (request, response) => {
    let text = '';
    for await (const chunk of request) text += chunk;
    const [, route, key] = request.url.split('/');
    if (!request.url.startsWith('/kv/') && route !== 'copy') return response.writeHead(404).end();
    if (request.method === 'GET') return response.writeHead(values.has(key) ? 200 : 404).end(values.get(key));
    if (request.method !== 'PUT') return response.writeHead(404).end();
    if (route === 'kv' && process.env.ROLE !== 'leader') return response.writeHead(404).end();
    values.set(key, text);
    for (const peer of process.env.PEERS?.split(',') ?? []) await fetch(peer + '/copy/' + key, { method: 'PUT', body: text });
    response.end('stored');
  }).listen(8080);`;

describe('ordeal init with a compose file', () => {
  const folder = temporaryFolder();
  const read = (name: string): string => readFileSync(join(folder(), name), 'utf8');
  const jepsen = (): Promise<CommandResult> =>
    runCommand([
      'jepsen',
      '--submission',
      folder(),
      '--test',
      'write-and-read',
      '--out',
      join(folder(), 'runs'),
    ]);

  function writeProject(source: string, peers: string): void {
    const files = {
      'node.cjs': source,
      Dockerfile: `FROM node\nWORKDIR /app\nRUN touch ${join(folder(), 'ran')}\nCOPY . .\nEXPOSE 8080\nCMD node node.cjs`,
      'compose.yaml': `services:\n  one: { build: ., environment: [ROLE=leader, ${peers}] }\n  two: { build: . }`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder(), name), text);
  }

  it('writes a manifest that jepsen runs', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    writeProject(replica, 'PEERS=http://two:8080');
    const { code, stderr } = await runCommand(['init', folder()]);
    assert.equal(code, 0, stderr);
    const { model, options, durable, api } = JSON.parse(read('submission.json')) as Manifest;
    assert.deepEqual(
      [model, options, durable],
      ['leader-follower', { reads: 'any', failover: 'none' }, false],
    );
    assert.match(JSON.stringify(api), /"writes":"leader".*"write":\{"method":"PUT","path":"\/kv\/\{key\}"/);
    assert.deepEqual(readdirSync(folder()).sort(), [
      'Dockerfile',
      'compose.yaml',
      'node.cjs',
      'submission.json',
    ]);
    const run = await jepsen();
    assert.equal(run.code, 0, run.stdout + run.stderr);
  });

  for (const [name, skips, exit, message] of [
    ['accepts nodes that miss only some writes', 'isNew', 0, /reached n2 only when it was repeated/],
    ['asks for a setup if a node never gets a key', 'true', 3, /never reached n2\. The nodes may need/],
  ] as const)
    itLong(name, async function () {
      if (whyNoNamespaces() !== null) this.skip();
      const source = replica.replace(
        'values.set(key, text);',
        `const isNew = !values.has(key);
        values.set(key, text);
        if (${skips}) return response.end('stored');`,
      );
      writeProject(source, 'PEERS=http://two:8080');
      const { code, stdout, stderr } = await runCommand(['init', folder(), '--in-memory']);
      assert.equal(code, exit, stderr);
      assert.match(stdout + stderr, message);
    });

  itLong('does not take nodes that fail concurrent writes for followers', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    const source = `
      const values = new Map();
      let writes = 0;
      require('node:http').createServer(async (request, response) => {
        let text = '';
        for await (const chunk of request) text += chunk;
        const [, route, key] = request.url.split('/');
        if (!request.url.startsWith('/kv/') && route !== 'copy') return response.writeHead(404).end();
        if (request.method === 'GET') return response.writeHead(values.has(key) ? 200 : 404).end(values.get(key));
        if (request.method !== 'PUT') return response.writeHead(404).end();
        values.set(key, text);
        const before = ++writes;
        if (route === 'copy') return response.end();
        const isFirst = process.env.FIRST !== undefined;
        await new Promise((resolve) => setTimeout(resolve, isFirst ? 50 : 300));
        await fetch('http://' + (isFirst ? 'two' : 'one') + ':8080/copy/' + key, { method: 'PUT', body: text });
        response.writeHead(isFirst || writes === before ? 200 : 409).end('stored');
      }).listen(8080);`;
    writeProject(source, 'FIRST=1');
    writeFileSync(join(folder(), 'compose.yaml'), read('compose.yaml').replace('ROLE=leader, ', ''));
    const { code, stderr } = await runCommand(['init', folder(), '--in-memory']);
    assert.equal(code, 0, stderr);
    assert.equal((JSON.parse(read('submission.json')) as Manifest).model, 'eventual');
  });

  it('without namespaces, starts nothing', async () => {
    writeProject(replica, 'A=1');
    const bin = join(folder(), 'bin');
    mkdirSync(bin);
    writeFileSync(join(bin, 'unshare'), '#!/bin/sh\necho not permitted >&2; exit 1', { mode: 0o755 });
    const env = { ...process.env, PATH: `${bin}:${process.env['PATH']}` };
    const { code, stderr } = await startCommand(['init', folder()], env).ended;
    assert.equal(code, 3, stderr);
    assert.match(stderr, /was not tried[^]*is untested/);
    assert(!existsSync(join(folder(), 'runs')));
  });

  itLong('leaves no mapping if nothing is read back, and points to the page on adapters', async function () {
    if (whyNoNamespaces() !== null) this.skip();
    let calls = 0;
    const outside = createServer(() => calls++).unref();
    await once(outside.listen(0, '127.0.0.1'), 'listening');
    const { port } = outside.address() as AddressInfo;
    const callsOut = `require('node:net').connect(${port}, '127.0.0.1').on('error', () => {});`;
    writeProject(callsOut + replica.replace("!== 'PUT'", "!== 'PATCH'"), 'A=1');
    const { code, stderr } = await runCommand(['init', folder()]);
    assert.equal(code, 3, stderr);
    outside.close();
    assert.equal(calls, 0, 'the trial reached this machine');
    assert.match(stderr, /no written value could be read back[^]*adapters\.md.* --force/);
    const { api, client } = JSON.parse(read('submission.json')) as Manifest;
    assert.deepEqual([api, client], [undefined, undefined]);
  });

  it('asks for a setup if the nodes stay apart', () => {
    const manifest = { name: 'x', model: 'eventual', nodes: 2, run: ['x'] };
    const draft = { manifest, settings: {}, sources: [], steps: [], notes: [] };
    const joined = {
      kind: 'mapped',
      api: {},
      slowestMs: 1,
      writers: [1, 2],
      readers: [1, 2],
      behind: [],
      refusesClearly: true,
      hasTraffic: true,
      losesData: false,
    } as const;
    const gaps = [{}, { readers: [1], behind: [2] }, { readers: [1], hasTraffic: false }].map(
      (change) => conclude(draft, { ...joined, ...change }).gap,
    );
    assert.deepEqual(gaps, [undefined, 'setup', 'setup']);
    assert.deepEqual(conclude(draft, joined).manifest.api, {});
  });
});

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
      ...{ env: { PORT: '{port}' }, api: { values: 'string', operations: { delete: null } } },
    });
    assert.match((await runCommand(args)).stderr, /exists already\. Use --force/);
  });

  itLong('takes the model from a built-in API, and says so in Spanish', async () => {
    const source = program
      .replace('slice(5)', 'split(/[/?]/)[2]')
      .replace(
        "let text = '';",
        "if (!request.url.startsWith('/client_')) return response.writeHead(404).end(); $&",
      );
    writeFileSync(join(folder(), 'node.cjs'), source);
    const flags = ['--language', 'es', '--nodes', '1', '--in-memory', '--run', 'PORT={port} node node.cjs'];
    const { code, stdout, stderr } = await runCommand(['init', folder(), ...flags]);
    assert.equal(code, 0, stderr);
    assertSpanish(stdout + stderr);
    const { model, options, api } = JSON.parse(
      readFileSync(join(folder(), 'submission.json'), 'utf8'),
    ) as Manifest;
    assert.deepEqual([model, options, api], ['quorum', undefined, { values: 'string' }]);
  });

  itLong('sends null to a program that requires causal metadata, even in reads', async () => {
    const source = `
      const values = new Map();
      require('node:http').createServer(async (request, response) => {
        let text = '';
        for await (const chunk of request) text += chunk;
        if (!request.url.startsWith('/kv/')) return response.writeHead(404).end();
        const fields = text.startsWith('{') ? JSON.parse(text) : {};
        if (fields['causal-metadata'] !== null) return response.writeHead(400).end();
        if (request.method !== 'GET') values.set(request.url, fields['value']);
        response.writeHead(values.has(request.url) ? 200 : 404).end(JSON.stringify({ value: values.get(request.url) }));
      }).listen(Number(process.argv[2]), '127.0.0.1');`;
    writeFileSync(join(folder(), 'node.cjs'), source);
    const flags = ['--nodes', '1', '--in-memory', '--run', 'node node.cjs {port}'];
    const { code, stdout, stderr } = await runCommand(['init', folder(), ...flags]);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /read: GET \/kv\/\{key\} \{"causal-metadata":null\}\n.*clients always send/);
    const out = join(folder(), 'runs');
    const run = await runCommand([
      'jepsen',
      '--submission',
      folder(),
      '--test',
      'write-and-read',
      '--out',
      out,
    ]);
    assert.equal(run.code, 0, run.stdout + run.stderr);
  });

  it('takes the model from the script that the command runs', () => {
    writeFileSync(join(folder(), 'plain.py'), 'store = {}');
    writeFileSync(join(folder(), 'main.py'), 'import raft');
    writeFileSync(join(folder(), 'raft.py'), 'voted_for = commit_index = None');
    const modelOf = (script: string): string =>
      draftOf(folder(), { run: `python3 ${script}` }).manifest.model;
    assert.deepEqual([modelOf('plain.py'), modelOf('main.py')], ['eventual', 'raft']);
  });

  it('takes the model from a Raft library, but not from a mention of one', () => {
    const modelOf = (name: string, source: string): string => {
      writeFileSync(join(folder(), name), source);
      return draftOf(folder(), { run: `start ${name}` }).manifest.model;
    };
    assert.equal(modelOf('kv.go', '// Gossip, unlike hashicorp/raft.'), 'eventual');
    assert.equal(modelOf('kv.go', 'import "github.com/hashicorp/raft"'), 'raft');
    assert.equal(modelOf('kv.go', 'import "go.etcd.io/raft/v3"'), 'raft');
    assert.equal(modelOf('kv.go', ''), 'eventual');
    assert.equal(modelOf('kv.py', 'import os\nfrom pysyncobj import SyncObj'), 'raft');
  });

  it('writes the brackets of a shell command as they were typed', () => {
    const manifest = { run: ['sh', '-c', 'if [ -d x ]; then start; fi'], ports: [[1], []] };
    assert.equal(
      formatJson(manifest),
      '{ "run": ["sh", "-c", "if [ -d x ]; then start; fi"], "ports": [[1], []] }',
    );
  });

  it('names constant causal metadata if a read that carries it fails', () => {
    const failureAfter = (exchange: string): string => {
      const findings = { kind: 'unmapped', step: 'read', exchanges: [exchange], unfinished: [] } as const;
      return String(english(conclude(draftOf('x', { run: 'x {port}' }), findings).failure));
    };
    assert.match(failureAfter('GET /a {"causal-metadata":null} → 503'), /"causal-metadata" as a constant/);
    assert.doesNotMatch(failureAfter('GET /a → 503 {"causal-metadata":null}'), /constant/);
  });

  it('rejects a manifest that jepsen would reject', () => {
    assert.throws(
      () => draftOf('x', { model: 'rafft', run: 'x {prt}' }),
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
