/**
 * Writes the HTML reports. They depend only on the gradebook and the stored runs, so they can be regenerated in
 * another language.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { renderClass } from '../../../reports/grade/class.tsx';
import type { Evidence } from '../../../reports/grade/evidence.tsx';
import { renderSubmission } from '../../../reports/grade/submission.tsx';
import { withWayBack } from '../../../reports/grade/wayBack.tsx';
import { withRepro } from '../../../reports/panels/commands.tsx';
import type { Gradebook, GradedTrial, SubmissionGrade } from '../../contract/grading.ts';
import { orElse } from '../../base/orElse.ts';
import { readHistory } from '../../check/library.ts';
import { readConfig, readResults, runPaths, writeAtomically } from '../../store/runFolder.ts';
import { printedErrorIn } from '../../store/upgrade.ts';
import { commandIn } from '../../text/commandIn.ts';

export function writePages(out: string, book: Gradebook, language: string): void {
  for (const grade of book.submissions) {
    const folder = join(out, 'submissions', grade.name);
    mkdirSync(folder, { recursive: true });
    writeAtomically(
      join(folder, 'report.html'),
      renderSubmission({ grade, book, language, evidence: evidenceOf(out, grade) }),
    );
    for (const trial of grade.items.flatMap(({ trials }) => trials))
      addressToStudent(out, grade, trial, language);
  }
  writeAtomically(join(out, 'index.html'), renderClass(book, language));
}

/** The report of a trial's run shows the student's command, and the way back. Its results.json keeps the grader's. */
function addressToStudent(
  out: string,
  grade: SubmissionGrade,
  { evidence, repeat }: GradedTrial,
  language: string,
): void {
  if (evidence === undefined) return;
  const { report } = runPaths(join(out, evidence));
  const stored = orElse(() => readFileSync(report, 'utf8'), '');
  const addressed = withWayBack(withRepro(stored, commandIn(repeat, language)), grade, evidence, language);
  if (addressed !== stored) writeAtomically(report, addressed);
}

function evidenceOf(out: string, { items }: SubmissionGrade): ReadonlyMap<string, Evidence> {
  const folders = items.flatMap(({ trials }) => trials.flatMap(({ evidence }) => evidence ?? []));
  return new Map(
    folders.flatMap((folder) => {
      // If the run was deleted or recorded nothing, the report has no diagram.
      const evidence = orElse(() => evidenceIn(join(out, folder)), undefined);
      return evidence === undefined ? [] : [[folder, evidence] as const];
    }),
  );
}

function evidenceIn(folder: string): Evidence | undefined {
  const [config, results] = [readConfig(folder), readResults(folder)];
  if (config === undefined || results === undefined) return undefined;
  const history = [...readHistory(runPaths(folder).history).history.ops()];
  return { config, results, history, printed: printedErrorIn(results) };
}
