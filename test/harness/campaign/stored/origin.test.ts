import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { replayCommand, withReplacement } from '../../../../harness/campaign/replay/replacement.ts';
import { originOf, relocated } from '../../../../harness/campaign/stored/origin.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const base = { set: [], timeLimit: 3 };

describe("a scenario's program", () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);

  function create(...files: string[]): void {
    for (const file of files) {
      mkdirSync(dirname(at(file)), { recursive: true });
      writeFileSync(at(file), '');
    }
  }

  for (const [what, storedIn, nowIn, found] of [
    ['has not moved', 'one/a/runs/1', 'one/a/runs/1', undefined],
    ['was copied alone', 'one/a/runs/1', 'elsewhere', undefined],
    ['was committed', 'one/a/runs/1', 'one/a/regressions', undefined],
    ['was committed and cloned', 'one/a/runs/1', 'two/a/test/known/regressions', 'two/a/server'],
    ['came from outside the repository, and was cloned', 'runs/1', 'two/a/regressions', 'two/a/server'],
    ['moved beside the repository', 'one/runs/1', 'two/runs/1', 'two/a/server'],
  ] as const)
    it(`is found if the scenario ${what}`, () => {
      create('one/a/.git', 'one/a/server/submission.json', 'two/a/server/submission.json', `${nowIn}/x.json`);
      const options = { ...base, submission: at('one/a/server') };
      const moved = relocated(options, originOf(options, at(storedIn))!, at(nowIn));
      assert.equal(moved?.submission, found && at(found));
    });

  it('takes along the files of its project, and no others', () => {
    create('a/.git', 'b/.git', 'b/known/x.json');
    const optionsIn = (root: string) => ({
      ...base,
      submission: at(root),
      manifest: at('apart/lab.json'),
      rules: JSON.stringify({ client: at(`${root}/client.js`), state: '/state' }),
    });
    const origin = originOf(optionsIn('a'), at('a/runs/1'))!;
    assert.deepEqual(relocated(optionsIn('a'), origin, at('b/known')), optionsIn('b'));
  });

  it('has no origin if it is built in', () => {
    assert.equal(originOf({ ...base, system: 'etcd' }, folder()), undefined);
  });

  it('is replaced with its own manifest, and keeps the rules that are not given', () => {
    create('b/lab.json');
    const stored = {
      ...base,
      submission: at('a'),
      manifest: at('a/lab.json'),
      rules: '{"nodes":3,"build":[]}',
    };
    assert.deepEqual(withReplacement(stored, { submission: at('b'), rules: '{"build": ["make"]}' }), {
      ...base,
      submission: at('b'),
      manifest: at('b/lab.json'),
      rules: '{"nodes":3,"build":["make"]}',
    });
    assert.throws(() => withReplacement(stored, {}), /does not exist: say where it is now with --submission/);
    assert.throws(() => withReplacement(stored, { system: 'etcd' }), /same kind: omit --system etcd/);
  });

  it('supplies no manifest or adapter if it is sandboxed', () => {
    create('a/lab.json');
    create('b/lab.json');
    const trusted = { manifest: at('a/lab.json'), rules: JSON.stringify({ client: at('a/client.mjs') }) };
    const stored = { ...base, ...trusted, submission: at('a'), isolation: 'sandbox' as const };
    assert.deepEqual(withReplacement(stored, { submission: at('b') }), { ...stored, submission: at('b') });
  });

  it('is named in the command that repeats the replay', () => {
    assert.equal(
      replayCommand('run', { submission: 'b', isolation: 'sandbox' }),
      'npm run sim -- --replay run --sandbox --submission b',
    );
    assert.equal(
      replayCommand('run', { maelstrom: 'my node', args: ['-v'] }),
      "npm run sim -- --replay run --maelstrom 'my node' -- -v",
    );
  });
});
