/** No submission.json makes an item of a built-in rubric or a unit easier. The plans of the trials are compared, and nothing is started. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { UsageError } from '../../../../harness/contract/exit.ts';
import type { ProgramRules, RubricItem } from '../../../../harness/contract/grading.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import type { OptionValues } from '../../../../harness/contract/system.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import schema from '../../../../harness/contract/schemas/submission.schema.json' with { type: 'json' };
import { apiProfileOf } from '../../../../harness/client/profiles/index.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import {
  apiOwners,
  manifestOwners,
  operationOwners,
} from '../../../../harness/grading/rubrics/fieldOwners.ts';
import { optionsOfApi } from '../../../../harness/grading/rubrics/needs.ts';
import { loadRubric, rubricNames } from '../../../../harness/grading/rubrics/select.ts';
import { stageTeacherFiles, writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { dependsOnState } from '../../../../harness/grading/scoring/stateRules.ts';
import type { GradedProgram } from '../../../../harness/grading/submissions/program.ts';
import { rulesFor, trialsOf, type PlannedTrial } from '../../../../harness/grading/trials/plan.ts';
import { planItem, type ItemPlan } from '../../../../harness/grading/trials/planItem.ts';
import { combineOptions, type TrialOptions } from '../../../../harness/grading/trials/trialOptions.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { models } from '../../../../nodes/index.ts';
import { itDeeper } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { apiFields, manifestFields, operationFields, stateFields, variationsOf } from './manifests.ts';

type Demands = (Readonly<Record<string, unknown>> & { readonly trials: readonly string[] }) | undefined;

const run = ['node', 'node.mjs', '{peers}'];
const proto = readFileSync(join(builtInUnitFolder('election'), 'starter/kv.proto'));

/** The manifest of a program that has all that the rubric asks for. */
function completeManifest({ model = '', proxy, state }: ProgramRules): Manifest {
  return {
    name: 'ana',
    model,
    run,
    ...(proxy && { proxy: { run } }),
    ...(typeof state === 'object' && { state: { path: '/state', ...state } }),
  };
}

/** What a trial does and checks, as the planner of real runs sees it. Undefined if it refuses, which withholds the item. */
async function demandsOf(program: TrialOptions, trial: PlannedTrial, checksInvariants: boolean) {
  try {
    const { config, model, profile, target, description } = await planTest(
      combineOptions(program, trial.options),
    );
    const { nodes, faults, workload, guarantee, concurrency, rate, timeLimitSeconds, schedule } = config;
    const { transport: _, ...options } = config.options;
    const { manifest } = config.submission!;
    return {
      ...{ nodes, faults, workload, guarantee, concurrency, rate, timeLimitSeconds, schedule, options },
      claim: model.claim(config.options),
      entrances: description.roster.entrances,
      timings: target.runnerOptions(config).timings,
      limits: [
        manifest.withinSeconds,
        manifest.pace,
        manifest.statement,
        manifest.sharedFolder,
        manifest.client,
      ],
      writesAtFirst: profile.writesAtFirst,
      refusals: profile.operations.cas && profile.operations.cas.refusals,
      ...(trial.seeds && { hasCas: 'cas' in profile.operations }),
      ...(trial.variesSize && { variesSize: target.countsPeers }),
      ...(checksInvariants && { invariants: [target.state?.raft?.isDurable, target.state?.isAtomic] }),
    };
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

describe('the graded manifest', () => {
  const folder = temporaryFolder();

  /** Of the `required` trials. Undefined if the item cannot earn its points: it is withheld, or the manifest is invalid. */
  async function planOf(
    graded: GradedProgram,
    item: RubricItem,
    required?: readonly string[],
  ): Promise<Demands> {
    let plan: ItemPlan;
    try {
      plan = planItem(graded, item, 'netns');
    } catch (error) {
      if (error instanceof UsageError) return undefined;
      throw error;
    }
    if ((plan.withheld ?? plan.unchecked ?? plan.unimplemented) !== undefined) return undefined;
    // A trial's own flags are the same for every program, so one directed test stands for the others.
    const trials = trialsOf(graded.rubric, plan.item).filter(({ name }) => required?.includes(name) ?? true);
    const checksInvariants =
      rulesFor(graded.rubric, item).model === 'raft' && dependsOnState(graded.rubric, item);
    const demands = trials.length > 0 ? await demandsOf(plan.program, trials.at(-1)!, checksInvariants) : {};
    return demands && { trials: trials.map(({ name }) => name), ...demands };
  }

  for (const name of rubricNames)
    itDeeper(`lets no manifest make an item of ${name} easier without withholding it`, async (isDeep) => {
      const rubric = loadRubric(name);
      const teacher = await stageTeacherFiles(rubric, folder(), join(folder(), 'out'));
      const graded = { folder: join(folder(), name), rubric, teacher };
      for (const program of new Set(rubric.items.map((item) => item.program))) {
        const items = rubric.items.filter((item) => item.program === program);
        const plansFor = async (manifest: object, others: readonly Demands[] = []) => {
          const files = { 'submission.json': JSON.stringify(manifest), 'store.proto': proto };
          writeFiles(join(graded.folder, program ?? ''), files);
          return Promise.all(items.map((item, at) => planOf(graded, item, others[at]?.trials)));
        };
        const complete = completeManifest(rulesFor(rubric, { program }));
        const expected = await plansFor(complete);
        let earning = 0;
        const property = fc.asyncProperty(variationsOf(complete), async (manifest) => {
          for (const [at, plan] of (await plansFor(manifest, expected)).entries()) {
            // Without the package for it, no program can take the test of clocks on real processes.
            if (plan === undefined || expected[at] === undefined) continue;
            // An operation that the item does not use may be missing, and one that a program adds may be used.
            const { refusals = expected[at].refusals, hasCas } = plan;
            const harmless = { refusals, ...(hasCas === true && { hasCas: expected[at].hasCas }) };
            assert.deepEqual({ ...plan, ...harmless }, expected[at], items[at].id);
            earning++;
          }
        });
        const numRuns = (isDeep ? 10 : 1) * (program === undefined ? 40 : 8);
        await fc.assert(property, { seed: 1, numRuns });
        assert(expected.filter((plan) => plan === undefined).length <= 1);
        assert(earning > (numRuns * items.length) / 5, `only ${earning} plans were compared`);
      }
    });

  it('is drawn from, and has an owner for, every field of the schema', () => {
    const { properties, definitions } = schema;
    const namesIn = (fields: object) => Object.keys(fields).sort();
    for (const [described, ...tables] of [
      [properties, manifestOwners, manifestFields(models[0], 3, 3)],
      [properties.api.properties, apiOwners, apiFields],
      [definitions.operation.properties, operationOwners, operationFields],
      [properties.state.then.properties, stateFields],
    ])
      for (const table of tables) assert.deepEqual(namesIn(table), namesIn(described));
  });

  it("needs a grant for every option that changes a model's operations or responses", () => {
    for (const model of models) {
      const shapeWith = (options: OptionValues) => {
        const all = { ...defaultOptions(model), ...options };
        return JSON.stringify([apiProfileOf(model, all).operations, model.claim(all).siblings]);
      };
      for (const { name, ...spec } of model.options)
        if (
          spec.type === 'choice' &&
          spec.choices.some((choice) => shapeWith({ [name]: choice }) !== shapeWith({}))
        )
          assert(optionsOfApi.includes(name), `${name} of ${model.name}`);
    }
  });
});
