/** Packs a Gradescope autograder: its scripts, the rubric and the students' package of Ordeal. */
import { createWriteStream } from 'node:fs';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { loadRubric, rubricFolder } from '../rubrics/select.ts';
import { filesOfRubric, withoutSolution } from '../rubrics/teacherFiles.ts';
import { estimatedSeconds } from '../trials/estimate.ts';
import { autograder, deadlineFor, defaultTimeoutSeconds } from './autograder.ts';
import { studentPackage } from './studentPackage.ts';

export interface AutograderOptions {
  readonly rubric?: string;
  readonly language: string;
  /** Gradescope's timeout, in seconds. */
  readonly timeout?: number;
  /** Path of the zip file to write. */
  readonly out: string;
}

export interface ExportedAutograder {
  /** Absolute path of the zip file. */
  readonly file: string;
  /** Estimated seconds per submission. Set only if the estimate exceeds what the timeout allows. */
  readonly excessSeconds?: number;
}

/** Throws UsageError for an invalid rubric. */
export async function exportAutograder(options: AutograderOptions): Promise<ExportedAutograder> {
  const { language, out, timeout = defaultTimeoutSeconds } = options;
  const rubric = options.rubric === undefined ? undefined : loadRubric(options.rubric);
  const scripts = autograder({ rubric: rubric && withoutSolution(rubric), language, timeout });
  const zip = new ZipFile();
  const files = rubric === undefined ? [] : filesOfRubric(rubric, rubricFolder(options.rubric));
  for (const [name, { content, mode }] of files) zip.addBuffer(content, name, { mode });
  for (const [name, text] of Object.entries(scripts))
    zip.addBuffer(Buffer.from(text), name, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  // A submission can read whatever is installed beside it.
  zip.addBuffer(await studentPackage(), 'ordeal.tgz');
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(out));
  const seconds = rubric === undefined ? 0 : estimatedSeconds(rubric);
  return { file: resolve(out), ...(seconds > deadlineFor(timeout) && { excessSeconds: seconds }) };
}
