/** Chooses a submission's rubric: the one given, or the built-in rubric of its model. */
import { existsSync, readFileSync } from 'node:fs';
import { models } from '../../../nodes/index.ts';
import { guarantees } from '../../../nodes/kernel/model.ts';
import { defaultOptions } from '../../../nodes/kernel/options.ts';
import { workloads } from '../../../workloads/index.ts';
import { textOf } from '../../contract/encoding.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { faults } from '../../faults/index.ts';
import { directedTests, faultsIn } from '../../directed/index.ts';
import { testsFor, type Suited } from '../../directed/suited.ts';
import { readRubric } from './readRubric.ts';
import { rubrics } from './builtin/index.ts';
import { modelOf, offeredBy } from '../../targets/submission/asModel.ts';
import { sizedFor } from '../../targets/modelOptions.ts';
import { baseModelOf, submissionTarget } from '../../targets/submission/target.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { survivedHere } from '../../targets/clocks.ts';

const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

/** Takes the name of a built-in rubric, or a file. Throws UsageError. */
export function loadRubric(given: string): Rubric {
  const named = Object.hasOwn(rubrics, given) && !existsSync(given) ? rubrics[given] : undefined;
  if (named !== undefined) return named;
  let text: string;
  try {
    text = textOf(readFileSync(given));
  } catch (error) {
    const names = Object.keys(rubrics).join(', ');
    throw new UsageError(`cannot read the rubric ${given}: ${messageOf(error)}. Built-in rubrics: ${names}`);
  }
  return readRubric(text, given, {
    models: namesOf(models),
    tests: namesOf(directedTests),
    workloads: namesOf(workloads),
    faults: namesOf(faults),
    guarantees,
  });
}

/**
 * The given rubric. The built-in rubric of the submission's own model is narrowed to the applicable tests. Throws
 * UsageError.
 */
export function rubricFor(folder: string, given: Rubric | undefined): Rubric {
  if (given === undefined) return defaultRubric(folder);
  // Only a single model's rubric may read submission.json here: a submission for `course` has one per program.
  const isOfModel = given.model !== undefined && given === rubrics[given.model];
  return isOfModel && readSubmission(folder, models).manifest.model === given.model
    ? defaultRubric(folder)
    : given;
}

/** The built-in rubric of the model in submission.json, narrowed to the applicable tests. Throws UsageError. */
function defaultRubric(folder: string): Rubric {
  const submission = readSubmission(folder, models);
  const { manifest } = submission;
  const rubric = rubrics[manifest.model];
  if (rubric === undefined)
    throw new UsageError(`there is no built-in rubric for ${manifest.model}. Pass one with --rubric FILE`);
  const model = modelOf(manifest, baseModelOf(manifest));
  const { nodesDefault: nodes } = model;
  const options = sizedFor(model, defaultOptions(model), nodes);
  const profile = submissionTarget(submission).profile(options);
  return applicableRubric(rubric, { model, options, nodes, profile, offered: offeredBy(manifest) });
}

/** Keeps the directed tests that follow from the program's claims and that this machine can run. */
export function applicableRubric(rubric: Rubric, program: Suited): Rubric {
  const possible = survivedHere(program.model, program.options);
  const suited = namesOf(
    testsFor(program).filter((test) => faultsIn(test).every((fault) => possible.includes(fault))),
  );
  const items = rubric.items.map((item) => ({
    ...item,
    ...(item.tests && { tests: item.tests.filter((test) => suited.includes(test)) }),
  }));
  return {
    ...rubric,
    items: items.filter(({ tests, random }) => tests?.length !== 0 || random !== undefined),
  };
}
