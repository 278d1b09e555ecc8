import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import {
  textIn,
  type Rubric,
  type RubricItem,
  type SubmissionGrade,
} from '../../../harness/contract/grading.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { dryRun } from '../../../harness/grading/dryRun.ts';
import { dryRunSummary } from '../../../harness/cli/grade/dryRunSummary.ts';
import { autograderFiles } from '../../../harness/grading/exports/autograderFiles.ts';
import { feedbackOf } from '../../../harness/grading/exports/feedback.ts';
import { grade, type GradeOptions } from '../../../harness/grading/grade.ts';
import { writeHandout } from '../../../harness/grading/handout/writeHandout.ts';
import { mergeGradebooks } from '../../../harness/grading/scoring/gradebook.ts';
import { commandLine, runCommand, watch } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needsSandbox } from '../runtime/sandbox/needsSandbox.ts';
import { filesIn } from './submissions/filesIn.ts';

/** The course supplies the server, and students write `next`. */
const launcher = `
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { next } from './tickets.mjs';
const read = (path) => { try { return readFileSync(path, 'utf8'); } catch { return ''; } };
createServer(({ method, url }, response) => {
  response.end(JSON.stringify(method === 'POST' ? { ticket: next() } : { text: read(url) }));
}).listen(Number(process.argv[2]));
`;
const tests = `import assert from 'node:assert/strict';
export const take = async (t) => (await t.nodes[0].request('POST', '/take')).body.ticket;
export const starts = async (t) => assert.equal(await take(t), 1);
export const grows = async (t) => assert.equal((await take(t)) + 1, await take(t), 'tickets must grow');
export const typo = async (t) => (await take(t)).number.value;
`;
const right = 'let last = 0; export const next = () => ++last;';
const wrong = 'export const next = () => 1;';

const item = (id: string, fields: Partial<RubricItem> = {}): RubricItem => ({
  id,
  title: id,
  points: 1,
  tests: [`tests.mjs:${id}`],
  ...fields,
});
const secret = item('secret', { visibility: 'hidden', tests: ['hidden.mjs:secret'] });
const statuses = ({ items }: SubmissionGrade): string => items.map(({ status }) => status).join(' ');

