/** What the parts of the class page share. */
import { decidingTrial, type ItemGrade, type SubmissionGrade } from '../../harness/contract/grading.ts';
import type { GradeWords } from './words.ts';

export interface Part {
  readonly submissions: readonly SubmissionGrade[];
  readonly words: GradeWords;
  readonly language: string;
}

export function pageOf({ name }: SubmissionGrade): string {
  return `submissions/${encodeURIComponent(name)}/report.html`;
}

/** The link to why an item lost points. A student's page leaves out a hidden item, so that leads to its run. */
export function linkToLoss(grade: SubmissionGrade, item: ItemGrade): string {
  if (item.visibility === 'visible') return `${pageOf(grade)}#${item.id}`;
  const folder = decidingTrial(item.trials, item.status === 'withheld')?.evidence;
  return folder === undefined ? pageOf(grade) : reportIn(folder);
}

export function reportIn(folder: string): string {
  return `${folder.split('/').map(encodeURIComponent).join('/')}/report.html`;
}
