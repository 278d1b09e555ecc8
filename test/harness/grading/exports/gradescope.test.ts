import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { parse } from 'yaml';
import { loadRubric, rubricNames } from '../../../../harness/grading/rubrics/select.ts';
import { autograder } from '../../../../harness/grading/exports/autograder.ts';
import { gradescopeResults } from '../../../../harness/grading/exports/gradescope.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { itemGrade, submissionGrade } from './grades.ts';

/** The fields that Gradescope documents. It rejects results with any others. */
const fields = {
  all: 'score execution_time output output_format visibility stdout_visibility extra_data tests leaderboard',
  test: 'score max_score status name name_format number output output_format tags visibility extra_data',
};

describe('results for Gradescope', () => {
  it('have only documented fields, and the total score of the items', () => {
    const grade = submissionGrade('ana', [
      itemGrade('reads', 0, { why: 'n2 answered 1' }),
      itemGrade('writes', 10, { visibility: 'after-due-date' }),
    ]);
    const results = gradescopeResults(grade, 'en') as {
      readonly score: number;
      readonly tests: readonly Readonly<Record<string, unknown>>[];
    };
    for (const name of Object.keys(results)) assert.ok(fields.all.split(' ').includes(name), name);
    for (const name of results.tests.flatMap(Object.keys))
      assert.ok(fields.test.split(' ').includes(name), name);
    assert.equal(results.score, 10);
    assert.deepEqual(
      results.tests.map(({ status, visibility }) => [status, visibility]),
      [
        ['failed', 'visible'],
        ['passed', 'after_due_date'],
      ],
    );
  });

  it('do not show a withheld item as failed', () => {
    const grade = submissionGrade('ana', [itemGrade('clocks', 0, { status: 'withheld' })]);
    const { output, tests } = gradescopeResults(grade, 'en') as { output: string; tests: object[] };
    assert.match(output, /provisional/);
    assert.deepEqual(
      tests.flatMap(Object.keys).filter((name) => ['score', 'status'].includes(name)),
      [],
    );
  });

  it('come from the same rubric as local grading, with no run dropped', () => {
    for (const name of rubricNames) {
      const files = autograder({ rubric: loadRubric(name), language: 'en' });
      assert.deepEqual(parse(files['rubric.yaml'] ?? ''), loadRubric(name));
      assert.doesNotMatch(files['run_autograder'] ?? '', /--budget/);
    }
  });

  it('come from an image that is set up with apt-get or dnf, whichever it has', function () {
    needs(this, missingProgram('bash'));
    const { 'setup.sh': script = '' } = autograder({ rubric: undefined, language: 'en' });
    for (const manager of ['apt-get', 'dnf']) {
      const stubs = [manager, 'npm', 'n', 'useradd', 'chmod'].map(
        (name) => `${name}() { echo ${name} "$@"; }`,
      );
      const printed = execFileSync('bash', ['-c', ['PATH=', ...stubs, script].join('\n')], {
        encoding: 'utf8',
      });
      assert.match(printed, new RegExp(`^${manager} install -y nodejs .* libfaketime`, 'm'));
    }
  });

  it('are written even if the grader fails', () => {
    const { run_autograder: script = '' } = autograder({ rubric: undefined, language: 'en' });
    const [, fallback = ''] = /echo '(.*)' > results\/results\.json/.exec(script) ?? [];
    assert.equal((JSON.parse(fallback.replace(`'$code'`, '255')) as { score: number }).score, 0);
  });
});
