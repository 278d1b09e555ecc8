/** Identifies the rubric that produced a grade. Rewording a rubric does not change its identity. */
import { createHash } from 'node:crypto';
import type { Rubric, RubricName, SubmissionGrade } from '../../contract/grading.ts';
import { seedsOf } from '../trials/plan.ts';
import { functionsOf } from './functions.ts';

/** `filesHash` is that of the teacher's files. */
export function rubricName(rubric: Rubric, filesHash?: string): RubricName {
  const { public: publicSeeds = [], hidden = [] } = rubric.seeds ?? {};
  const seeds = { seeds: seedsOf(rubric), ...(hidden.length > 0 && { publicSeeds }) };
  const name = { title: rubric.title, hash: rubricHash(rubric), ...seeds };
  const hasFiles = rubric.overlay !== undefined || functionsOf(rubric).length > 0;
  return hasFiles && filesHash !== undefined ? { ...name, filesHash } : name;
}

/** Covers everything except titles, hints, the starter, the solution, an export's packages and the order of fields. */
export function rubricHash(rubric: Rubric): string {
  const items = rubric.items.map((item) => ({ ...item, title: undefined, hints: undefined }));
  const untitled = Object.entries(rubric.programs ?? {}).map(
    ([name, rules]) => [name, { ...rules, title: undefined }] as const,
  );
  const programs = rubric.programs && Object.fromEntries(untitled);
  return sha256(
    JSON.stringify(
      {
        ...rubric,
        title: undefined,
        packages: undefined,
        starter: undefined,
        solution: undefined,
        programs,
        items,
      },
      sortFields,
    ),
  );
}

/** If the grade has the legacy hash of one of these rubrics, returns it with that rubric's current hash. */
export function upgradeHash(grade: SubmissionGrade, rubrics: readonly Rubric[]): SubmissionGrade {
  const rubric = rubrics.find((candidate) => legacyHash(candidate, grade) === grade.rubric.hash);
  return rubric === undefined ? grade : { ...grade, rubric: { ...grade.rubric, hash: rubricHash(rubric) } };
}

/**
 * Older gradebooks hashed the rubric as written, wording included. A grade records the titles and hints in use at the
 * time, so restoring them reproduces that hash, for built-in rubrics and rubric files alike.
 */
function legacyHash(rubric: Rubric, grade: SubmissionGrade): string {
  const items = rubric.items.map((item, at) => {
    const { title, hints } = grade.items[at] ?? item;
    return { ...item, title, hints };
  });
  return sha256(JSON.stringify({ ...rubric, title: grade.rubric.title, items }));
}

function sortFields(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
