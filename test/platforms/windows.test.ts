import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { commandLine } from '../command.ts';
import { temporaryFolder } from '../e2e/folder.ts';
import { nodeOn } from './run.ts';

describe('on Windows', () => {
  const folder = temporaryFolder();

  for (const command of ['jepsen --model raft', 'grade test/submissions/eventual-node', 'bench'])
    it(`${command} names WSL2 before it writes anything`, () => {
      const { status, stderr } = nodeOn('windows', [commandLine, ...command.split(' '), '--out', folder()]);
      assert.match(stderr, /needs Linux or macOS.*WSL2/);
      assert.deepEqual([status, readdirSync(folder())], [254, []]);
    });

  it('check works', () => {
    assert.equal(nodeOn('windows', [commandLine, 'check', 'test/samples/stale-read.edn']).status, 1);
  });

  it('a result folder can be created without symbolic links', () => {
    const script = `const { newFolder } = await import('./harness/store/runFolder.ts');
      newFolder('a', 'latest', { out: process.argv[1], startedAt: new Date(0) });`;
    const { stderr } = nodeOn('windows', ['--import', 'tsx', '--input-type=module', '-e', script, folder()]);
    assert.deepEqual(readdirSync(folder()), ['1970-01-01T00-00-00-a'], stderr);
  });
});
