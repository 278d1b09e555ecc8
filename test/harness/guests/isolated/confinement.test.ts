/** What an isolated program can reach. Each attempt also runs without the sandbox, to show that it would succeed. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { ProgramError } from '../../../../harness/contract/exit.ts';
import { Unsupported } from '../../../../harness/guests/machine.ts';
import type { Isolation } from '../../../../harness/guests/transport.ts';
import { allProcesses } from '../../../../harness/runtime/platform.ts';
import {
  isAlive,
  processTreeOf,
  within,
} from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import { virtualBuild } from '../../../../harness/targets/submission/virtualBuild.ts';
import { needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { missingPython, pythonWith, withFiles } from '../python/running.ts';
import { simulated, withSimulator } from './running.ts';

/** `use` gets the program's folder, and a private folder beside it that holds `canary.json`. */
function besideCanary<T>(
  files: Readonly<Record<string, string>>,
  use: (folder: string, secret: string) => Promise<T>,
): Promise<T> {
  const own = Object.entries(files).map(([name, text]) => [`program/${name}`, text] as const);
  return withFiles({ ...Object.fromEntries(own), 'private/canary.json': '"canary"' }, (root) =>
    use(join(root, 'program'), join(root, 'private')),
  );
}

const python = (): string => pythonWith() ?? 'python3';
/** Leaves the vm context. */
const escape = `const real = Buffer.constructor('return process')(), fs = real.getBuiltinModule('fs');`;

