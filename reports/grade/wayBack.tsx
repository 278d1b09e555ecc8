/** The links from a submission's page to its runs, and from both back to the class. */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { SubmissionGrade } from '../../harness/contract/grading.ts';
import { visible } from '../data/text.ts';
import { pageOf, reportIn } from './classPart.ts';
import { gradeWords, type GradeWords } from './words.ts';

export function ToClass({ words }: { readonly words: GradeWords }): JSX.Element {
  return (
    <p class="beside-class">
      <a href="../../index.html">← {words.class.title}</a>
    </p>
  );
}

export function ToRun({ link, words }: { readonly link: string; readonly words: GradeWords }): JSX.Element {
  return (
    <p class="beside-class">
      <a href={link}>{words.wholeRun}</a>
    </p>
  );
}

/** Undefined for a run in another folder, whose name is not for this student. */
export function linkToRun({ name }: SubmissionGrade, evidence: string): string | undefined {
  const own = `submissions/${name}/`;
  return evidence.startsWith(own) ? reportIn(evidence.slice(own.length)) : undefined;
}

/**
 * The stored report of a trial's run, with links to the class and the submission in place of any earlier ones. A run in
 * another's folder stays as it is, since it must not name this student.
 */
export function withWayBack(
  report: string,
  grade: SubmissionGrade,
  evidence: string,
  language: string,
): string {
  if (linkToRun(grade, evidence) === undefined) return report;
  const top = '../'.repeat(evidence.split('/').length);
  const links = renderToString(
    <p class="beside-class">
      <a href={`${top}index.html`}>← {gradeWords(language).class.title}</a> ·{' '}
      <a href={top + pageOf(grade)}>{visible(grade.student ?? grade.name, 80)}</a>
    </p>,
  );
  return standingAlone(report).replace('<main>', () => `<main>${links}`);
}

/** A page without these links, as the copy that a student gets has to be. */
export function standingAlone(page: string): string {
  return page.replaceAll(/<p class="beside-class">.*?<\/p>/g, '');
}
