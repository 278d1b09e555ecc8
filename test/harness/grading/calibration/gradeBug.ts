/** Grades a reference model's bug on the directed tests of its built-in rubric, in this process and without run folders. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { GradedTrial, ItemGrade } from '../../../../harness/contract/grading.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { failoverOptions, knownPrograms } from '../../../../harness/grading/calibration/knownPrograms.ts';
import { rubrics } from '../../../../harness/grading/rubrics/builtin/index.ts';
import { symptomEvidence } from '../../../../harness/grading/scoring/symptoms.ts';
import { Journal } from '../../../../harness/grading/trials/journal.ts';
import { simulatedOutcomeOf } from '../../../../harness/grading/trials/outcome.ts';
import { trialsOf } from '../../../../harness/grading/trials/plan.ts';
import { runItems } from '../../../../harness/grading/trials/runItems.ts';
import { withTemporaryFolder } from '../../../../harness/runtime/temporaryFolder.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import { play } from '../../directed/simulated.ts';
import { runnersOf } from '../trials/givenResults.ts';

/** Random runs are taken to pass. */
export async function gradeBug(model: NodeModel, bug: string): Promise<readonly ItemGrade[]> {
  const known = knownPrograms({ model, rubric: rubrics[model.name]!, runs: 0 }).find(
    ({ name }) => name === bug,
  )!;
  const rubric = { ...known.rubric, runtime: 'process' } as const;
  const { program } = known.plan(rubric.items[0]!, true);
  const setting = {
    bug,
    nodes: program.nodes!,
    options: { ...failoverOptions(model), ...known.bug!.options },
  };

  function played(name: string): GradedTrial {
    const trial = { name, repeat: '', seconds: 0, evidence: name };
    const test = directedTestNamed(name);
    if (test === undefined) return { ...trial, outcome: 'held' };
    const { results, history } = play(test, model, setting);
    return {
      ...trial,
      ...simulatedOutcomeOf(name, results, history),
      ...symptomEvidence(name, results, history),
    };
  }

  return withTemporaryFolder('ordeal-test-', async (out) => {
    const journal = new Journal(join(out, 'journal.jsonl'));
    const runners = runnersOf(
      () => assert.fail('no worker is needed'),
      { outcome: 'held' },
      { outcome: 'held' },
    );
    const grades = await runItems(rubric, {
      name: bug,
      out,
      runs: out,
      journal,
      workers: 1,
      runners: { ...runners, runReal: ({ name }) => Promise.resolve(played(name)) },
      plan: (item) => ({ trials: trialsOf(rubric, item), program, identity: [] }),
    }).finally(() => journal.close());
    return grades!;
  });
}
