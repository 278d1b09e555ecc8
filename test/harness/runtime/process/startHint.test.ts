import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { isLinux } from '../../../../harness/runtime/platform.ts';
import { listeningPorts } from '../../../../harness/runtime/process/portProblem.ts';
import { startHint, type StartEvidence } from '../../../../harness/runtime/process/startHint.ts';
import { spawnHint } from '../../../../harness/runtime/process/spawnHint.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { english } from '../../../english.ts';
import { needs } from '../../../programs.ts';

const place = { node: nodeId(1), number: 1, host: '127.0.0.1', port: 5001, dataDirectory: '/', peers: [] };
const failed = (how: Partial<StartEvidence>): string =>
  english(
    startHint({
      place,
      exit: null,
      printed: { text: '', file: '' },
      portProblem: 'none',
      listensOn: [],
      ...how,
    }),
  );
const crashed = (text: string): string =>
  failed({
    exit: {
      node: place.node,
      code: 1,
      signal: null,
      broken: null,
      processId: 1,
      isUnexpected: true,
      stderrTail: text,
    },
    printed: { text, file: '' },
  });

describe('the hint for a program that does not start', () => {
  it('explains why it cannot be spawned', () => {
    assert.match(english(spawnHint('no-such-program')), /installed and on the PATH/);
    assert.match(english(spawnHint('test')), /is a folder/);
    assert.match(english(spawnHint('./no-such-program')), /there is no file/);
    assert.match(english(spawnHint('node', 'spawn node EMFILE')), /ulimit -n/);
    assert.match(english(spawnHint('./run.ts', '', 'test')), /chmod \+x/);
    assert.match(english(spawnHint('package.json')), /chmod \+x package.json/);
  });

  it('names a package that is not installed', () => {
    assert.match(crashed("Error: Cannot find module 'express'\nRequire stack:"), /'express'.*npm install/);
    assert.match(crashed("ModuleNotFoundError: No module named 'flask'"), /'flask'.*pip/);
    assert.match(crashed("/usr/bin/env: 'python3\\r': No such file"), /Windows line endings.*"python3"/);
    assert.match(
      crashed("Error: Cannot find module './lib/store.js'"),
      /run the command above/,
      'a relative path is not a package',
    );
  });

  it('names a missing file in "run"', () => {
    const python = "python3: can't open file '/runs/n1/copy/nodes.py': [Errno 2] No such file or directory";
    const node = "Error: Cannot find module '/runs/n1/copy/nodes.mjs'\n  code: 'MODULE_NOT_FOUND',\n";
    assert.match(crashed(python), /nodes\.py does not exist .*"run"/);
    assert.match(crashed(`${node}  requireStack: []\n}`), /nodes\.mjs does not exist .*"run"/);
    assert.match(crashed(`${node}  requireStack: ['/runs/n1/copy/x.js']\n}`), /run the command above/);
  });

  it('names the port on which it listens instead', async function () {
    needs(this, isLinux ? [] : ['Linux']);
    assert.match(failed({ listensOn: [3000] }), /must use the port that it is given .*, not 3000/);
    assert.match(
      failed({ listensOn: [5001] }),
      /listens on port 5001, but on another address: bind to 127\.0\.0\.1/,
    );
    assert.match(failed({}), /running but not listening/);
    const program =
      'require("net").createServer().listen(0, "127.0.0.1", function () { console.log(this.address().port) })';
    const child = spawn('node', ['-e', program], { detached: true });
    const [port] = (await once(child.stdout, 'data')) as readonly unknown[];
    assert.deepEqual(listeningPorts([child.pid ?? 0]), [Number(port)]);
    child.kill('SIGKILL');
  });
});

describe('a node that hangs under libfaketime', () => {
  it('gets a hint about clock faults, unless it listens on another port', () => {
    assert.match(failed({ isUnderFaketime: true }), /without the clock fault/);
    assert.match(failed({ isUnderFaketime: true, listensOn: [80] }), /must use the port/);
  });
});
