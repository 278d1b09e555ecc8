/** A unit's marks must not depend on the structure or the language of its solution. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { SubmissionGrade } from '../../../../harness/contract/grading.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import { gradePrograms } from '../../../../harness/grading/calibration/gradeUnit.ts';
import { writeUnitProgram, type UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { builtInUnitFolder, unitNames } from '../../../../harness/grading/units/index.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { itFurther } from '../../../depth.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { missingFor, pathFor } from './handIn.ts';
import { knownMistakes, mistakesIn, otherPrograms, type OtherProgram } from './otherPrograms.ts';

/** By program: the mistakes that no grading catches yet. */
const escaping: Readonly<Record<string, readonly string[]>> = {
  'election in python': ['follower-does-not-save'],
  'read-write-quorums in go': ['undoes-refused-write'],
  'read-write-quorums in javascript': ['undoes-refused-write'],
  'storage-node in go': ['sends-latest-values'],
  'storage-node in python': ['sends-latest-values', 'logs-late-copy', 'waits-too-long'],
};

function missingToRun(unit: string, { language }: OtherProgram): readonly string[] {
  if (language !== 'go') return missingFor(unit);
  const lacksHttp2 = unit === 'election' && !existsSync('/usr/share/gocode/src/golang.org/x/net');
  const http2 = lacksHttp2 ? ['golang.org/x/net (apt-get install golang-golang-x-net-dev)'] : [];
  return [...missingProgram('go'), ...http2, ...missingFor(unit)];
}

function graded(unit: string, program: UnitProgram, untilLoss: boolean): Promise<SubmissionGrade> {
  // The folder of the right Python may also have an older Node.
  if (Object.keys(program.sources).some((file) => file.endsWith('.py'))) process.env['PATH'] = pathFor(unit);
  return withTemporaryFolder('ordeal-unit-', async (out) => {
    const [grade] = await gradePrograms(builtInUnitFolder(unit), [program], out, { jobs: 1, untilLoss });
    return grade!;
  });
}

function reasonsIn({ items }: SubmissionGrade): string {
  return JSON.stringify(items.map(({ why }) => why));
}

for (const unit of unitNames)
  for (const program of otherPrograms(unit))
    describe(`${unit} in ${program.language}`, function () {
      this.timeout(15 * 60_000);
      const path = process.env['PATH'];
      afterEach(() => {
        process.env['PATH'] = path;
      });

      it('has each known mistake as edits that apply, or says why it cannot', () => {
        const names = knownMistakes(unit).map(({ name }) => name);
        assert.deepEqual(Object.keys(program.rows), names);
        for (const { name, sources } of mistakesIn(unit, program))
          assert.notDeepEqual(sources, program.sources, name);
      });

      // Lint parses the programs in the other languages.
      if (program.language === 'go')
        it('is formatted, and builds', async function () {
          needs(this, missingToRun(unit, program));
          await withTemporaryFolder('ordeal-unit-', (out) => {
            const cwd = writeUnitProgram(builtInUnitFolder(unit), program, out);
            assert.equal(execFileSync('gofmt', ['-l', '.'], { cwd, encoding: 'utf8' }), '');
            const { build } = JSON.parse(program.sources['submission.json']!) as Required<Manifest>;
            execFileSync(build[0]!, build.slice(1), { cwd });
            assert(existsSync(join(cwd, 'store')));
          });
        });

      itFurther('keeps 100', async function () {
        needs(this, missingToRun(unit, program));
        const grade = await graded(unit, program, false);
        assert.deepEqual([grade.score, grade.needsPerson], [100, false], reasonsIn(grade));
      });

      const missed = escaping[this.title] ?? [];
      for (const mistake of mistakesIn(unit, program).filter(({ name }) => !missed.includes(name)))
        itFurther(`loses points with ${mistake.name}`, async function () {
          needs(this, missingToRun(unit, program));
          const grade = await graded(unit, mistake, true);
          // A program that a bad edit has broken has not been caught at its mistake.
          const isCaught = grade.items.some(({ status }) => status === 'failed' || status === 'vacuous');
          assert(isCaught, reasonsIn(grade));
        });
    });
