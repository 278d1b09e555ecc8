/** Packs a Gradescope autograder: its scripts, the rubric and this release of Ordeal. */
import { execFileSync } from 'node:child_process';
import { createWriteStream, existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { projectFile } from '../../build/projectFile.ts';
import { HarnessError, messageOf } from '../../contract/exit.ts';
import { requirePosix } from '../../runtime/platform.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { loadRubric, rubricFolder } from '../rubrics/select.ts';
import { supportFiles } from '../rubrics/teacherFiles.ts';
import { estimatedSeconds } from '../trials/estimate.ts';
import { autograder, deadlineFor, defaultTimeoutSeconds } from './autograder.ts';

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
  const scripts = autograder({ rubric, language, timeout });
  const files = { ...(rubric && supportFiles(rubric, rubricFolder(options.rubric))), ...scripts };
  await withTemporaryFolder('ordeal-export-', async (temporary) => {
    const zip = new ZipFile();
    for (const [name, text] of Object.entries(files))
      zip.addBuffer(Buffer.from(text), name, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
    zip.addFile(packRelease(temporary), 'ordeal.tgz');
    zip.end();
    await pipeline(zip.outputStream, createWriteStream(out));
  });
  const seconds = rubric === undefined ? 0 : estimatedSeconds(rubric);
  return { file: resolve(out), ...(seconds > deadlineFor(timeout) && { excessSeconds: seconds }) };
}

/** An installed package is already built, so only a checkout runs the packaging scripts. */
function packRelease(folder: string): string {
  requirePosix('exporting an autograder');
  const isCheckout = existsSync(projectFile('harness/cli/main.ts'));
  const flags = [
    'pack',
    '--loglevel=error',
    '--pack-destination',
    folder,
    ...(isCheckout ? [] : ['--ignore-scripts']),
  ];
  try {
    execFileSync('npm', flags, { cwd: projectFile(''), stdio: ['ignore', 'ignore', 'pipe'] });
  } catch (error) {
    throw new HarnessError(`npm pack failed: ${messageOf(error)}`);
  }
  const [name = ''] = readdirSync(folder);
  return join(folder, name);
}
