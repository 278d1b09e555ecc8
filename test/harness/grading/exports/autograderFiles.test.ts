/** What an autograder's archive holds, and the checks of its solution and its starter. */
import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { autograderFiles } from '../../../../harness/grading/exports/autograderFiles.ts';
import { requireStartingStarter, starterRubric } from '../../../../harness/grading/exports/starterCheck.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { layOver } from '../../../../harness/targets/submission/overlay.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

const starts = { id: 'starts', title: 'Starts', points: 10, tests: ['count-and-read'] };
const lacksPackage = 'import no_such_package\n';

describe('an autograder', () => {
  const folder = temporaryFolder();
  const unit = (): string => join(folder(), 'unit');

  beforeEach(function () {
    needs(this, missingProgram('python3'));
    cpSync(builtInUnitFolder('g-counter'), unit(), { recursive: true });
  });

  /** Exports a copy of a unit with one item, after changing its files and the fields of its rubric. */
  async function exported(changed: Record<string, string> = {}, fields = {}) {
    const rubric = { title: 'Counter', model: 'crdt', durable: false, items: [starts], ...fields };
    writeFiles(unit(), { 'rubric.yaml': JSON.stringify(rubric), ...changed });
    const { files, warnings } = await autograderFiles({ rubric: unit(), language: 'en' });
    return { files, warnings: warnings.map(inEnglish).join('\n') };
  }

  const removeSolution = (): void => rmSync(join(unit(), 'solution'), { recursive: true });

  it("has a unit's starter, and nothing of its solution", async () => {
    const { files, warnings } = await exported();
    assert.equal(warnings, '');
    assert.deepEqual([...files.keys()].sort(), [
      'image-check.yaml',
      'image-check/node.py',
      'image-check/submission.json',
      'image-check/web.py',
      'rubric.yaml',
      'run_autograder',
      'setup.sh',
    ]);
    assert.deepEqual(files.get('image-check/node.py').content, readFileSync(join(unit(), 'starter/node.py')));
    assert.match(files.get('setup.sh').content.toString(), /check-starter \/autograder\/source\n$/);
  });

  it('has the overlay, without which the named solution would not run, and drops that name', async () => {
    const changed = {
      'given/counter.py': readFileSync(join(unit(), 'starter/node.py'), 'utf8'),
      'solution/node.py': 'import runpy\nrunpy.run_path("counter.py", run_name="__main__")\n',
    };
    const { files, warnings } = await exported(changed, { overlay: 'given', solution: 'solution' });
    assert.equal(warnings, '');
    assert.ok(files.has('given/counter.py'));
    for (const name of ['rubric.yaml', 'image-check.yaml'])
      assert.doesNotMatch(files.get(name).content.toString(), /solution/);
  });

  it('has neither the files nor the name of a starter that the rubric names', async () => {
    removeSolution();
    const { files } = await exported({}, { starter: 'starter' });
    assert.deepEqual([...files.keys()].sort(), ['rubric.yaml', 'run_autograder', 'setup.sh']);
    assert.doesNotMatch(files.get('rubric.yaml').content.toString(), /starter/);
  });

  it('has the test functions with their imports, and a warning about the hidden ones', async () => {
    removeSolution();
    const changed = {
      'open.mjs': 'export async function first() {}',
      'secret.mjs': "export { second } from './helper.mjs';",
      'helper.mjs': 'export async function second() {}',
    };
    const items = [
      { ...starts, tests: ['open.mjs:first'] },
      { ...starts, id: 'secret', tests: ['secret.mjs:second'], visibility: 'hidden' },
    ];
    const { files, warnings } = await exported(changed, { items });
    for (const name of Object.keys(changed)) assert.ok(files.has(name), name);
    assert.match(warnings, /could read these hidden test functions: secret\.mjs:second\. /);
  });

  it('is refused if the solution loses points', async () => {
    await assert.rejects(
      exported({ 'solution/node.py': 'print(1 / 0)\n' }),
      /give the solution 0\/10.* Item starts: /,
    );
  });

  it('comes with a warning if this machine cannot run the solution', async () => {
    assert.match((await exported({}, { toolchain: { node: '99' } })).warnings, /untested.*Node\.js 99/);
    assert.match(
      (await exported({ 'solution/node.py': lacksPackage })).warnings,
      /untested.*no_such_package/,
    );
  });

  it('comes with warnings of a missing solution, and of imports that the rubric does not name', async () => {
    removeSolution();
    const client = "import 'node:net';\nimport 'ordeal';\nimport 'pg';\nimport 'redis';\n";
    const { warnings } = await exported(
      { 'client.mjs': client },
      { client: 'client.mjs', packages: { npm: ['pg@8'] } },
    );
    assert.match(warnings, /packages\.npm: redis$/m);
    assert.match(warnings, /names no solution/);
  });

  describe('has an image that', () => {
    async function build(starter: string): Promise<void> {
      removeSolution();
      const { files } = await exported({ 'starter/node.py': starter });
      layOver(join(folder(), 'source'), files);
      await requireStartingStarter(join(folder(), 'source'), {});
    }

    it('builds if the starter starts, even without any route', () =>
      build(`import http.server, sys
port = int(sys.argv[sys.argv.index("--port") + 1])
http.server.ThreadingHTTPServer(("127.0.0.1", port), http.server.BaseHTTPRequestHandler).serve_forever()
`));

    it('does not build if the starter lacks a package', () =>
      assert.rejects(build(lacksPackage), /does not build or start in this image: .*no_such_package/));

    it('does not build if the starter crashes', () =>
      assert.rejects(build('print(1 / 0)\n'), /does not build or start in this image/));

    it('starts each program of the course once', () => {
      assert.deepEqual(
        starterRubric(loadRubric('course')).items.map(({ program, tests }) => `${program} ${tests.length}`),
        ['eventual 1', 'quorum 1', 'counter 1', 'leader 1'],
      );
    });
  });
});
