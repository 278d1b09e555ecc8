/** The submissions have no program, so they score 0 without a trial. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { grade } from '../../../../harness/grading/grade.ts';
import { mergeGrades } from '../../../../harness/grading/merge.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { findSubmissions } from '../../../../harness/grading/submissions/classDownload.ts';
import { layoutOf } from '../../../../harness/grading/submissions/layout.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { zipOf } from './zipOf.ts';

/** With a closing quote in the first column and a document end, as Ruby writes them. */
const metadata = `---
submission_11:
  :submitters:
  - :name: Ana García
    :sid: '0071'
    :email: ana@example.org
  - :name: Bo Lee
    :sid: 
    :email: bo@example.org
  :results:
    output: 'Done

'
  :history:
  - :submitters:
    - :name: Cy Ruiz
...
submission_12:
  :created_at: 2026-01-01 00:00:00.000000000 Z
  :submitters:
  - :name: Cy Ruiz
    :sid: 73
    :email: cy@example.org
`;
const files = {
  'assignment_5_export/submission_metadata.yml': metadata,
  'assignment_5_export/submission_11/report.pdf': '',
  'assignment_5_export/submission_12/v1/submission.json': '',
  'assignment_5_export/submission_12/v2/submission.json': '',
};

describe("Gradescope's export", () => {
  const folder = temporaryFolder();
  const at = (...names: readonly string[]): string => join(folder(), ...names);
  beforeEach(() => writeFiles(at('lab'), files));

  it('names the submitters of each submission, however it is passed', async () => {
    writeFileSync(at('submissions.zip'), await zipOf(files));
    writeFiles(at('late'), { 'submission.json': '' });
    const unpacked = at('lab', 'assignment_5_export');
    const entries = readdirSync(unpacked).map((name) => join(unpacked, name));
    for (const paths of [
      [at('submissions.zip')],
      [at('submissions.zip'), at('late')],
      [at('lab')],
      [unpacked],
      entries,
    ]) {
      const { submissions, leftOver } = await findSubmissions(paths, { layout: layoutOf(), out: at('out') });
      const lines = submissions
        .filter(({ name }) => name !== 'late')
        .map(
          ({ name, submitters = [] }) =>
            `${name}: ${submitters.map((one) => `${one.name}#${one.id}`).join()}`,
        );
      assert.deepEqual(
        [lines, leftOver],
        [['submission_11: Ana García#0071,Bo Lee#', 'submission_12: Cy Ruiz#73'], []],
      );
    }
  });

  it('gives every member of a group its grade, also in a later merge', async () => {
    const book = await grade({
      submissions: [at('lab')],
      rubric: 'quorum',
      unsafeNoSandbox: true,
      out: at('out'),
    });
    assert.deepEqual(
      book.submissions.map(({ student }) => student),
      ['Ana García; Bo Lee', 'Cy Ruiz'],
    );
    writeFileSync(at('class.csv'), 'Email,Grade\nbo@example.org,\nana@example.org,\ndi@example.org,\n');
    await mergeGrades({ folders: [at('out')], out: at('merged'), roster: at('class.csv') });
    const cells = readFileSync(at('merged', 'grades.csv'), 'utf8').match(/^\w+@example\.org,\d*/gm);
    assert.deepEqual(cells, ['bo@example.org,0', 'ana@example.org,0', 'di@example.org,']);
  });
});
