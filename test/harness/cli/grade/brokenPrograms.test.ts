/** A broken program loses only its own points, whatever it does, and leaves nothing behind. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { textIn, type Gradebook, type SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { startCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { processesWith } from '../../../e2e/processes.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { brokenPrograms, makeBrokenPrograms } from './brokenPrograms.ts';
import { byText } from '../../../../harness/base/byText.ts';
import { itLongUnless } from '../../../depth.ts';

const rubric = {
  title: 'It answers',
  items: [{ id: 'answers', title: 'It answers', points: 1, tests: ['write-and-read'] }],
};

const namesWhere = (isMeant: (answer: string | undefined) => boolean): readonly string[] =>
  Object.entries(brokenPrograms).flatMap(([name, { answer }]) => (isMeant(answer) ? [name] : []));
/** Each class includes a correct program, which must be unaffected. */
const classes = {
  'that run badly': namesWhere((answer) => answer === undefined),
  'that answer badly': ['right', ...namesWhere((answer) => answer !== undefined)],
};

describe('programs', () => {
  const folder = temporaryFolder();
  before(function () {
    needsSandbox(this);
  });

  function reasonOf({ items: [item] }: SubmissionGrade): string {
    const problems = item?.trials.map(({ problem }) => problem?.explanation ?? '') ?? [];
    return [textIn(item?.why ?? '', 'en'), ...problems].join('\n');
  }

  for (const [kind, names] of Object.entries(classes))
    itLongUnless(kind === 'that run badly')(
      `${kind} lose only their own points, with a specific reason, and leave nothing behind`,
      async () => {
        const [submissions, outside, temporary, out] = ['class', 'outside', 'temporary', 'out'].map(
          (name) => {
            const place = join(folder(), name);
            mkdirSync(place);
            return place;
          },
        ) as [string, string, string, string];
        makeBrokenPrograms(submissions, outside, names);
        const rubricFile = join(folder(), 'rubric.json');
        writeFileSync(rubricFile, JSON.stringify(rubric));
        const { ended } = startCommand(
          ['grade', submissions, '--rubric', rubricFile, '--out', out, '--jobs', '3'],
          { ...process.env, TMPDIR: temporary },
        );
        const { code, stderr } = await ended;
        assert.equal(code, 0, stderr);

        const book = JSON.parse(readFileSync(join(out, 'gradebook.json'), 'utf8')) as Gradebook;
        assert.deepEqual(
          book.submissions.map(({ name }) => name),
          names.toSorted(byText),
        );
        for (const grade of book.submissions) {
          const lostFor = brokenPrograms[grade.name]?.lostFor ?? null;
          assert.equal(grade.score, lostFor === null ? 1 : 0, `${grade.name}: ${reasonOf(grade)}`);
          if (lostFor !== null) assert.match(reasonOf(grade), lostFor);
          const page = readFileSync(join(out, 'submissions', grade.name, 'report.html'), 'utf8');
          assert.ok(!page.includes('<script>document.title'), `${grade.name} writes into its page`);
        }
        // A namespace lives as long as a process or a mount holds it, and a port as long as its process.
        assert.deepEqual(processesWith(folder()), []);
        assert.ok(!readFileSync('/proc/self/mountinfo', 'utf8').includes(folder()));
        assert.deepEqual([...readdirSync(outside), ...readdirSync(temporary)], []);
      },
    );
});
