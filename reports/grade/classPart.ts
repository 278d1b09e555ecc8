/** What the parts of the class page share. */
import type { SubmissionGrade } from '../../harness/contract/grading.ts';
import type { GradeWords } from './words.ts';

export interface Part {
  readonly submissions: readonly SubmissionGrade[];
  readonly words: GradeWords;
  readonly language: string;
}

export function pageOf({ name }: SubmissionGrade): string {
  return `submissions/${encodeURIComponent(name)}/report.html`;
}
