/** Grades the catalogue's correct styles as a class, so that every point they lose is a false failure with a report. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ItemGrade, ItemStatus, Rubric, SubmissionGrade, Text } from '../../contract/grading.ts';
import { whyNoSandbox } from '../../runtime/netns/machine.ts';
import { choose } from '../../text/choice.ts';
import type { Family, Style } from '../catalogue/family.ts';
import { families } from '../catalogue/index.ts';
import { variantManifest, writeVariant, type Variant } from '../catalogue/variant.ts';
import { completedGrades } from '../grade.ts';
import type { GradingProgress, JobOptions } from '../jobs.ts';
import { missingPackages } from '../submissions/missingPackages.ts';
import { rulesFor } from '../trials/plan.ts';
import { inEveryLanguage, message, type Phrase } from '../../contract/messages/index.ts';
import { fitRubric, type Untested } from './fitRubric.ts';

/** A number of styles, or their names. */
export type StyleChoice = number | readonly string[];

export interface SelectedStyles {
  readonly family: Family | undefined;
  readonly styles: readonly Style[];
}

export interface StyleGrade {
  readonly name: string;
  readonly description: string;
  readonly lost: readonly { readonly id: string; readonly status: ItemStatus }[];
  /** The ids of the items without a reliable result. */
  readonly withheld: readonly string[];
  /** The path of the report that a student would get. */
  readonly report: string;
}

export interface LeftOutStyle {
  readonly name: string;
  readonly why: Text;
}

export interface StyleResults {
  readonly graded: readonly StyleGrade[];
  readonly leftOut: readonly LeftOutStyle[];
  readonly untested: readonly Untested[];
}

/** A number takes styles at even distances, since neighbours in the catalogue are alike. Throws UsageError. */
export function selectStyles(model: string, choice: StyleChoice = Infinity): SelectedStyles {
  const family = families.find((each) => each.model === model);
  const all = family?.styles ?? [];
  if (typeof choice !== 'number')
    return { family, styles: [...new Set(choice)].map((name) => choose('style', all, name)) };
  const length = Math.min(choice, all.length);
  return { family, styles: Array.from({ length }, (_, at) => all[Math.floor((at * all.length) / length)]!) };
}

/** Why this machine cannot grade the variant, which has been written to `folder`. */
export function whyNotGradable(variant: Variant, folder: string): Phrase | undefined {
  const missing = missingPackages(folder, variantManifest(variant)).map(({ name }) => name);
  if (missing.length > 0) return message('calibrate.lacks', { packages: message('and', { parts: missing }) });
  if (variant.style?.needsSandbox === true && whyNoSandbox() !== null)
    return message('calibrate.needs-sandbox');
  return undefined;
}

/** Uses the sandbox where there is one, as a teacher would. If `signal` aborts, returns the completed grades. */
export async function gradeFolders(
  folders: readonly string[],
  rubric: Rubric,
  out: string,
  options: JobOptions,
): Promise<readonly SubmissionGrade[]> {
  // The rubric's folder counts as the teacher's, so the programs are kept out of it.
  const file = join(out, 'rubric', 'rubric.json');
  mkdirSync(join(out, 'rubric'), { recursive: true });
  writeFileSync(file, JSON.stringify(rubric, null, 2));
  return completedGrades({
    ...options,
    submissions: folders,
    rubric: file,
    out: join(out, 'grades'),
    ownsOut: true,
    unsafeNoSandbox: whyNoSandbox() !== null,
  });
}

export async function gradeStyles(
  { family, styles }: SelectedStyles,
  given: Rubric,
  out: string,
  { jobs, signal, onProgress }: JobOptions,
): Promise<StyleResults> {
  if (family === undefined || styles.length === 0 || signal?.aborted === true)
    return { graded: [], leftOut: [], untested: [] };
  const { rubric, untested } = fitRubric(given, family);
  if (rubric.items.length === 0) return { graded: [], leftOut: [], untested };

  const hasState = rubric.items.some((item) => rulesFor(rubric, item).state !== undefined);
  const folders: string[] = [];
  const leftOut: LeftOutStyle[] = [];
  for (const style of styles) {
    const variant = { family, style, hasState };
    const folder = writeVariant(variant, join(out, 'programs'));
    const why = whyNotGradable(variant, folder);
    if (why === undefined) folders.push(folder);
    else leftOut.push({ name: style.name, why: inEveryLanguage(why) });
  }
  if (folders.length === 0) return { graded: [], leftOut, untested };

  const report = (event: GradingProgress): void =>
    onProgress?.(event.kind === 'grading' ? { ...event, kind: 'styles' } : event);
  const grades = await gradeFolders(folders, rubric, out, { jobs, signal, onProgress: report });
  const graded = styles.flatMap((style) =>
    grades.filter(({ name }) => name === style.name).map((each) => styleGrade(style, each, out)),
  );
  return { graded, leftOut, untested };
}

/** The items that lost points. One that is only blocked by a withheld item has no result either. */
export function lostItems({ items }: SubmissionGrade): readonly ItemGrade[] {
  const lost = items.filter(({ points, max, status }) => points < max && status !== 'withheld');
  return lost.every(({ status }) => status === 'blocked') ? [] : lost;
}

function styleGrade({ name, description }: Style, graded: SubmissionGrade, out: string): StyleGrade {
  return {
    name,
    description,
    lost: lostItems(graded).map(({ id, status }) => ({ id, status })),
    withheld: graded.items.filter(({ status }) => status === 'withheld').map(({ id }) => id),
    report: join(out, 'grades', 'submissions', name, 'report.html'),
  };
}
