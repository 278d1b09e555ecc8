import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { simulate } from '../../../../harness/campaign/simulate.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import type { Submission } from '../../../../harness/contract/submission.ts';
import { defaultRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { planItem } from '../../../../harness/grading/trials/planItem.ts';
import { build } from '../../../../harness/targets/submission/build.ts';
import { readSubmission, withRules } from '../../../../harness/targets/submission/manifest.ts';
import { submissionTarget } from '../../../../harness/targets/submission/target.ts';
import { models } from '../../../../nodes/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { fixed, writeStore } from '../../campaign/replay/store.ts';

describe("a manifest's overlay", () => {
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  const run = ['node', 'store.mjs', '{id}', '{port}', '{peerUrls}'];
  const manifest = { name: 'store', model: 'eventual', run };
  const own = (): Submission => readSubmission(at('ana'), models);

  beforeEach(() =>
    writeFiles(folder(), {
      'ana/submission.json': JSON.stringify({ ...manifest, overlay: '../course/files' }),
      'ana/note': 'original',
      'course/submission.json': JSON.stringify({ ...manifest, overlay: 'files' }),
      'course/files/note': 'overlaid',
    }),
  );

  async function noteAfterBuild(submission: Submission, isSandboxed: boolean): Promise<string> {
    const built = await build({ submission, folder: at('runs/1'), isSandboxed });
    assert.equal(readFileSync(at('ana/note'), 'utf8'), 'original');
    return readFileSync(join(built, 'note'), 'utf8');
  }

  it('is laid over a copy', async () => {
    assert.equal(await noteAfterBuild(own(), false), 'overlaid');
  });

  it('applies in a sandbox only if the user named it', async () => {
    assert.equal(await noteAfterBuild(own(), true), 'original');
    assert.match(
      inEnglish(submissionTarget(own(), { isolation: 'sandbox' }).assumptions![0]!),
      /overlay is ignored/,
    );
    const described = readSubmission(at('ana'), models, at('course/submission.json'));
    assert.equal(await noteAfterBuild(described, true), 'overlaid');
  });

  it('is ignored in grading, even without a sandbox', async () => {
    const { rubric } = defaultRubric(at('ana'), 'links');
    const { program } = planItem({ folder: at('ana'), rubric }, rubric.items[0]!, 'links');
    assert.equal(await noteAfterBuild(withRules(own(), program.rules!, models), false), 'original');
  });

  it('is an error if it is missing', async () => {
    const submission = withRules(own(), JSON.stringify({ overlay: at('lost') }), models);
    await assert.rejects(noteAfterBuild(submission, false), /cannot use the files in .*lost/);
  });

  it('can supply the script that the simulator starts', async () => {
    writeStore(at('course/files'), fixed);
    const search = { seed: 1, seeds: 1, jobs: 1, timeLimit: 1, rate: 20, faults: 'none' };
    const result = await simulate({
      ...search,
      submission: at('ana'),
      manifest: at('course/submission.json'),
    });
    assert.equal(result.valid, true);
    assert.deepEqual(readdirSync(at('ana')), ['note', 'submission.json']);
  });
});