describe("a teacher's own assignment", function () {
  this.timeout(180_000);
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  const read = (path: string): string => readFileSync(at(path), 'utf8');
  let notes: string[];

  function optionsFor(fields: Omit<Rubric, 'title'>): GradeOptions {
    const common = {
      title: 'Tickets',
      nodes: 1,
      runtime: 'auto',
      run: ['node', 'start.mjs', '{port}'],
      overlay: 'overlay',
    };
    filesIn(at('course'), { 'rubric.yaml': JSON.stringify({ ...common, ...fields }) });
    return {
      submissions: [at('class')],
      rubric: at('course'),
      out: at('out'),
      jobs: 1,
      unsafeNoSandbox: true,
      onProgress(event) {
        if (event.kind === 'rubric') notes.push(inEnglish(event.note));
      },
    };
  }

  beforeEach(() => {
    notes = [];
    filesIn(at('course'), {
      'overlay/start.mjs': launcher,
      'tests.mjs': tests,
      'hidden.mjs': "export { grows as secret } from './tests.mjs';",
      'solution/tickets.mjs': right,
    });
    filesIn(at('class/ana'), { 'tickets.mjs': wrong, 'tests.mjs': 'export function grows() {}' });
  });

  it('charges a failed assertion, which the student can repeat in the hand-out', async () => {
    const book = await grade(
      optionsFor({ solution: 'solution', items: [item('starts'), item('grows'), secret] }),
    );
    const ana = book.submissions[0]!;
    assert.equal(statuses(ana), 'passed failed failed');
    const report = read('out/submissions/ana/report.html');
    assert.match(report, /ickets must grow/);
    assert.doesNotMatch(report + feedbackOf(ana, 'en'), /secret|hidden\.mjs/);

    const cwd = writeHandout({
      rubric: at('course'),
      template: 'python',
      language: 'en',
      out: at('handout'),
    });
    filesIn(cwd, { 'tickets.mjs': wrong });
    const { repeat } = ana.items[1]!.trials[0]!;
    assert.ok(!repeat.includes(folder()), repeat);
    for (const command of [repeat, 'npx --no-install ordeal sim . --test all']) {
      const args = [resolve(commandLine), ...command.split(' ').slice(3), '--jobs', '1'];
      const { stdout, stderr } = await watch(spawn(process.execPath, args, { cwd, timeout: 120_000 })).ended;
      assert.match(stdout, /ickets must grow/, stdout + stderr);
    }
  });

  it('withholds another error without a real run, and grades the next item', async () => {
    const ana = (await grade(optionsFor({ items: [item('typo'), item('starts')] }))).submissions[0]!;
    assert.equal(statuses(ana), 'withheld passed');
    const { why = '', cause, trials } = ana.items[0]!;
    assert.match(textIn(why, 'en'), /^the test threw an error at tests\.mjs:5 /);
    assert.deepEqual(cause, { kind: 'function', name: 'tests.mjs:typo' });
    assert.deepEqual(
      trials.map(({ runtime }) => runtime),
      ['sim'],
    );
  });

  it('grades nobody if the solution fails a function, even one that a policy would spare', async () => {
    filesIn(at('course'), { 'solution/tickets.mjs': wrong });
    const either = item('either', { tests: ['tests.mjs:starts', 'tests.mjs:grows'], policy: { atLeast: 1 } });
    await assert.rejects(
      grade(optionsFor({ solution: 'solution', items: [either] })),
      /nobody was graded.*tests\.mjs:4/s,
    );
    assert.ok(!existsSync(at('out/gradebook.json')));
  });

  it('runs the solution and the class again only after a change, and does not merge across it', async () => {
    const options = optionsFor({ solution: 'solution', items: [item('starts')] });
    const runs = (): readonly number[] =>
      ['out', 'out/.solution'].map((out) => read(`${out}/journal.jsonl`).trim().split('\n').length);
    await grade(options);
    const before = await grade(options);
    assert.deepEqual(runs(), [1, 1]);
    filesIn(at('course'), { 'overlay/notes.txt': '' });
    const after = await grade(options);
    assert.deepEqual(runs(), [2, 2]);
    assert.throws(() => mergeGradebooks([before, after]), /different functions or overlays/);
  });

  const init = (): ReturnType<typeof runCommand> =>
    runCommand(['grade', 'init', '--rubric', at('course'), '--out', at('handout')]);

  it('is neither graded, handed out nor exported if the overlay earns every item', async () => {
    filesIn(at('course'), { 'overlay/tickets.mjs': `// Last year's.\n${right}` });
    const options = optionsFor({ items: [secret] });
    await assert.rejects(grade(options), /earn every item with no work/);
    await assert.rejects(autograderFiles({ rubric: at('course'), language: 'en' }), /with no work/);
    const { code, stderr } = await init();
    assert.match(stderr, /with no work/);
    assert.equal(code, 254);
    assert.ok(!existsSync(at('handout')));
  });

  it('hands out and lists a starter that earns only the public items, which a student can grade', async () => {
    filesIn(at('course'), { 'starter/tickets.mjs': wrong });
    const options = optionsFor({ starter: 'starter', items: [item('starts'), secret] });
    const { stdout, stderr } = await init();
    assert.match(stdout, /these files:\n.* {2}start\.mjs\n.* {2}tickets\.mjs\n/s, stderr);
    const { submissions } = await grade({ ...options, submissions: [at('handout')], rubric: at('handout') });
    assert.equal(statuses(submissions[0]!), 'passed');
    assert.deepEqual(notes, []);
  });

  it('withholds a submission whose source the overlay replaces, and refuses a class of them', async () => {
    filesIn(at('course'), { 'overlay/tickets.mjs': wrong, 'given/util.mjs': '// given' });
    filesIn(at('class/ana'), {
      'tickets.mjs': right,
      'util.mjs': '// given',
      'notes.md': 'Mine',
      'a.test.js': '//',
    });
    filesIn(at('class/bo'), { 'tickets.mjs': wrong, 'start.mjs': launcher.replaceAll('\n', '\r\n') });
    const options = optionsFor({ starter: 'given', items: [item('grows')] });
    await assert.rejects(dryRun(options), /all the source of every submission \(tickets\.mjs\)/);
    await dryRun({ ...options, only: 'ana' });

    filesIn(at('class/cy'), { 'start.mjs': '// edited', 'tickets.lua': '-- mine' });
    const run = await dryRun(options);
    assert.deepEqual(
      run.submissions.map(({ replaced, problems }) => [
        replaced,
        problems.map(({ isWithheld }) => isWithheld),
      ]),
      [
        [['tickets.mjs'], [true]],
        [[], []],
        [['start.mjs'], []],
      ],
    );
    assert.match(dryRunSummary(run, 'en'), /cy\n +the overlay replaces start\.mjs/);
    assert.match(notes.join(), /such as tickets\.mjs \(submissions: 2 of 3\)/);
  });

  it('names a missing function in the dry run', async () => {
    await assert.rejects(dryRun(optionsFor({ items: [item('absent')] })), /exports no function 'absent'/);
  });

  it('warns the teacher of a missing solution, but not a student', async () => {
    const options = optionsFor({ runtime: 'sim', items: [item('starts')] });
    const handout = writeHandout({
      rubric: at('course'),
      template: 'python',
      language: 'en',
      out: at('handout'),
    });
    await dryRun({ ...options, submissions: [handout], rubric: handout });
    assert.equal(notes.join(), '');
    await dryRun(options);
    assert.match(notes.join(), /names no "solution"/);
  });

  it('gives no zero for a launcher that is not in the overlay', async () => {
    filesIn(at('course'), { 'launch.mjs': launcher });
    const options = optionsFor({
      run: ['node', 'launch.mjs', '{port}', 'tickets.mjs'],
      items: [item('starts')],
    });
    await dryRun(options);
    assert.match(notes.join(), /launch\.mjs, which is beside the rubric/);
    const { status, cause } = (await grade(options)).submissions[0]!.items[0]!;
    assert.deepEqual([status, cause], ['withheld', { kind: 'path', name: 'launch.mjs' }]);
  });

  it('keeps hidden functions and the solution from a sandbox that shows their folder', async function () {
    needsSandbox(this);
    const hidden = `
      import assert from 'node:assert/strict';
      export async function secret({ nodes: [node] }) {
        const read = async (path) => (await node.request('GET', ${JSON.stringify(at('course/'))} + path)).body.text;
        const texts = await Promise.all(['bin/tool', 'hidden.mjs', 'solution/tickets.mjs'].map(read));
        assert.deepEqual(texts, ['shown', '', '']);
      }`;
    filesIn(at('course'), { 'bin/tool': 'shown', 'hidden.mjs': hidden });
    optionsFor({ runtime: 'process', solution: 'solution', items: [secret] });
    const env = { ...process.env, PATH: [at('course/bin'), process.env['PATH']].join(delimiter) };
    const { stdout, stderr } = await runCommand(
      ['grade', at('class'), '--rubric', at('course'), '--out', at('out')],
      undefined,
      env,
    );
    assert.match(stdout, /ana +1 of 1/, stdout + stderr);
  });
});
