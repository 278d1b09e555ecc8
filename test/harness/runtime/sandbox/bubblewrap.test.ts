/** The sandboxed programs try to access only files that these tests created. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Bubblewrap, nodeLimits } from '../../../../harness/runtime/sandbox/bubblewrap.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needsSandbox } from './needsSandbox.ts';

describe('a program in a sandbox', () => {
  const folder = temporaryFolder();
  before(function () {
    needsSandbox(this);
  });

  function place(name: string, text = 'secret'): string {
    const file = join(folder(), name);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
    return file;
  }

  /** The output of a sandboxed shell in run/n1/copy, with a fake home folder. */
  function outputOf(script: string, earlierStarts = 0): string {
    const [home, copy, data] = ['home', 'run/n1/copy', 'run/n1/data'].map((name) => join(folder(), name));
    assert.ok(home !== undefined && copy !== undefined && data !== undefined);
    for (const made of [home, copy, data]) mkdirSync(made, { recursive: true });
    const env = { PATH: `${join(home, '.cargo/bin')}:${join(home, 'tool/bin')}:/usr/bin:/bin` };
    const sandbox = new Bubblewrap(join(folder(), 'run'), { env, home, hidden: [home] }, nodeLimits);
    const command = ['sh', '-c', script];
    const writable = [copy, data];
    const readable = [join(folder(), 'run/n1')];
    const [program = '', ...args] = [
      ...sandbox.enter({ command, workingDirectory: copy, writable, readable, earlierStarts }),
      ...command,
    ];
    return execFileSync(program, args, { encoding: 'utf8', env, stdio: ['ignore', 'pipe', 'pipe'] });
  }

  it('can write its own folders, and only read the exposed ones', () => {
    const log = place('run/n1/stdout.log', 'printed');
    const script = `pwd; cat ${log}; echo kept >../data/kept; (echo more >>${log}) 2>/dev/null || echo ' read-only'`;
    assert.equal(outputOf(script), `${join(folder(), 'run/n1/copy')}\nprinted read-only\n`);
    assert.equal(readFileSync(join(folder(), 'run/n1/data/kept'), 'utf8'), 'kept\n');
    assert.equal(readFileSync(log, 'utf8'), 'printed');
  });

  it('finds the process of an old pid file dead after each restart', () => {
    const script = 'if [ -f pid ] && kill -0 "$(cat pid)"; then echo already running; fi; echo $$ >pid';
    for (let start = 0; start < 11; start++) assert.equal(outputOf(script, start), '', `start ${start}`);
  });

  it('ends after a restart as it does at first, with the same output', () => {
    for (const start of [0, 1]) {
      assert.throws(() => outputOf('echo failed >&2; exit 3', start), { status: 3, stderr: 'failed\n' });
      assert.throws(() => outputOf('kill -KILL $$', start), { status: 137, stderr: '' });
    }
  });

  it('cannot read other nodes, the results or the home folder of the caller', () => {
    const hidden = ['run/n2/data/journal', 'run/results.json', 'home/notes', 'home/.cargo/credentials.toml'];
    const shown = place('home/.cargo/bin/tool', 'a tool');
    const files = hidden.map((name) => place(name));
    assert.equal(outputOf(`cat ${[shown, ...files].join(' ')} 2>/dev/null || true`), 'a tool');
  });

  it('sees the installations of Maven, npm and Cargo without their credentials', () => {
    place('home/maven/bin/mvn');
    place('home/maven/bin/m2.conf');
    place('home/.cargo/bin/cargo');
    symlinkSync(join(folder(), 'home/maven'), join(folder(), 'home/tool'));
    const settings = [
      place('home/tool/conf/settings.xml'),
      place('home/maven/conf/settings.xml'),
      place('home/.m2/settings.xml'),
    ];
    assert.equal(outputOf(`ls ${settings.join(' ')} /etc/maven/settings.xml 2>/dev/null || true`), '');
    const files = [
      place('home/tool/conf/logging/simplelogger.properties', 'shown'),
      place('home/tool/etc/npmrc', '//example.org/:_authToken=secret'),
      place('home/.cargo/config.toml', '[registry]\ntoken = "secret"'),
      place('home/.cargo/config', '[registry]\ntoken = "secret"'),
    ];
    assert.equal(outputOf(`cat ${files.join(' ')}`), 'shown');
    assert.equal(outputOf(`cat ${place('home/.cargo/config.toml', '[build]')}`), '[build]');
  });

  it('sees only its own folders of a project under /usr', () => {
    const machine = { env: { PATH: '/usr/bin' }, home: '/root', hidden: ['/usr/src/course', '/usr'] };
    const copy = '/usr/src/course/runs/1/nodes/n1/copy';
    const words = new Bubblewrap(folder(), machine, nodeLimits)
      .enter({ command: ['node'], workingDirectory: copy, writable: [copy], readable: [dirname(copy)] })
      .join(' ');
    const order = [
      '--ro-bind /usr /usr',
      '--tmpfs /usr/src/course',
      `--ro-bind ${dirname(copy)}`,
      `--bind ${copy}`,
    ];
    const places = order.map((part) => words.indexOf(part));
    assert.ok(!places.includes(-1), words);
    assert.deepEqual(
      places,
      places.toSorted((one, other) => one - other),
    );
    assert.ok(!words.includes('--tmpfs /usr '));
  });

  it('is the first victim of the OOM killer', () => {
    assert.equal(outputOf('cat /proc/self/oom_score_adj'), '1000\n');
  });

  it('has its own /tmp and process namespace', () => {
    const name = `ordeal-${process.pid}`;
    const script = `echo text >/tmp/${name}; cat /tmp/${name}; kill -0 ${process.pid} 2>/dev/null || echo nobody; id -un`;
    assert.equal(outputOf(script), 'text\nnobody\nnode\n');
    assert.ok(!existsSync(`/tmp/${name}`));
  });
});
