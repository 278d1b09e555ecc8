/**
 * The first line of a hand-out's or an autograder's rubric, which names the version of Ordeal that wrote it. It is a comment, so
 * that every version can read the rubric, and its hash stays that of its content.
 */
import { release } from '../../build/release.ts';
import { startOfFile } from '../../guests/startOfFile.ts';

export function versionLine(): string {
  return `# Written by Ordeal ${release()}\n`;
}

/** Undefined if the file is missing or names no version. A teacher may have put other lines before that one. */
export function versionIn(rubricFile: string): string | undefined {
  return /^\uFEFF?# Written by Ordeal (\d[\w.+-]*)/m.exec(startOfFile(rubricFile))?.[1];
}