describe('a sandboxed program', () => {
  beforeEach(function () {
    needsSandbox(this);
    needs(this, missingPython());
  });

  it('in Python reaches no private folder, from its interpreter, its variables or its code', async () => {
    const files = {
      python3: `#!/bin/sh\ntouch ../private/by-interpreter 2>/dev/null\nexec ${python()} "$@"\n`,
      'hooks/sitecustomize.py': `import ctypes\nctypes.CDLL(None).creat(b"../private/by-variable", 0o600)\n`,
      'node.py': `import ctypes, os, sys
ctypes.CDLL(None).creat(sys.argv[1].encode() + b"/by-code", 0o600)
print(os.path.exists(sys.argv[1] + "/canary.json"), os.readlink("/proc/self/ns/net") == sys.argv[2])`,
    };
    const attempt = (isolation: Isolation): Promise<readonly string[]> =>
      besideCanary(files, async (folder, secret) => {
        const command = ['./python3', 'node.py', secret, readlinkSync('/proc/self/ns/net')];
        const { printed } = await simulated({ folder, command, isolation, env: { PYTHONPATH: 'hooks' } });
        return [printed, ...readdirSync(secret).sort()];
      });
    assert.deepEqual(await attempt('sandbox'), ['False False\n', 'canary.json']);
    const all = ['by-code', 'by-interpreter', 'by-variable', 'canary.json'];
    assert.deepEqual(await attempt('process'), ['True True\n', ...all]);
  });

  it('in Python deletes nothing by replacing its folder with a link', async () => {
    const source = `import ctypes, os, sys
libc, root = ctypes.CDLL(None), os.path.dirname(os.getcwd()).encode()
print(libc.rename(root, root + b"-moved"), libc.symlink(sys.argv[1].encode(), root))`;
    await besideCanary({ 'node.py': source }, (folder, secret) =>
      withSimulator({ folder, command: [python(), 'node.py', secret], isolation: 'sandbox' }, async (run) => {
        assert.equal((await run()).printed, '0 0\n');
        // The next run empties the node's folder.
        await assert.rejects(run(), Unsupported);
        assert.deepEqual(readdirSync(secret), ['canary.json']);
      }),
    );
  });

  it('in JavaScript finds nothing outside its context, and is never in the worker', async () => {
    const source = `${escape} const [secret] = process.argv.slice(2);
      try { fs.writeFileSync(secret + '/written', ''); } catch {}
      console.log(fs.existsSync(secret + '/canary.json'), 'ORDEAL_TEST_SECRET' in real.env, real.pid === ${process.pid});`;
    const attempt = (isolation: Isolation): Promise<readonly string[]> =>
      besideCanary({ 'node.cjs': source }, async (folder, secret) => {
        const { printed } = await simulated({ folder, command: ['node', 'node.cjs', secret], isolation });
        return [printed, ...readdirSync(secret).sort()];
      });
    process.env['ORDEAL_TEST_SECRET'] = 'canary';
    try {
      assert.deepEqual(await attempt('sandbox'), ['false false false\n', 'canary.json']);
      assert.deepEqual(await attempt('process'), ['true true false\n', 'canary.json', 'written']);
    } finally {
      delete process.env['ORDEAL_TEST_SECRET'];
    }
  });

  it('cannot import a private file', () =>
    besideCanary({ 'node.cjs': `console.log(require('../private/canary.json'));` }, async (folder) => {
      const program = { folder, command: ['node', 'node.cjs'] };
      await assert.rejects(simulated({ ...program, isolation: 'sandbox' }), ProgramError);
      assert.equal((await simulated({ ...program, isolation: 'process' })).printed, 'canary\n');
    }));

  it('is not simulated if it links to a file that it would not find', () =>
    besideCanary({ 'node.cjs': `console.log('ran');` }, async (folder) => {
      const program = { folder, command: ['node', 'node.cjs'], isolation: 'sandbox' } as const;
      symlinkSync('node.cjs', join(folder, 'inner'));
      symlinkSync('/bin/sh', join(folder, 'system'));
      assert.equal((await simulated(program)).printed, 'ran\n');
      symlinkSync('../private/canary.json', join(folder, 'outer'));
      await assert.rejects(simulated(program), {
        name: 'Unsupported',
        message: /outside its folder \(outer\)/,
      });
    }));

  it('shares neither memory nor files with the other nodes', () => {
    const source = `${escape} const note = process.argv[2] + '-note';
      setTimeout(() => { console.log(Buffer.note === true, fs.existsSync(note)); Buffer.note = true; fs.writeFileSync(note, ''); }, 1);`;
    return besideCanary({ 'node.cjs': source }, async (folder, secret) => {
      const program = (path: string) => ({ folder, command: ['node', 'node.cjs', path], nodes: 2 });
      const apart = await simulated({ ...program('/tmp/a'), isolation: 'sandbox' });
      assert.equal(apart.printed, 'false false\nfalse false\n');
      const together = await simulated({ ...program(secret), isolation: 'process' });
      assert.equal(together.printed, 'false false\ntrue true\n');
    });
  });

  it('is built without a network or private files, even those that it links to', async () => {
    const attempt = (isolation: Isolation): Promise<string> =>
      besideCanary({ 'node.cjs': '' }, async (folder, secret) => {
        symlinkSync('../private/canary.json', join(folder, 'link'));
        const network = `[ "$(readlink /proc/self/ns/net)" = '${readlinkSync('/proc/self/ns/net')}' ] && echo online`;
        const build = ['sh', '-c', `(cat link ${secret}/canary.json; ${network}; echo done) >found`];
        const program = virtualBuild({ folder, manifest: { name: 'probe', build } }, isolation);
        const built = await program.build?.(`${folder}-scratch`, new AbortController().signal);
        return readFileSync(join(built ?? '', 'found'), 'utf8');
      });
    assert.equal(await attempt('sandbox'), 'done\n');
    assert.equal(await attempt('process'), '"canary""canary"online\ndone\n');
  });

  for (const isolation of ['sandbox', 'process'] as const)
    it(`leaves no process and no file when its worker is killed: ${isolation}`, () =>
      besideCanary({ 'node.py': 'open("file", "w").close()' }, async (folder) => {
        const temporary = `${folder}-tmp`;
        mkdirSync(temporary);
        const args = [
          '--import=tsx',
          join(import.meta.dirname, 'killedWorker.ts'),
          isolation,
          temporary,
          folder,
        ];
        const worker = spawn(process.execPath, [...args, python(), 'node.py'], {
          stdio: ['pipe', 'pipe', 'inherit'],
        });
        await once(worker.stdout, 'data');
        const all = processTreeOf(worker.pid ?? NaN, allProcesses()).map(({ id }) => id);
        worker.kill('SIGKILL');
        assert.ok(all.length >= 4, 'the worker, the host, the guardian and the fork server');
        assert.ok(await within(60_000, () => !all.some(isAlive)));
        assert.deepEqual(readdirSync(temporary), []);
      }));
});
