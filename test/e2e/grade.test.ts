/** `grade` as an instructor uses it: a correct and a buggy program, graded twice. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Gradebook, Rubric } from '../../harness/contract/grading.ts';
import { runCommand } from '../command.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

const right = 'eventual-node';
const wrong = 'quorum-node-forgets';

const rubric: Rubric = {
  title: 'Two items',
  items: [
    { id: 'starts', title: 'It answers', points: 1, tests: ['write-and-read'] },
    { id: 'durable', title: 'It remembers', points: 3, tests: ['forgets-after-kill'], requires: ['starts'] },
  ],
};

interface Printed {
  readonly submissions: readonly {
    readonly name: string;
    readonly score: number;
    readonly isInDoubt?: true;
    readonly items: readonly { readonly id: string; readonly status: string }[];
  }[];
}

describe('grade', () => {
  const folder = folderOfCheckedRuns();

  it('scores submissions, keeps the evidence, and reuses stored results', async () => {
    const out = join(folder(), 'grades');
    const file = join(folder(), 'rubric.json');
    writeFileSync(file, JSON.stringify(rubric));
    const submissions = [right, wrong].map((name) => `test/submissions/${name}`);
    const flags = ['--rubric', file, '--jobs', '2', '--unsafe-no-sandbox', '--out', out, '--json'];
    const roster = join(folder(), 'class.csv');
    writeFileSync(roster, `Name,Lab (0-8)\n${right},\n${wrong},\n`);
    flags.push('--roster', roster, '--column', 'Lab (0-8)');
    const grade = (): ReturnType<typeof runCommand> => runCommand(['grade', ...submissions, ...flags]);

    const first = await grade();
    assert.equal(first.code, 0, first.stderr);
    const { submissions: graded } = JSON.parse(first.stdout) as Printed;
    const scores = graded.map(({ name, score, items }) => [name, score, items.map(({ status }) => status)]);
    assert.deepEqual(scores, [
      [right, 4, ['passed', 'passed']],
      [wrong, 1, ['passed', 'failed']],
    ]);

    const journal = join(out, 'journal.jsonl');
    const book = JSON.parse(readFileSync(join(out, 'gradebook.json'), 'utf8')) as Gradebook;
    const [trial] = book.submissions.find(({ name }) => name === wrong)?.items[1]?.trials ?? [];
    assert.match(
      trial?.repeat ?? '',
      /^npx --no-install ordeal \w+ \. (--rules \S+ )?--test forgets-after-kill/,
    );
    assert.ok(existsSync(join(out, trial?.evidence ?? 'none', 'history.jsonl')), 'the evidence is kept');
    for (const name of ['index.html', 'grades.csv', `submissions/${wrong}/report.html`])
      assert.ok(existsSync(join(out, name)), name);

    assert.match(readFileSync(join(out, 'grades.csv'), 'utf8'), new RegExp(`^${wrong},2\\b`, 'm'));

    const before = readFileSync(journal, 'utf8');
    const again = await grade();
    assert.deepEqual([again.code, again.stdout], [0, first.stdout], again.stderr);
    assert.equal(readFileSync(journal, 'utf8'), before, 'nothing was run again');

    const decisions = join(folder(), 'decisions.csv');
    flags.push('--decisions', decisions);
    writeFileSync(decisions, `submission,item,points,reason\n${wrong},durable,9,too many\n`);
    const doubted = JSON.parse((await grade()).stdout) as Printed;
    assert.deepEqual(
      doubted.submissions.map(({ isInDoubt }) => isInDoubt),
      [undefined, true],
    );
  });
});
