/**
 * Names reports for Moodle's "Upload multiple feedback files in a zip". Its importer (mod/assign/feedback/file/importziplib.php)
 * splits a name at its first four underscores, and finds the student or group by the second part alone. So a report carries the
 * number that the download had. Names without folders are accepted whichever layout the download had.
 */
import type { Gradebook, SubmissionGrade } from '../../contract/grading.ts';
import { platformName, type PlatformName } from '../submissions/platformNames.ts';

/** The name in the archive of each report that has a sure recipient, by submission. */
export function moodleEntries({ submissions, reconciliation }: Gradebook): ReadonlyMap<string, string> {
  // One that the roster does not match may be another student's, or has been replaced by a later one.
  const unmatched = reconciliation.roster?.unmatched ?? [];
  const entries = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const grade of submissions) {
    const owner = moodleOwnerOf(grade);
    if (owner === undefined || owner.id === '' || unmatched.includes(grade.name)) continue;
    const count = (counts.get(owner.id) ?? 0) + 1;
    counts.set(owner.id, count);
    // The importer skips a name that starts with a dot or a tilde.
    const person = owner.person.replace(/[^\p{L}\p{M}\d-]+/gu, ' ').trim();
    const file = count === 1 ? 'report.html' : `report-${count}.html`;
    entries.set(grade.name, `${person}_${owner.id}_assignsubmission_file_${file}`);
  }
  return entries;
}

/** Lists the submissions of a class from Moodle whose reports the archive lacks, in place of an earlier list. */
export function withNotReturned(book: Gradebook): Gradebook {
  const { notReturned: _, ...reconciliation } = book.reconciliation;
  const entries = moodleEntries(book);
  const notReturned = book.submissions.map(({ name }) => name).filter((name) => !entries.has(name));
  const isListed = notReturned.length > 0 && book.submissions.some(moodleOwnerOf);
  return { ...book, reconciliation: { ...reconciliation, ...(isListed && { notReturned }) } };
}

/** A folder that a teacher has called `ana_2` must not go to participant 2. */
function moodleOwnerOf({ name, moodlePrefix }: SubmissionGrade): PlatformName | undefined {
  const parsed = platformName(moodlePrefix === undefined ? name : `${moodlePrefix}_assignsubmission_file`);
  return parsed?.platform === 'moodle' ? parsed : undefined;
}
