/** Finds the program within a submission that a rubric item tests. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { UsageError } from '../../contract/exit.ts';
import type { ProgramRules, Rubric, RubricItem } from '../../contract/grading.ts';
import type { Submission } from '../../contract/submission.ts';
import { rulesFor } from '../trials/plan.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { requireGradable } from '../../targets/submission/trust.ts';
import type { TrialOptions } from '../trials/trialOptions.ts';

/** Throws UsageError if the program is missing or its submission.json is invalid. */
export function programOptions(folder: string, rubric: Rubric, item: RubricItem): TrialOptions {
  const submission = programOf(folder, rubric, item);
  const rules = overrides(submission, rulesFor(rubric, item));
  requireGradable({ ...submission, rules });
  return {
    submission: submission.folder,
    ...(Object.keys(rules).length > 0 && { rules: JSON.stringify(rules) }),
  };
}

function programOf(folder: string, { programs = {} }: Rubric, { program }: RubricItem): Submission {
  if (program === undefined) return readSubmission(folder, models);
  const named = foldersIn(folder).find((name) => name.toLowerCase() === program.toLowerCase());
  if (named !== undefined) return readSubmission(join(folder, named), models);
  const wanted = programs[program]?.model ?? program;
  const candidates = [folder, ...foldersIn(folder).map((name) => join(folder, name))]
    .filter((place) => existsSync(join(place, 'submission.json')))
    .map((place) => readSubmission(place, models));
  const found = candidates.find(({ manifest }) => manifest.model === wanted);
  if (found !== undefined) return found;
  throw new UsageError(
    `the ${program} program is missing: expected a folder named ${program}, or a submission.json with "model": "${wanted}"`,
  );
}

function foldersIn(folder: string): readonly string[] {
  return readdirSync(folder).filter((name) =>
    statSync(join(folder, name), { throwIfNoEntry: false })?.isDirectory(),
  );
}

/** The rules that differ from submission.json. Model options and cluster size are passed with each trial. */
function overrides({ manifest }: Submission, { model, durable, api }: ProgramRules): ProgramRules {
  return {
    ...(model !== undefined && model !== manifest.model && { model }),
    ...(durable !== undefined && durable !== (manifest.durable ?? true) && { durable }),
    ...(api !== undefined && JSON.stringify(api) !== JSON.stringify(manifest.api) && { api }),
  };
}
