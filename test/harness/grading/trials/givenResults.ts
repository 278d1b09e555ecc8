/** Grades a program that never runs: the result of each of its runs is given. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GradedTrial, ItemGrade, Rubric } from '../../../../harness/contract/grading.ts';
import { withDefaults } from '../../../../harness/campaign/campaign.ts';
import { stageTeacherFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { findingOf, type SimFinding, type SimTask } from '../../../../harness/grading/simulation/tasks.ts';
import type { EquippedProgram } from '../../../../harness/grading/toolchain/tools.ts';
import { Journal } from '../../../../harness/grading/trials/journal.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';
import { planItem } from '../../../../harness/grading/trials/planItem.ts';
import { runItems } from '../../../../harness/grading/trials/runItems.ts';
import type { Runners } from '../../../../harness/grading/trials/runners.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import { runs, seedPlan, type RunName } from '../../results/recordedRuns.ts';

/** Stands for a simulation worker, and throws what that would. */
export type Simulate = (task: SimTask) => SimFinding;
export type RealResult = Partial<GradedTrial> & Pick<GradedTrial, 'outcome'>;

/** Answers every task with the finding of a recorded run. */
export function recorded(name: RunName, changes: Partial<SimFinding> = {}): Simulate {
  return ({ seed, options, storeIn }) => ({
    ...findingOf(seedPlan({}, seed), runs[name]),
    options: withDefaults(options),
    ...(storeIn !== undefined && { folder: join(storeIn, name) }),
    ...changes,
  });
}

export function runnersOf(simulate: Simulate, real: RealResult, retry: RealResult): Runners {
  return {
    openWorkers: () => ({
      add: (task) => ({ result: () => Promise.resolve(task).then(simulate), cancel: () => undefined }),
      close: () => undefined,
      release: () => Promise.resolve(),
    }),
    runBuild: (build) => build(),
    runReal: ({ name }, { isRetry }) =>
      Promise.resolve({
        name,
        runtime: 'process',
        repeat: '',
        seconds: 0,
        ...(isRetry === true ? retry : real),
      }),
  };
}

export function gradeWith(
  fields: Omit<Rubric, 'title'>,
  simulate: Simulate,
  real: RealResult = { outcome: 'held' },
  retry: RealResult = real,
): Promise<readonly ItemGrade[]> {
  return withTemporaryFolder('ordeal-test-', (folder) =>
    gradeIn(folder, fields, runnersOf(simulate, real, retry)),
  );
}

/**
 * The program is a Raft in JavaScript that imports the package `absent`. The rubric's runtime defaults to `auto`, and its
 * tests.mjs has the functions `first` and `second`. Gradings in one folder share a journal.
 */
export async function gradeIn(
  folder: string,
  fields: Omit<Rubric, 'title'>,
  runners: Runners,
  equipped?: EquippedProgram,
): Promise<readonly ItemGrade[]> {
  const manifest = { name: 'ana', model: 'raft', run: ['node', 'node.mjs', '{port}', '{peers}'] };
  writeFileSync(join(folder, 'submission.json'), JSON.stringify(manifest));
  writeFileSync(join(folder, 'node.mjs'), "import 'absent';");
  writeFileSync(join(folder, 'tests.mjs'), 'export default { first() {}, second() {} };');
  const rubric: Rubric = { title: 'Lab', model: 'raft', runtime: 'auto', ...fields };
  const teacher = await stageTeacherFiles(rubric, folder, folder);
  const journal = new Journal(join(folder, 'journal.jsonl'));
  const grades = await runItems(rubric, {
    name: manifest.name,
    out: folder,
    runs: join(folder, 'runs'),
    journal,
    workers: 1,
    runners,
    plan(given, crashes) {
      const { item, ...plan } = planItem({ folder, rubric, teacher }, given, 'links', crashes);
      return { ...plan, trials: trialsOf(rubric, item), identity: [], equipped };
    },
  }).finally(() => journal.close());
  return grades!;
}
