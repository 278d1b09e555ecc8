import assert from 'node:assert/strict';
import { chmodSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Rubric, RubricItem } from '../../../../harness/contract/grading.ts';
import { writeHandout } from '../../../../harness/grading/handout/writeHandout.ts';
import { rubricHash } from '../../../../harness/grading/rubrics/identity.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { filesOfRubric, stageTeacherFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { readOverlay } from '../../../../harness/targets/submission/overlay.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../submissions/filesIn.ts';

const visible: RubricItem = { id: 'open', title: 'Open', points: 1, tests: ['tests.mjs:open'] };
const hidden: RubricItem = {
  ...visible,
  id: 'secret',
  visibility: 'hidden',
  tests: ['./more/secret.mjs:secret'],
};
const rubric: Rubric = {
  title: 'A queue',
  run: ['python3', 'start.py', '{port}'],
  overlay: 'overlay',
  solution: 'solution',
  items: [visible, hidden],
};
const files = {
  'tests.mjs': "import './shared.mjs'; import 'queue-client'; export function open() {}",
  'shared.mjs': "new URL('jobs.json', import.meta.url);",
  'jobs.json': '[]',
  'more/secret.mjs': "import '../shared.mjs'; import './answers.mjs'; export function secret() {}",
  'more/answers.mjs': '// secret',
  'overlay/start.py': '# starts',
  'solution/queue.py': '# secret',
  'node_modules/queue-client/package.json': '{"version": "1.2.0"}',
  'node_modules/queue-client/index.js': '',
};

