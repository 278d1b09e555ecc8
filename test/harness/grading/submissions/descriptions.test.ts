import assert from 'node:assert/strict';
import { mkdtempSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { dryRunSummary } from '../../../../harness/cli/grade/dryRunSummary.ts';
import { dryRun } from '../../../../harness/grading/dryRun.ts';
import { publicPart } from '../../../../harness/grading/handout/handout.ts';
import { filesOfRubric, writeFiles, type Files } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const item = { id: 'works', title: 'Works', points: 1, tests: ['write-and-read'] };
const rubric = { title: 'Raft', model: 'raft', descriptions: 'teams', items: [item] };
const manifest = { name: 'one', model: 'raft', run: ['node', 'node.mjs', '{port}', '{peers}'] };
const handedIn = 'class/Año 1_11_assignsubmission_file';
const described = 'teams/Año 1_11';
const describing = (fields: object = {}): Files => ({
  [`${described}/submission.json`]: JSON.stringify({ ...manifest, ...fields }),
});
const importing = (path: string): Files => ({
  ...describing({ client: 'adapter.mjs' }),
  [`${described}/adapter.mjs`]: `export { default } from '${path}';`,
});

describe('a folder of descriptions', () => {
  const folder = temporaryFolder();
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(folder(), 'course-'));
  });

  function preview(files: Files, rules: object = {}) {
    writeFiles(root, {
      'rubric.json': JSON.stringify({ ...rubric, ...rules }),
      [`${handedIn}/node.mjs`]: '',
      [`${handedIn}/submission.json`]: JSON.stringify({ ...manifest, client: 'own.mjs' }),
      [`${handedIn}/own.mjs`]: "throw new Error('loaded');",
      'class/Año 1_12_assignsubmission_file/node.mjs': '',
      ...files,
    });
    return dryRun({
      submissions: [join(root, 'class')],
      rubric: join(root, 'rubric.json'),
      out: join(root, 'grades'),
      unsafeNoSandbox: true,
    });
  }

  async function assertWithheld(files: Files, reason: RegExp, rules?: object) {
    const [problem] = (await preview(files, rules)).submissions[0].problems;
    assert.equal(problem.isWithheld, true);
    assert.match(problem.why, reason);
  }

  it("replaces a submission's manifest and adapter, and not a namesake's", async () => {
    const run = await preview({
      [`${described.normalize('NFD')}/submission.json`]: JSON.stringify(manifest),
    });
    assert.deepEqual(run.submissions[0].problems, []);
    assert.equal(run.submissions[1].problems[0].isWithheld, true);
    const command = `npx --no-install ordeal init ${root}/class --rubric ${root}/rubric.json --only 'Año 1_12_assignsubmission_file'`;
    assert(dryRunSummary(run, 'en').includes(`\n  ${command}\n`));
  });

  it('grades nobody by a draft', () =>
    assertWithheld({ [`${described}/draft.json`]: JSON.stringify(manifest) }, /still a draft/));

  it('grades nobody by an adapter that is still a template', () =>
    assertWithheld(
      {
        ...describing({ client: 'adapter.mjs' }),
        [`${described}/adapter.mjs`]:
          "export default {\n  setup() {\n    throw unfinished('setup');\n  },\n};",
      },
      /not filled in/,
    ));

  it('charges no team for a mistake in its description', () =>
    assertWithheld(describing({ run: 'node' }), /run must be a list/));

  for (const fields of [
    { durable: false },
    { timeoutMs: 9000 },
    { pace: { failoverSeconds: 9 } },
    { random: { faults: [] } },
    { options: {} },
  ])
    it(`leaves ${Object.keys(fields)[0]} to the rubric`, () =>
      assertWithheld(describing(fields), /only the rubric may set/));

  it('cannot shrink the cluster', () => assertWithheld(describing({ nodes: 1 }), /at least 3/));

  it('cannot spare a test by leaving out its operation', () =>
    assertWithheld(describing({ api: { operations: { cas: null } } }), /description lacks \(cas\)/, {
      items: [{ ...item, tests: ['write-and-read', 'cas-at-once'] }],
    }));

  it("loads no adapter that is, imports or links to a submission's file", async () => {
    const outside = /own\.mjs is outside the description/;
    const own = join(root, handedIn, 'own.mjs');
    await assertWithheld(describing({ client: own }), outside);
    for (const path of [own, `file://${own}`, `../../${handedIn}/own.mjs`])
      await assertWithheld(importing(path), outside);
    symlinkSync(own, join(root, described, 'link.mjs'));
    await assertWithheld(importing('./link.mjs'), outside);
  });

  it("loads none of a submission's code from a run's copy or through linked packages", async () => {
    const copy = 'runs/1/nodes/n1/copy/own.mjs';
    const outside = /is outside the description/;
    await assertWithheld({ ...importing(`./${copy}`), [`${described}/${copy}`]: '' }, outside);
    symlinkSync(join(root, handedIn), join(root, described, 'node_modules'));
    await assertWithheld(importing('own.mjs'), outside);
  });

  it('must lie outside the download, and needs a rubric with a model and no commands', async () => {
    await assert.rejects(preview({}, { descriptions: 'class/teams' }), /keep the two folders apart/);
    await assert.rejects(preview({}, { model: undefined }), /needs a "model"/);
    await assert.rejects(preview({}, { run: ['x'] }), /run cannot be used with "descriptions"/);
  });

  it('is neither handed out nor exported', async () => {
    assert.equal(publicPart(rubric).descriptions, undefined);
    assert.throws(() => filesOfRubric(rubric, root), /cannot be exported/);
    await assert.rejects(preview(describing(), { overlay: 'teams' }), /students would get/);
  });
});
