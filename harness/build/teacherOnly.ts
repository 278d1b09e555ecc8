/** The files that solve an assignment. The students' package (`grade export students`) lacks them. */
import { existsSync } from 'node:fs';
import { projectFile } from './projectFile.ts';
import { release } from './release.ts';

const catalogue = 'harness/grading/catalogue';

/** The tutorial builds a quorum store step by step, the job queue has a solution and hidden tests, and a recipe adds a model. */
const solved: readonly string[] = [
  catalogue,
  'harness/docs/tutorial.md',
  'test/examples/job-queue',
  'test/recipes',
  'test/submissions',
];

const unitFile = /^harness\/grading\/units\/[^/]+\/(.+)$/;
/** Whatever else a unit has, or gets later, stays with the teacher. */
const handedOut = /^(rubric\.yaml|statement\.\w+\.md|starter(\/.*)?)$/;

/** `path` is relative to the package's root. */
export function isForTeachers(path: string): boolean {
  const inUnit = unitFile.exec(path)?.[1];
  if (inUnit !== undefined) return !handedOut.test(inUnit);
  return solved.some((each) => path === each || path.startsWith(`${each}/`));
}

export function isStudentPackage(): boolean {
  return !existsSync(projectFile(catalogue));
}

/** Not the name that `npm pack` gives the whole package, so that neither is taken for the other. */
export function studentPackageName(): string {
  return `ordeal-${release()}-students.tgz`;
}
