/** Commands in messages are rewritten to match how the user started Ordeal. */
import assert from 'node:assert/strict';
import { relative, resolve } from 'node:path';
import { spellFor } from '../../../harness/engine/spelling.ts';

describe('commands in messages', () => {
  const text = 'repeat  npm run jepsen -- --model raft --seed 7, then npm run -s bench:sim';
  const folder = '/home/me';
  const spellings: readonly (readonly [
    how: string,
    program: string,
    isPackage: boolean,
    expected: string,
  ])[] = [
    ['npm run, in a checkout', '/src/harness/cli/start.js', false, text],
    [
      'npx, in a checkout or a package',
      '/src/node_modules/.bin/ordeal',
      false,
      'repeat  npx --no-install ordeal jepsen --model raft --seed 7, then npx --no-install ordeal bench-sim',
    ],
    [
      'pnpm, which runs the script without a link',
      '/home/me/node_modules/.pnpm/ordeal/node_modules/ordeal/harness/cli/start.js',
      true,
      'repeat  npx --no-install ordeal jepsen --model raft --seed 7, then npx --no-install ordeal bench-sim',
    ],
    [
      'a global installation',
      '/usr/bin/ordeal',
      true,
      'repeat  ordeal jepsen --model raft --seed 7, then ordeal bench-sim',
    ],
  ];
  for (const [how, program, isPackage, expected] of spellings)
    it(how, () => assert.equal(spellFor(program, text, { folder, isPackage }), expected));

  it('rewrites file paths relative to the current folder', () => {
    const named = ['harness/docs/your-program.md', 'nodes/host/kv.proto', 'test/submissions'];
    const program = '/home/me/node_modules/.bin/ordeal';
    const reached = named.map((file) => relative('/home/me', resolve(file)));
    assert.equal(spellFor(program, named.join(' '), { isPackage: true, folder }), reached.join(' '));
    assert.equal(
      spellFor(program, named.join(' '), { isPackage: true, folder: resolve('.') }),
      named.join(' '),
    );
  });
});
