/** A guest must observe what it would observe under Node itself. Each program runs in both, and must print the same. */
import assert from 'node:assert/strict';
import { createHook } from 'node:async_hooks';
import { EventEmitter } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { close, refuseFor, stopRefusingFor } from '../../../harness/guests/javascript/closedList.ts';
import type { Machine } from '../../../harness/guests/machine.ts';
import { SharedObjects } from '../../../harness/guests/javascript/sharedObjects.ts';
import { eventually } from '../../eventually.ts';
import { printedByNode, printedInSimulator, simulated } from './javascriptRuns.ts';

describe('a JavaScript guest', () => {
  let scratch = '';
  before(() => (scratch = mkdtempSync(join(tmpdir(), 'ordeal-guest-'))));
  after(() => rmSync(scratch, { recursive: true }));
  const written = (name: string, source: string): string => {
    writeFileSync(join(scratch, name), source);
    return join(scratch, name);
  };

  const networked = ['web.mjs', 'sockets.mjs', 'connections.mjs', 'http2.mjs'];
  const local = ['eventLoop.cjs', 'files.mjs', 'modules.mjs', 'pidFile.cjs', 'realms.mjs'];
  for (const script of [...local, ...networked])
    it(`prints what Node prints: ${script}`, async () => {
      const expected = await printedByNode(script);
      assert.match(expected, /\ndone\n$/);
      assert.equal(await printedInSimulator(script), expected);
    });

  for (const script of networked)
    it(`repeats a seed exactly after another, without a real socket or timer: ${script}`, async () => {
      const real = new Set<string>();
      const timers = new Set<number>();
      const hook = createHook({
        init: (id, type) => (type === 'Timeout' ? timers.add(id) : real.add(type)),
        destroy: (id) => void timers.delete(id),
        before: (id) => timers.has(id) && real.add('FIRED'),
      });
      const first = await simulated([script]);
      hook.enable();
      assert.notEqual((await simulated([script], 2)).hash, first.hash);
      await new Promise(setImmediate);
      hook.disable();
      assert.equal(timers.size, 0);
      assert.deepEqual(await simulated([script]), first);
      assert.deepEqual(
        [...real].filter((type) => /^(FIRED|TCP|UDP|GETADDR|QUERY)/.test(type)),
        [],
      );
    });

  it('leaves nothing in memory, and runs no more code, when it ends with open connections', async () => {
    const script = written(
      'open.cjs',
      `const [http, http2] = [require('node:http'), require('node:http2')];
      const fail = () => { throw new Error('ran after the end'); };
      globalThis.ballast = new Array(2 ** 21).fill(0.5);
      http.createServer((_, response) => response.on('close', fail).write('open')).listen(9000);
      http.get('http://localhost:9000').on('close', fail);
      http2.createServer((_, response) => response.write(Buffer.alloc(200_000), fail)).listen(9001);
      http2.connect('http://localhost:9001').on('close', fail).request().on('close', fail);`,
    );
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const simulate = async (runs: number): Promise<void> => {
      for (let run = 0; run < runs; run++) await printedInSimulator(script);
      await printedInSimulator(written('empty.cjs', ''));
    };
    const used = (): number => (collect(), process.memoryUsage().heapUsed);
    await simulate(1);
    const before = used();
    await simulate(6);
    const ballastBytes = 2 ** 24;
    // V8 may keep a context for another collection, which a leak would outlast.
    await eventually('the guests are collected', () => used() - before < 3 * ballastBytes);
  });

  it('runs nodes that have different scripts', async () => {
    const scripts = [written('small.js', `console.log('done')`), 'realms.mjs', 'modules.mjs'];
    assert.equal((await printedInSimulator(...scripts)).match(/^done$/gm)?.length, 3);
  });

  it("keeps its changes to Node's classes from other nodes and later runs", async () => {
    for (let run = 0; run < 2; run++)
      assert.equal(
        await printedInSimulator('patches.cjs', 'patches.cjs'),
        'clean true\nclean true\nown true\nown true\n',
      );
  });

  it('keeps a late change to a class while another node starts', () => {
    const [first, second] = [new SharedObjects(), new SharedObjects()];
    try {
      first.enter();
      second.enter();
      first.enter();
      Object.assign(Readable.prototype, { late: true });
      const restarted = new SharedObjects();
      restarted.enter();
      first.enter();
      restarted.release();
      assert('late' in Readable.prototype);
    } finally {
      first.release();
      second.release();
    }
    assert(!('late' in Readable.prototype));
  });

  it('can call a namespace import in TypeScript that compiles to CommonJS', async () => {
    written('callable.js', `module.exports = Object.assign(() => 'called', { member: 'read' });`);
    const source = `import * as callable from './callable.js'; console.log(callable(), callable.member);`;
    assert.equal((await simulated([written('star.ts', source)], 1, [], 'ts-node')).printed, 'called read\n');
  });

  it('locates a crash in a file that is not strict, among ES modules', async () => {
    written('throws.cjs', `\nexports.fail = () => {\n  undeclared = 1;\n  throw new Error('no');\n};`);
    const { failure } = await simulated([
      written('calls.mjs', `import { fail } from './throws.cjs';\nfail();`),
    ]);
    assert.match(
      failure ?? '',
      /^n1 crashed with Error: no\n {2}at throws\.cjs:4, column 9\n {2}at calls\.mjs:2, column 1/,
    );
  });

  it('lets installed and linked packages read their own files, and no others', async () => {
    const root = dirname(written('private.txt', 'private'));
    for (const name of ['app', 'node_modules/@scope/installed/lib', 'linked/lib'])
      mkdirSync(join(root, name), { recursive: true });
    symlinkSync(join(root, 'linked'), join(root, 'node_modules/linked'));
    for (const name of ['node_modules/@scope/installed', 'linked']) {
      written(`${name}/package.json`, '{ "main": "lib/index.js" }');
      written(
        `${name}/lib/index.js`,
        `module.exports = require('fs').readFileSync(__dirname + '/../data', 'utf8');`,
      );
      written(`${name}/data`, name);
    }
    const source = `console.log(require('@scope/installed'), require('linked'));
      console.log(require('fs').existsSync(__dirname + '/../private.txt'));`;
    assert.equal(
      await printedInSimulator(written('app/main.js', source)),
      'node_modules/@scope/installed linked\nfalse\n',
    );
  });

  it("imitates or refuses every member of Node's objects", async () => {
    // The guest refuses `domain` and `repl` as a whole. The others are deprecated or experimental, and warn when loaded.
    const modules = builtinModules.filter(
      (name) => !/^(_|node:|(domain|repl|sys|punycode|wasi)$)/.test(name),
    );
    const real = (await printedByNode('members.cjs', modules)).split('\n');
    const { printed, failure } = await simulated(['members.cjs'], 1, modules);
    assert.match(failure ?? '', /did not listen/);
    assert(real.includes('Dirent.parentPath'));
    const imitated = new Set(printed.split('\n'));
    assert.deepEqual(
      real.filter((member) => !imitated.has(member)),
      [],
    );
  });

  it('looks at every option that Node looks at, unless it has no effect in a simulation', async () => {
    const ignored = [
      // A node is one process with one address, which never exits for lack of work.
      /\.(exclusive|localAddress|autoSelectFamily\w*|hints|order|verbatim|ref)$/,
      // Queues have no limit, and permissions are not enforced.
      /\.(backlog|(recv|send)BufferSize)$|^mkdir\.mode$/,
      // These are refused if the port is taken.
      /\.(reuseAddr|reusePort|ipv6Only)$/,
      // These are for browsers, and the last is how Node recognises a handle.
      /^fetch\.(cache|credentials|keepalive|mode|priority|referrer\w*|window)$|^bind\.recvStart$/,
    ];
    const real = (await printedByNode('options.cjs')).split('\n');
    assert(real.includes('stat.bigint'));
    const seen = new Set((await printedInSimulator('options.cjs')).split('\n'));
    assert.deepEqual(
      real.filter((option) => !seen.has(option) && !ignored.some((names) => names.test(option))),
      [],
    );
  });

  it('may look for, copy and log what is not imitated', async () => {
    const script = written(
      'probes.cjs',
      `const { report } = process;
      if (require.extensions) require.extensions['.text'] = () => {};
      for (const one of [report, require.extensions, module.children, performance.nodeTiming])
        console.error(one, JSON.stringify(one), { ...one });
      console.log('' + report, typeof report, typeof report.getReport, report.misspelt, report === process.report);
      console.log(typeof require.extensions['.text'], process.stdout.isTTY, typeof process.stdout.unref?.());`,
    );
    const printed = await printedInSimulator(script);
    assert(printed.endsWith(await printedByNode(script)), printed);
  });

  it('requires the JSON that it has saved, and not what was bundled', async () => {
    written('state.json', '1');
    const script = written(
      'reloads.cjs',
      `const first = require('./state.json');
      require('fs').mkdirSync(__dirname, { recursive: true });
      require('fs').writeFileSync(__dirname + '/state.json', '2');
      const cached = require('./state.json');
      delete require.cache[require.resolve('./state.json')];
      console.log(first, cached, require('./state.json'));`,
    );
    assert.equal(await printedInSimulator(script), '1 1 2\n');
    assert.equal(await printedByNode(script), '1 1 2\n');
  });

  for (const [source, error] of [
    [
      `require('fs').promises.open('/data/log', 'a').then((file) => file.apend(''))`,
      /apend is not a function/,
    ],
    [`navigater.locks`, /navigater is not defined/],
    [`require('node:fss')`, /No such built-in module/],
  ] as const)
    it(`crashes on a name that Node lacks too: ${source}`, async () => {
      assert.match((await simulated([written('misspelt.js', source)])).failure ?? '', error);
    });

  it('resolves a computed name from the file that requires it, to the same instance', async () => {
    mkdirSync(join(scratch, 'node_modules/probing/node_modules/optional'), { recursive: true });
    written(
      'node_modules/probing/node_modules/optional/index.js',
      `module.exports = require('./name'); // import('x')`,
    );
    written('node_modules/probing/node_modules/optional/name.json', '"nested"');
    written('node_modules/probing/glue.js', `exports.id = module.require('crypto').randomUUID();`);
    written(
      'node_modules/probing/index.js',
      `exports.probe = (name) => { try { return require(name); } catch ({ code }) { return code; } };
      exports.glue = require(String.raw\`./glue.js\`);`,
    );
    written('exported.mjs', `export const kind = 'module';`);
    const script = written(
      'computed.cjs',
      `const { probe, glue } = require('probing');
      console.log(probe('optional'), probe('absent'), probe('./absent'), glue.id.length, require('./exported.mjs').kind);
      console.log(require('module').createRequire(__filename)('probing').probe === probe, probe('./glue') === glue);
      import(String('probing')).then((found) => console.log(found.default.probe === probe));`,
    );
    const expected = 'nested MODULE_NOT_FOUND MODULE_NOT_FOUND 36 module\ntrue true\ntrue\n';
    assert.equal(await printedByNode(script), expected);
    assert.equal(await printedInSimulator(script), expected);
    written('needy.cjs', `require(String('absent'));`);
    const imports = written(
      'imports.mjs',
      `try { await import('absent'); } catch ({ code }) { console.log(code); }
      try { await import(String('absent')); } catch ({ code }) { console.log(code); }
      try { await import('./needy.cjs'); } catch ({ code }) { console.log(code); }`,
    );
    assert.equal(await printedInSimulator(imports), await printedByNode(imports));
    const hidden = written('hidden.cjs', `console.log(eval('require')('probing').probe('optional'));`);
    assert.equal(await printedInSimulator(hidden), 'nested\n');
  });

  it('is rejected for a computed name of a file that it cannot load', async () => {
    written('late.js', 'export default 1;');
    written('importing.js', `import('fs');`);
    for (const name of ['./late.js', './importing.js', '/data/saved']) {
      const source = `require('fs').writeFileSync('/data/saved.json', '1'); try { require(String('${name}')); } catch {}`;
      await assert.rejects(simulated([written('rejected.js', source)]), {
        name: 'Unsupported',
        message: new RegExp(name),
      });
    }
  });

  it('reads one clock, by whatever way', async () => {
    const source = `const ms = Date.now();
      const format = new Intl.DateTimeFormat('en', { dateStyle: 'long', timeZone: 'UTC' });
      console.log(Temporal.Now.instant().epochMilliseconds - ms, String(Temporal.Now.plainDateISO('UTC')));
      console.log(format.format(), format.formatToParts().at(-1).value);
      setTimeout(() => console.log(Temporal.Now.zonedDateTimeISO().epochMilliseconds - ms), 3000);`;
    assert.equal(
      await printedInSimulator(written('clock.js', source)),
      '0 2025-06-15\nJune 15, 2025 2025\n3000\n',
    );
  });

  it('refuses a member that a later Node adds, but lets Node itself use it', () => {
    const { now } = close({ now: () => Date.now() }, 'url');
    const machine = { unsupported: (name: string) => assert.fail(`refused ${name}`) } as unknown as Machine;
    refuseFor(machine);
    try {
      assert.throws(() => now(), /refused url\.now/);
      new EventEmitter().on('any', now).emit('any');
    } finally {
      stopRefusingFor(machine);
    }
    assert(now() > 0);
  });

  it('does not find a name outside the cluster', async () => {
    const source = `fetch('http://nowhere.invalid').catch(({ cause }) => console.log(cause.code));`;
    assert.equal(await printedInSimulator(written('unknown.js', source)), 'ENOTFOUND\n');
  });

  for (const [feature, source] of [
    ['FileHandle.utimes', `require('fs').promises.open('/data/log', 'a').then((file) => file.utimes(0, 0))`],
    ['the mtime of a file', `console.log(require('fs').statSync('/data').mtime > 0)`],
    ['process.report.getReport', `process.report.getReport()`],
    ['performance.nodeTiming.duration', `console.log(performance.nodeTiming.duration > 0)`],
    ['fs.fstat(0)', `require('fs').fstatSync(0)`],
    ['process.stdout.setTimeout', `process.stdout.setTimeout(1)`],
    ['fetch with the option integrity', `fetch('http://localhost:9000', { integrity: 'sha256-' })`],
    [
      'listen with the option reusePort',
      `for (const _ of 'ab') require('net').createServer().listen({ port: 9000, reusePort: true })`,
    ],
    ['import.meta.resolve', `import.meta.resolve('fs')`],
    ['util.throttle', `require('node:util').throttle(() => {}, 1, 1)`],
    ['Event.timeStamp', `console.log(new Event('any').timeStamp)`],
    ['buffer.File', `new (require('node:buffer').File)([], 'name')`],
    ['Atomics.wait', `require('node:util').promisify(Atomics.wait)().catch(() => {})`],
    ['HTTPS', `fetch('https://localhost:9000')`],
    ['https.get', `require('node:https').get('https://localhost:9000')`],
    ['HTTP/2 over TLS', `require('node:http2').connect('https://localhost:9000')`],
    ['tls.TLSSocket', `new (require('node:tls').TLSSocket)().write('x')`],
    ['Unix domain sockets', `require('node:net').connect(__dirname + '/socket')`],
    ['UDP multicast', `require('node:dgram').createSocket('udp4').setMulticastTTL(1)`],
    ['crypto.subtle.digest', `crypto.subtle.digest('SHA-256', Buffer.alloc(1))`],
  ] as const)
    it(`is rejected when it uses ${feature}`, async () => {
      const script = written('rejected.js', source);
      await assert.rejects(simulated([script]), { name: 'Unsupported', message: feature });
    });
});

describe('a JavaScript program that outlives its errors', () => {
  it('gets one warning for each type and line', async () => {
    const { warnings } = await simulated(['survivor.mjs']);
    assert.deepEqual(
      warnings.map((text) => /uncaught (.*) ended/.exec(text)?.[1]),
      ['RangeError at survivor.mjs:5', 'SyntaxError at survivor.mjs:4'],
    );
  });
});
