/** A mark depends on the student's own trials alone. Here the same files fare differently in every run, as with a race. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { ItemGrade, Rubric } from '../../../../harness/contract/grading.ts';
import { FailedProgram } from '../../../../harness/grading/blame/failedProgram.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { Journal } from '../../../../harness/grading/trials/journal.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';
import { runItems } from '../../../../harness/grading/trials/runItems.ts';
import type { Runners } from '../../../../harness/grading/trials/runners.ts';
import { itDeeper } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { examination, violation, type Result } from '../scoring/examinations.ts';
import { runnersOf } from './givenResults.ts';

/** What a student's runs come to, one after another, and what they log. */
type Luck = readonly { readonly result: Result; readonly log: string }[];
type Marks = Readonly<Record<string, readonly ItemGrade[] | undefined>>;

const luck: fc.Arbitrary<Luck> = fc.array(
  fc.record({
    result: fc.oneof(fc.constant({}), violation),
    log: fc.constantFrom('listening', 'listening', 'OSError: [Errno 18] Invalid cross-device link'),
  }),
  { minLength: 1, maxLength: 4 },
);
const students = fc.record({ ana: luck, bo: luck, cy: luck });
const unused = runnersOf(() => assert.fail('nothing is simulated'), { outcome: 'held' }, { outcome: 'held' });

describe('the marks of students with equal files', () => {
  const folder = temporaryFolder();
  const newFolder = (): string => mkdtempSync(join(folder(), 'out-'));

  function runnersWith(own: Luck, name: string, out: string): Runners {
    let count = 0;
    const runReal: Runners['runReal'] = (trial) => {
      const { result, log } = own[count++ % own.length] ?? assert.fail('nothing may run again');
      const evidence = `runs/${name}/${count}`;
      if (result.outcome !== undefined) writeFiles(out, { [`${evidence}/nodes/n1/stderr.log`]: log });
      return Promise.resolve({
        name: trial.name,
        outcome: 'held',
        repeat: '',
        seconds: 0,
        evidence,
        ...result,
      });
    };
    return { ...unused, runReal };
  }

  async function gradeClass(
    rubric: Rubric,
    lucks: Readonly<Record<string, Luck>>,
    out: string,
  ): Promise<Marks> {
    const equipped = { program: new FailedProgram(newFolder(), { run: ['./start'] }), tools: [] };
    const journal = new Journal(join(out, 'journal.jsonl'));
    const grading = Object.entries(lucks).map(async ([name, own]) => {
      const grades = await runItems(rubric, {
        name,
        out,
        runs: out,
        journal,
        runners: runnersWith(own, name, out),
        plan: (item) => ({
          trials: trialsOf(rubric, item),
          program: { sandbox: true },
          identity: [],
          equipped,
        }),
      });
      return [name, grades] as const;
    });
    return Object.fromEntries(await Promise.all(grading).finally(() => journal.close()));
  }

  itDeeper(
    "depend neither on resuming, classmates, shards, the journal's order nor run folders",
    (isDeep) => {
      const law = fc.property(examination, students, async ({ rubric }, { ana, bo, cy }) => {
        const out = newFolder();
        const whole = await gradeClass(rubric, { ana, bo, cy }, out);
        const shards = [
          await gradeClass(rubric, { cy, ana }, newFolder()),
          await gradeClass(rubric, { bo }, newFolder()),
        ];
        assert.deepEqual(Object.assign({}, ...shards), whole);

        const resumed = (): Promise<Marks> => gradeClass(rubric, { cy: [], bo: [], ana: [] }, out);
        assert.deepEqual(await resumed(), whole);
        const file = join(out, 'journal.jsonl');
        const lines = readFileSync(file, 'utf8').trimEnd().split('\n');
        writeFileSync(file, `${lines.toReversed().join('\n')}\n`);
        assert.deepEqual(await resumed(), whole);
        rmSync(join(out, 'runs'), { recursive: true, force: true });
        assert.deepEqual(await resumed(), whole);
      });
      return fc.assert(law, { seed: 1, numRuns: isDeep ? 200 : 10 });
    },
  );
});
