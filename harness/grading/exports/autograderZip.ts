/** Packs a Gradescope autograder: its scripts, the rubric and this release of Ordeal. */
import { execFileSync } from 'node:child_process';
import { createWriteStream, existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { projectFile } from '../../build/projectFile.ts';
import { HarnessError, messageOf } from '../../contract/exit.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { loadRubric } from '../rubrics/select.ts';
import { autograder } from './autograder.ts';

export interface AutograderOptions {
  readonly rubric?: string;
  readonly language: string;
  /** The zip file. */
  readonly out: string;
}

/** Returns the absolute path of the zip. Throws UsageError for an invalid rubric. */
export async function exportAutograder({ rubric, language, out }: AutograderOptions): Promise<string> {
  const files = autograder({ rubric: rubric === undefined ? undefined : loadRubric(rubric), language });
  await withTemporaryFolder('ordeal-export-', async (temporary) => {
    const zip = new ZipFile();
    for (const [name, text] of Object.entries(files))
      zip.addBuffer(Buffer.from(text), name, { mode: name.endsWith('.yaml') ? 0o644 : 0o755 });
    zip.addFile(packRelease(temporary), 'ordeal.tgz');
    zip.end();
    await pipeline(zip.outputStream, createWriteStream(out));
  });
  return resolve(out);
}

/** An installed package is already built, so only a checkout runs the packaging scripts. */
function packRelease(folder: string): string {
  const isCheckout = existsSync(projectFile('harness/cli/main.ts'));
  const flags = [
    'pack',
    '--silent',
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
