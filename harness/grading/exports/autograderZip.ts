/** Packs a Gradescope autograder: its scripts, the rubric with its files, and the students' package of Ordeal. */
import { createWriteStream } from 'node:fs';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import type { Phrase } from '../../contract/messages/index.ts';
import { estimatedSeconds } from '../trials/estimate.ts';
import { deadlineFor, defaultTimeoutSeconds } from './autograder.ts';
import { autograderFiles, type AutograderSettings } from './autograderFiles.ts';
import { studentPackage } from './studentPackage.ts';

export interface AutograderOptions extends AutograderSettings {
  /** Path of the zip file to write. */
  readonly out: string;
}

export interface ExportedAutograder {
  /** Absolute path of the zip file. */
  readonly file: string;
  readonly warnings: readonly Phrase[];
  /** Estimated seconds per submission. Set only if the estimate exceeds what the timeout allows. */
  readonly excessSeconds?: number;
}

/** Writes nothing if `signal` aborts. Throws UsageError if the rubric is invalid, or its solution does not pass. */
export async function exportAutograder(options: AutograderOptions): Promise<ExportedAutograder | undefined> {
  const { out, signal, timeout = defaultTimeoutSeconds } = options;
  const { rubric, files, warnings } = await autograderFiles(options);
  if (signal?.aborted === true) return undefined;
  const zip = new ZipFile();
  for (const [path, { content, mode }] of files) zip.addBuffer(content, path, { mode });
  // A submission can read whatever is installed beside it.
  zip.addBuffer(await studentPackage(), 'ordeal.tgz');
  zip.end();
  await pipeline(zip.outputStream, createWriteStream(out));
  const seconds = rubric === undefined ? 0 : estimatedSeconds(rubric);
  return { file: resolve(out), warnings, ...(seconds > deadlineFor(timeout) && { excessSeconds: seconds }) };
}
