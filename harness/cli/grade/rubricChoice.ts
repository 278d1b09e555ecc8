/** Which rubric a submission is graded by: the one that was given, or the one of the model that it names itself. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { models } from '../../../nodes/index.ts';
import { guarantees } from '../../../nodes/kernel/model.ts';
import { defaultOptions } from '../../../nodes/kernel/options.ts';
import { workloads } from '../../../workloads/index.ts';
import { textOf } from '../../contract/encoding.ts';
import { messageOf, UsageError } from '../../contract/exit.ts';
import type { Rubric, RubricName } from '../../contract/grading.ts';
import { faults } from '../../faults/index.ts';
import { directedTests, faultsIn } from '../../directed/index.ts';
import { testsFor, type Suited } from '../../directed/suited.ts';
import { seedsOf } from '../../grading/plannedTrial.ts';
import { readRubric } from '../../grading/readRubric.ts';
import { rubrics } from '../../grading/rubrics/index.ts';
import { modelOf, offeredBy } from '../../targets/submission/asModel.ts';
import { sizedFor } from '../modelFlags.ts';
import { namedBy, submissionProfile, survivedHere } from '../../targets/submission/target.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';

const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

/** A rubric by its name, or the file of a teacher. Throws UsageError. */
export function rubricIn(given: string): Rubric {
  const named = Object.hasOwn(rubrics, given) && !existsSync(given) ? rubrics[given] : undefined;
  if (named !== undefined) return named;
  let text: string;
  try {
    text = textOf(readFileSync(given));
  } catch (error) {
    const names = Object.keys(rubrics).join(', ');
    throw new UsageError(
      `the rubric ${given} cannot be read: ${messageOf(error)}. Without a file there are: ${names}`,
    );
  }
  return readRubric(text, given, {
    models: namesOf(models),
    tests: namesOf(directedTests),
    workloads: namesOf(workloads),
    faults: namesOf(faults),
    guarantees,
  });
}

/** The given one, unless that is the usual one of its model: then with the tests that it has to pass, too. Throws UsageError. */
export function rubricFor(folder: string, given: Rubric | undefined): Rubric {
  const isUsual = (): boolean => given === rubrics[readSubmission(folder, models).manifest.model];
  return given === undefined || (Object.values(rubrics).includes(given) && isUsual())
    ? usualRubric(folder)
    : given;
}

/** The rubric of the model that its submission.json names, as it suits what it claims. Throws UsageError. */
function usualRubric(folder: string): Rubric {
  const submission = readSubmission(folder, models);
  const { manifest } = submission;
  const rubric = rubrics[manifest.model];
  if (rubric === undefined)
    throw new UsageError(`there is no rubric for ${manifest.model}; give one with --rubric FILE`);
  const base = namedBy(submission);
  const model = modelOf(manifest, base);
  const { nodesDefault: nodes } = model;
  const options = sizedFor(model, defaultOptions(model), nodes);
  const profile = submissionProfile(submission, options);
  return suitedRubric(rubric, { model, options, nodes, profile, offered: offeredBy(manifest) });
}

/** A rubric with those of its directed tests that a program has to pass, given what it claims, and that this machine can run. */
export function suitedRubric(rubric: Rubric, program: Suited): Rubric {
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

export function nameOf(rubric: Rubric): RubricName {
  return {
    title: rubric.title,
    hash: createHash('sha256').update(JSON.stringify(rubric)).digest('hex'),
    seeds: seedsOf(rubric),
  };
}
