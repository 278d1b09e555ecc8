/** The hand-out of a unit, or of the course: starters, statements and the public rubric. It never reads a solution. */
import { isUtf8 } from 'node:buffer';
import { join } from 'node:path';
import { manifestFiles } from '../rubrics/teacherFiles.ts';
import { builtInUnitFolder, courseUnits, statementOf, unitFiles } from '../units/index.ts';
import { withCommentsIn } from './comments.ts';
import { publicPart, rubricYaml } from './handout.ts';
import { courseIntroduction, unitReadme, type Assignment } from './readme.ts';

/** By relative path. */
export type Contents = Readonly<Record<string, string | Buffer>>;

/** Throws UsageError. */
export function unitHandout(unit: string, assignment: Assignment): Contents {
  const { rubric, language } = assignment;
  return {
    ...starterFiles(unit, language),
    ...manifestFiles(rubric),
    ...gradingFiles(statementOf(unit, language), assignment),
  };
}

/** Each unit has a folder. They share one rubric, which `sim --test all` finds in their parent. */
export function courseHandout(assignment: Assignment): Contents {
  const { language } = assignment;
  const files = { ...gradingFiles(courseIntroduction(assignment), assignment) };
  for (const [program, name] of Object.entries(courseUnits)) {
    const unit = builtInUnitFolder(name);
    const own = { ...starterFiles(unit, language), 'README.md': statementOf(unit, language) };
    for (const [path, content] of Object.entries(own)) files[join(program, path)] = content;
  }
  return files;
}

function starterFiles(unit: string, language: string): Contents {
  const translated = (content: Buffer): string | Buffer =>
    isUtf8(content) ? withCommentsIn(content.toString(), language) : content;
  return Object.fromEntries(
    [...unitFiles(unit, 'starter')].map(([path, content]) => [path, translated(content)]),
  );
}

function gradingFiles(statement: string, assignment: Assignment): Contents {
  const rubric = publicPart(assignment.rubric);
  return { 'rubric.yaml': rubricYaml(rubric), 'README.md': unitReadme(statement, { ...assignment, rubric }) };
}
