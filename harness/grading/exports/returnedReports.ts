/** Collects the students' reports for their return: in one folder, and for a class from Moodle also in the archive that it imports. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import { standingAlone } from '../../../reports/grade/wayBack.tsx';
import type { Gradebook } from '../../contract/grading.ts';
import { writeAtomically } from '../../store/runFolder.ts';
import { moodleEntries } from './moodleFeedback.ts';

const folderName = 'student-reports';
const archiveName = 'moodle-feedback.zip';

/** Replaces what an earlier grading has collected. `book` has just been written to `out`, and is returned. */
export async function collectReports(out: string, book: Gradebook): Promise<Gradebook> {
  const folder = join(out, folderName);
  const archive = join(out, archiveName);
  const originalOf = (name: string): string => join(out, 'submissions', name, 'report.html');
  // Originals outlast their grades. Any other file is the teacher's.
  const isCopy = (file: string): boolean =>
    file.endsWith('.html') && existsSync(originalOf(basename(file, '.html')));
  mkdirSync(folder, { recursive: true });
  // If writing fails, no earlier mark may be left to hand out.
  rmSync(archive, { force: true });
  for (const file of readdirSync(folder).filter(isCopy)) rmSync(join(folder, file));

  const reportOf = (name: string): Buffer =>
    Buffer.from(standingAlone(readFileSync(originalOf(name), 'utf8')));
  for (const { name } of book.submissions) writeAtomically(join(folder, `${name}.html`), reportOf(name));
  const entries = moodleEntries(book);
  if (entries.size === 0) return book;
  const zip = new ZipFile();
  for (const [name, entry] of entries) zip.addBuffer(reportOf(name), entry);
  zip.end();
  writeAtomically(archive, await buffer(zip.outputStream));
  return book;
}

/** What a teacher hands back. */
export function returnedPath(out: string, book: Gradebook): string {
  return join(out, moodleEntries(book).size > 0 ? archiveName : folderName);
}
