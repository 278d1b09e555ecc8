import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dryRunSummary } from '../../../harness/cli/grade/dryRunSummary.ts';
import { dryRun, type DryRun } from '../../../harness/grading/dryRun.ts';
import { grade } from '../../../harness/grading/grade.ts';
import { writeFiles } from '../../../harness/grading/rubrics/teacherFiles.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { zipOf } from './submissions/zipOf.ts';

const manifest = (fields: object): string => JSON.stringify({ name: 'store', model: 'quorum', ...fields });

describe('a dry run', () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder(), name);
  /** Every path in the folder, with the content of the files. */
  const snapshot = (): readonly string[] =>
    readdirSync(folder(), { recursive: true, encoding: 'utf8' })
      .sort()
      .map((name) => (statSync(at(name)).isFile() ? `${name} ${readFileSync(at(name), 'base64')}` : name));
  beforeEach(() =>
    writeFileSync(at('roster.csv'), 'Name,Lab 1,Max,Lab 2,Max\nAna,9,10,,50\nBo,9,10,3,50\nCy,,10,,50\n'),
  );

  it('withholds a link to a classmate in a class that is collected as links', async () => {
    writeFiles(at('uploads'), { '1/node.py': '', '2/notes.txt': '' });
    symlinkSync(at('uploads/1/node.py'), at('uploads/2/node.py'));
    symlinkSync(at('uploads/1'), at('ana'));
    symlinkSync(at('uploads/2'), at('bo'));
    const { submissions } = await dryRun({
      submissions: [at('ana'), at('bo')],
      rubric: 'quorum',
      out: at('out'),
      unsafeNoSandbox: true,
    });
    const { isWithheld, why } = submissions[1]?.problems[0] ?? assert.fail();
    assert.match(why, /link into another submission, and/);
    assert.ok(isWithheld);
  });

  it('names a hand-in whose manifest is that of another unit', async () => {
    const names = { ana: 'g-counter', bo: 'read-write-quorums', cy: 'my-store' };
    for (const [student, name] of Object.entries(names))
      writeFiles(at(student), {
        'submission.json': manifest({ name, run: ['node', 'node.mjs'] }),
        'node.mjs': '',
      });
    const options = { submissions: Object.keys(names).map(at), out: at('out'), unsafeNoSandbox: true };
    const run = await dryRun({ ...options, rubric: 'read-write-quorums' });
    assert.deepEqual(
      run.submissions.map(({ otherUnits }) => otherUnits),
      [['g-counter'], [], []],
    );
    assert.match(dryRunSummary(run, 'en'), /^ana may be for another assignment[^]*"g-counter"/m);
    assert.doesNotMatch(dryRunSummary(await dryRun({ ...options, rubric: 'quorum' }), 'en'), /another/);
  });

  it('withholds a program that brings its own adapter, as a grading does', async () => {
    const own = manifest({ run: ['node', 'node.mjs'], client: 'own.mjs' });
    writeFiles(at('ana'), { 'submission.json': own, 'node.mjs': '', 'own.mjs': 'throw 1' });
    const options = { submissions: [at('ana')], rubric: 'quorum', out: at('out'), unsafeNoSandbox: true };
    assert.equal((await dryRun(options)).submissions[0]?.problems[0]?.isWithheld, true);
    const { items } = (await grade(options)).submissions[0]!;
    const results = new Set(items.map(({ status, cause }) => `${status} ${cause?.kind}`));
    assert.deepEqual([...results], ['withheld adapter']);
  });

  it('shows owners, the scale, missing packages and the time, and neither runs nor leaves anything', async () => {
    const trace = `import fs from 'node:fs';\nfs.writeFileSync(${JSON.stringify(at('ran'))}, '');\n`;
    const run = ['node', 'node.mjs', '{port}'];
    const ana = {
      'lab/submission.json': manifest({ run }),
      'lab/node.mjs': `import 'no-such-package';\n${trace}`,
    };
    writeFiles(at('class'), {
      'bo/submission.json': manifest({ run, build: ['node', 'node.mjs'] }),
      'bo/node.mjs': trace,
      [`\x1b[2J${'long'.repeat(30)}/report.pdf`]: '',
    });
    writeFileSync(at('class/ana.zip'), await zipOf(ana));
    const before = snapshot();
    const args = [
      'grade',
      at('class'),
      '--rubric',
      'quorum',
      '--unsafe-no-sandbox',
      '--out',
      at('out'),
      '--dry-run',
    ];
    args.push('--roster', at('roster.csv'), '--column', 'Lab 2');
    const { stdout, stderr } = await runCommand(args);
    for (const expected of [
      /^ana\.zip +→ Ana\n +program in lab$/m,
      /^Grade column: Lab 2, out of 50$/m,
      /^ {2}no-such-package \(npm package\): ana$/m,
      /own grade would be kept .*: Bo$/m,
      /No submission from: Cy$/m,
      /^Estimated time: about \d+ \w+ – \d+ min /m,
    ])
      assert.match(stdout, expected);
    const lines = (stdout + stderr).split('\n');
    assert.deepEqual(
      lines.filter((line) => line.length > 80 || line.includes('\x1b')),
      [],
    );
    const json = JSON.parse((await runCommand([...args, '--json'])).stdout) as DryRun;
    assert.deepEqual(
      json.submissions.flatMap(({ students }) => students),
      ['Ana', 'Bo'],
    );
    assert.deepEqual(snapshot(), before);
  });

  it('agrees with the grading, and leaves its folder as it is', async () => {
    writeFiles(at('class'), {
      'ana/v1/submission.json': '1',
      'ana/v2/submission.json': '2',
      'bo/submission.json': '',
      'eva/submission.json': '',
      'notes.txt': '',
    });
    const options = {
      submissions: [at('class')],
      rubric: 'quorum',
      unsafeNoSandbox: true,
      out: at('out'),
      roster: at('roster.csv'),
    };
    const book = await grade(options);
    const before = snapshot();
    const { submissions, reconciliation } = await dryRun(options);
    assert.deepEqual(snapshot(), before);
    assert.deepEqual(
      submissions.map(({ name, students, max, problems }) => [
        name,
        students[0],
        max,
        problems[0]?.isWithheld,
      ]),
      book.submissions.map(({ name, student, max, needsPerson }) => [name, student, max, needsPerson]),
    );
    assert.deepEqual(reconciliation.leftOver, book.reconciliation.leftOver);
    assert.deepEqual(reconciliation.roster, { ...book.reconciliation.roster, entered: 0, notEntered: [] });
  });
});