describe("a rubric's files", () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  const saved = (changes: Partial<Rubric> = {}): string =>
    filesIn(folder(), { 'rubric.yaml': JSON.stringify({ ...rubric, ...changes }) });
  const handOut = (changes?: Partial<Rubric>): string =>
    writeHandout({ rubric: saved(changes), template: 'python', language: 'en', out: at('handout') });
  beforeEach(() => void filesIn(folder(), files));

  it('are exported with their imports, and without the solution', () => {
    const expected = Object.keys(files).filter((path) => !/^(solution|node_modules)/.test(path));
    assert.deepEqual([...filesOfRubric(rubric, folder()).keys()].sort(), expected.sort());
  });

  it('are handed out without anything secret, and without a model', () => {
    const handout = readOverlay(handOut());
    assert.deepEqual(
      [...handout.keys()],
      [
        '.overlay/start.py',
        'README.md',
        'jobs.json',
        'rubric.yaml',
        'shared.mjs',
        'start.py',
        'submission.json',
        'tests.mjs',
      ],
    );
    for (const { content } of handout.values())
      assert.doesNotMatch(content.toString(), /secret|solution|model|quorum|\/put|Speed/);
    assert.match(readFileSync(at('handout/README.md'), 'utf8'), /npm install .*queue-client@1\.2\.0/);
    assert.ok(filesOfRubric(loadRubric(at('handout')), at('handout')).has('.overlay/start.py'));
  });

  it('change their hash with every file, mode and package that a trial depends on', async () => {
    const hash = async (): Promise<string> => (await stageTeacherFiles(rubric, folder(), at('out'))).hash;
    const hashes = [await hash()];
    filesIn(folder(), { 'solution/queue.py': '', 'notes.txt': '' });
    assert.equal(await hash(), hashes[0]);
    for (const path of ['tests.mjs', 'jobs.json', 'more/answers.mjs', 'overlay/start.py'] as const) {
      filesIn(folder(), { [path]: `${files[path]}\n` });
      hashes.push(await hash());
    }
    chmodSync(at('overlay/start.py'), 0o755);
    hashes.push(await hash());
    filesIn(folder(), { 'node_modules/queue-client/package.json': '{"version": "1.3.0"}' });
    hashes.push(await hash());
    assert.equal(new Set(hashes).size, hashes.length);
  });

  it('include a starter only in the hand-out, without what trying it left there', () => {
    filesIn(at('starter'), {
      'queue.py': '# yours',
      'README.md': 'The task',
      'runs/1/log': '',
      'start.py': '# starts',
    });
    chmodSync(at('starter/queue.py'), 0o755);
    const named = { ...rubric, starter: 'starter' };
    const handout = readOverlay(handOut(named));
    assert.equal(handout.get('queue.py')?.mode, 0o755);
    assert.ok(!handout.has('.overlay/queue.py') && !handout.has('runs/1/log'));
    assert.match(readFileSync(at('handout/README.md'), 'utf8'), /^The task\n\n# A queue/);
    assert.equal(loadRubric(at('handout')).starter, undefined);
    assert.deepEqual(filesOfRubric(named, folder()), filesOfRubric(rubric, folder()));
    assert.equal(rubricHash(named), rubricHash(rubric));
  });

  it("may have the solution's source in the starter, if students complete another file", () => {
    const named = { ...rubric, starter: 'given' };
    filesIn(folder(), { 'given/queue.py': '# secret', 'given/take.sql': '', 'solution/take.sql': 'DELETE' });
    assert.doesNotThrow(() => filesOfRubric(named, folder()));
    filesIn(folder(), { 'given/queue.py': '# yours', 'given/old.py': '# secret' });
    assert.throws(() => filesOfRubric(named, folder()), /would get .*old\.py/);
  });

  const earlier = 'export async function secret(t) { assert.ok(t.nodes); }';
  const testing = (test: string): Partial<Rubric> => ({ items: [visible, { ...hidden, tests: [test] }] });
  const refusals: readonly (readonly [string, Partial<Rubric>, Record<string, string>, RegExp])[] = [
    ['a missing file', testing('absent.ts:one'), {}, /absent\.ts does not exist/],
    ['a file without a name', testing('tests.mjs'), {}, /named as FILE:NAME/],
    ['a built-in test without a model', testing('write-and-read'), {}, /must also set "model"/],
    ['hidden and public functions in one file', testing('./tests.mjs:other'), {}, /other is hidden, but/],
    [
      'a public import of hidden functions',
      {},
      { 'shared.mjs': "import './more/secret.mjs'" },
      /secret is hidden, but/,
    ],
    ['hidden functions in the overlay', { overlay: 'more' }, {}, /students would get .*answers\.mjs/],
    [
      'a copy of them in the overlay',
      {},
      { 'overlay/old.mjs': files['more/secret.mjs'] },
      /would get overlay.old/,
    ],
    [
      'the solution in the overlay',
      { solution: 'overlay/mine' },
      { 'overlay/mine/a.py': '' },
      /would get .*a\.py/,
    ],
    [
      'a copy of the solution in the overlay',
      {},
      { 'overlay/mine.py': '# secret' },
      /would get overlay.mine/,
    ],
    [
      'the solution in the starter',
      { solution: 'starter/mine' },
      { 'starter/mine/a.py': '' },
      /would get .*a\.py/,
    ],
    [
      'an import from the solution',
      {},
      { 'shared.mjs': "import './solution/a.mjs'", 'solution/a.mjs': '' },
      /Move the file out/,
    ],
    ['the rubric in the starter', { starter: '.' }, {}, /starter contains the rubric/],
    ['a missing starter', { starter: 'absent' }, {}, /"starter" must name a folder/],
    ['the solution as the starter', { starter: 'solution' }, {}, /would get .*queue\.py/],
    ['the overlay as the starter', { starter: 'overlay' }, {}, /start\.py is both/],
    [
      'a starter that the overlay changes',
      { starter: 'given' },
      { 'given/start.py': '', 'given/a.py': '' },
      /start\.py is both/,
    ],
    ['a starter that replaces a test', { starter: 'given' }, { 'given/tests.mjs': '' }, /Rename one/],
    ['an earlier hidden function in the overlay', {}, { 'overlay/a.bak': earlier }, /defines the hidden/],
    ['one in the starter', { starter: 'given' }, { 'given/a.js': earlier }, /defines the hidden/],
    ["one in a unit's starter", {}, { 'starter/a.js': earlier }, /defines the hidden/],
    ['the rubric in the overlay', { overlay: '.' }, {}, /overlay contains the rubric/],
    ['an overlay elsewhere', { overlay: '../overlay' }, {}, /inside the rubric's folder/],
    ['an overlay that replaces a test', {}, { 'overlay/tests.mjs': '' }, /Rename one/],
    ['a missing solution', { solution: 'absent' }, {}, /"solution" must name a folder/],
  ];
  for (const [name, changes, changedFiles, expected] of refusals)
    it(`are refused for ${name}`, () => {
      filesIn(folder(), changedFiles);
      assert.throws(() => handOut(changes), expected);
    });

  it('are refused for a link from the overlay to the solution', () => {
    symlinkSync('../solution', at('overlay/lib'));
    assert.throws(() => filesOfRubric(rubric, folder()), /students would get .*lib.queue\.py/);
  });
});
