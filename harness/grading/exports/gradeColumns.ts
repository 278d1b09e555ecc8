/** Finds the columns of a roster that receive the grades. */
import { UsageError } from '../../contract/exit.ts';
import { isPointsPossibleRow, type ClassRoster } from './roster.ts';

/** Column indexes; -1 if the roster has no such column. */
export interface GradeColumns {
  readonly grade: number;
  readonly feedback: number;
  /** The platform that will import the file. Its importer expects no extra columns. */
  readonly platform: 'canvas' | 'moodle' | undefined;
  /** The maximum grade on the roster's scale. */
  readonly maximum: (row: readonly string[]) => string | undefined;
}

/** Column names, in English and Spanish. */
const gradeName = /^(grade|score|mark|nota|calificaci[oó]n|puntuaci[oó]n)$/i;
const maxName = /^(maximum grade|max(imum)? (grade|score|points)|(calificaci[oó]n|nota) m[aá]xima)$/i;
const feedbackName =
  /^(feedback( comments)?|retroalimentaci[oó]n|comentarios( de (la )?retroalimentaci[oó]n)?)$/i;
/** Canvas appends the assignment's id to its title. */
const assignmentId = /\s*\(\d+\)$/;

/** `chosen` is the value of `--column`. Throws UsageError. */
export function gradeColumns({ columns, below }: ClassRoster, chosen: string | undefined): GradeColumns {
  const names = columns.map((column) => column.trim());
  const find = (pattern: RegExp): number => names.findIndex((name) => pattern.test(name));
  const scale = below.find(isPointsPossibleRow);
  if (scale !== undefined) {
    const grade = chooseColumn(
      names,
      names.filter((name) => assignmentId.test(name)),
      chosen,
    );
    return { grade, feedback: -1, platform: 'canvas', maximum: () => scale[grade] };
  }
  const grade = chosen === undefined ? find(gradeName) : chooseColumn(names, names, chosen);
  const [feedback, max] = [find(feedbackName), find(maxName)];
  const isMoodle = grade >= 0 && (feedback >= 0 || (max >= 0 && /^identifi/i.test(names[0] ?? '')));
  return { grade, feedback, platform: isMoodle ? 'moodle' : undefined, maximum: (row) => row[max] };
}

function chooseColumn(
  names: readonly string[],
  candidates: readonly string[],
  chosen: string | undefined,
): number {
  const wanted = chosen?.trim().toLowerCase();
  const matches = (name: string): boolean =>
    [name, name.replace(assignmentId, '')].some((form) => form.toLowerCase() === wanted);
  const [only, other] = chosen === undefined ? candidates : candidates.filter(matches);
  if (only !== undefined && other === undefined) return names.indexOf(only);
  if (candidates.length === 0)
    throw new UsageError(
      'the roster has no assignment. Create and publish it in Canvas, then export the gradebook again',
    );
  const problem =
    chosen === undefined
      ? 'the roster has several assignments'
      : `--column ${chosen} does not match exactly one assignment in the roster`;
  throw new UsageError(`${problem}. Choose one with --column: ${candidates.join('; ')}`);
}
