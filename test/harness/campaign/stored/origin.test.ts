import assert from 'node:assert/strict';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  replayCommand,
  requireOneProgram,
  withReplacement,
} from '../../../../harness/campaign/replay/replacement.ts';
import { originOf, possiblePrograms } from '../../../../harness/campaign/stored/origin.ts';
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
      const moved = possiblePrograms(options, originOf(options, at(storedIn))!, at(`${nowIn}/x.json`));
      assert.deepEqual(moved, [{ ...base, submission: at(found ?? 'one/a/server') }]);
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
    assert.deepEqual(possiblePrograms(optionsIn('a'), origin, at('b/known/x.json')), [optionsIn('b')]);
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

describe('a scenario of program a that is now in folder b', () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);

  interface Layout {
    readonly files: Readonly<Record<string, string>>;
    readonly storedIn?: string;
    readonly manifest?: string;
    readonly isOriginalGone?: true;
  }

  function programsIn(
    { files, storedIn = 'a/runs/1', manifest, isOriginalGone }: Layout,
    hasTraits: boolean,
  ) {
    for (const [file, text] of Object.entries({ ...files, 'b/known/x.json': '' })) {
      mkdirSync(dirname(at(file)), { recursive: true });
      writeFileSync(at(file), text);
    }
    const options = { ...base, submission: at('a'), ...(manifest && { manifest: at(manifest) }) };
    const origin = originOf(options, at(storedIn))!;
    const { traits: _, ...earlier } = origin;
    if (isOriginalGone) rmSync(at('a'), { recursive: true });
    return possiblePrograms(options, hasTraits ? origin : earlier, at('b/known/x.json')).map(
      ({ submission }) => submission,
    );
  }

  const alike = {
    'a/submission.json': '{"name":"kv"}',
    'a/node.py': '1',
    'b/submission.json': '{"name":"kv"}',
    'b/node.py': '2',
  };
  const renamed = { ...alike, 'b/submission.json': '{"name":"other"}' };
  const committed = { 'a/known/x.json': '' };
  const remote = '[remote "origin"]\n\turl = git@example.com:ana/kv.git\n';
  const lab = { 'a/.git': '', 'a/src/raft.go': '1' };
  const manifest = 'lab.json';
  const examples: readonly (readonly [string, Layout, readonly string[]])[] = [
    ['an edited copy', { files: { ...alike, ...committed } }, ['b']],
    ['a copy on another machine', { files: alike, isOriginalGone: true }, ['b']],
    [
      'a clone of the same remote',
      { files: { ...renamed, 'a/.git/config': remote, 'b/.git/config': remote } },
      ['b'],
    ],
    [
      'a worktree',
      { files: { ...alike, 'a/.git/config': '', 'b/.git': 'gitdir: ../a/.git/worktrees/b' } },
      ['b'],
    ],
    ['an export of a lab', { files: { ...lab, ...committed, 'b/src/raft.go': '2' }, manifest }, ['b']],
    ['no program', { files: { ...lab, 'b/notes.txt': '' }, manifest }, ['a']],
    ['another program from the same starter', { files: alike }, ['b', 'a']],
    ['another program with the same scenarios', { files: { ...renamed, ...committed } }, ['b', 'a']],
    ['where the run was written', { files: alike, storedIn: 'b/runs/1', isOriginalGone: true }, ['b', 'a']],
    ['another lab', { files: { ...lab, 'b/.git': '', 'b/src/raft.go': '2' }, manifest }, ['b', 'a']],
    ['any repository', { files: { ...lab, 'b/.git': '', 'b/notes.txt': '' }, manifest }, ['b', 'a']],
  ];
  for (const [what, layout, programs] of examples)
    for (const hasTraits of [true, false])
      it(`means ${programs.join(' or ')} if b is ${what}${hasTraits ? '' : ', as stored by an earlier release'}`, () => {
        assert.deepEqual(programsIn(layout, hasTraits), programs.map(at));
      });

  it('tells another program by its name, although the original is gone', () => {
    assert.deepEqual(programsIn({ files: renamed, isOriginalGone: true }, true), [at('b'), at('a')]);
  });

  for (const [url, programs] of [
    ['https://example.com/ana/kv', ['b']],
    ['https://example.com/fork/kv.git', ['b']],
    ['/home/ana/work', ['b']],
    ['git@example.com:ana/cache.git', ['b', 'a']],
  ] as const)
    it(`means ${programs.join(' or ')} if the original is gone, and b is a clone of ${url}`, () => {
      const files = {
        ...alike,
        'a/.git/config': remote,
        'b/.git/config': `[remote "origin"]\nurl = ${url}\n`,
      };
      assert.deepEqual(programsIn({ files, isOriginalGone: true }, true), programs.map(at));
    });

  it('does not take a lone manifest for a copy of a program that is gone', () => {
    const { 'b/node.py': _, ...files } = alike;
    assert.deepEqual(programsIn({ files, isOriginalGone: true }, true), [at('b'), at('a')]);
  });

  it('finds an export of a lab, although the original is gone', () => {
    const files = { ...lab, 'b/src/raft.go': '2' };
    assert.deepEqual(programsIn({ files, manifest, isOriginalGone: true }, true), [at('b')]);
  });

  it('is refused with a command for each program, unless one is given', () => {
    const options = { ...base, submission: '/a' };
    const stored = { options, candidates: [{ ...base, submission: '/my b' }, options] };
    assert.throws(
      () => requireOneProgram('x.json', stored, { isolation: 'sandbox' }),
      /x.json --sandbox --submission '\/my b'\n.*x.json --sandbox --submission \/a$/,
    );
    assert.doesNotThrow(() => requireOneProgram('x.json', stored, { submission: '/a' }));
  });
});
