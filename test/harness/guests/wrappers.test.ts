import assert from 'node:assert/strict';
import { unwrapped } from '../../../harness/guests/wrappers.ts';

describe('the wrappers of a simulated command', () => {
  const origin = { folder: '/store', env: { PORT: '80', TWO: 'a b' } };

  for (const command of [
    ['env', '-C', 'src', 'A=1', 'node', 'kv.js', '80'],
    ['sh', '-c', 'cd src && A=1 exec node kv.js "$PORT"'],
    ['env', '--chdir=src', 'bash', '-c', 'export A=1; node kv.js ${PORT:-}'],
  ])
    it(`give the folder and the variables in ${command.join(' ')}`, () => {
      assert.deepEqual(unwrapped({ ...origin, command }), {
        folder: '/store',
        subfolder: 'src',
        command: ['node', 'kv.js', '80'],
        env: { ...origin.env, A: '1' },
      });
    });

  it('stay if they do more', () => {
    for (const script of ['rm data; node kv.js', 'node kv.js | tee log', 'node kv.js $TWO', 'cd "a; node b"'])
      assert.equal(unwrapped({ ...origin, command: ['sh', '-c', script] }).command[0], 'sh', script);
  });

  it("cannot leave the program's folder", () => {
    assert.throws(
      () => unwrapped({ ...origin, command: ['env', '-C', 'a/../..', 'node'] }),
      /Unsupported: cd/,
    );
  });
});
