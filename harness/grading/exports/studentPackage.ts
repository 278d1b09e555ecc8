/** Packs this release of Ordeal for students: everything but the files that solve an assignment. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { create, extract } from 'tar';
import { projectFile } from '../../build/projectFile.ts';
import { isForTeachers } from '../../build/teacherOnly.ts';
import { HarnessError, messageOf } from '../../contract/exit.ts';
import { requirePosix } from '../../runtime/platform.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { writeAtomically } from '../../store/runFolder.ts';

/** The folder that holds everything in an npm package. */
const root = 'package';

/** Returns the absolute path of the file. */
export async function exportStudentPackage(out: string): Promise<string> {
  writeAtomically(out, await studentPackage());
  return resolve(out);
}

/** A gzipped archive that npm installs. It has the identity of the whole package, so both give the same marks. */
export function studentPackage(): Promise<Buffer> {
  requirePosix('exporting a package');
  return withTemporaryFolder('ordeal-export-', async (cwd) => {
    const isCheckout = existsSync(projectFile('harness/cli/main.ts'));
    const installed = isCheckout ? await unpackedRelease(cwd) : projectFile('');
    // A copy has no hard links. pnpm installs those, and npm would not unpack them.
    cpSync(installed, join(cwd, root), {
      recursive: true,
      filter: (path) => isExported(relative(installed, path)),
    });
    removeEngines(join(cwd, root, 'package.json'));
    return buffer(create({ cwd, gzip: true, portable: true }, [root]));
  });
}

/** npm silently skips an optional dependency whose `engines` do not match. Once installed, the command names the Node that it needs. */
function removeEngines(file: string): void {
  const { engines: _, ...manifest } = JSON.parse(readFileSync(file, 'utf8')) as Record<string, unknown>;
  writeFileSync(file, `${JSON.stringify(manifest, null, 2)}\n`);
}

/** An installed package also holds its dependencies, cached bytecode, and the results of any example that was run in it. */
function isExported(path: string): boolean {
  const isAddedLater = /(^|\/)(node_modules|__pycache__)$|^(test\/.*\/)?(runs|grades)$|\.code$/.test(path);
  return !isAddedLater && !isForTeachers(path);
}

/** Builds and packs a checkout, and returns the folder with the package's files. */
async function unpackedRelease(temporary: string): Promise<string> {
  const cwd = join(temporary, 'release');
  mkdirSync(cwd);
  try {
    const flags = ['pack', '--loglevel=error', '--pack-destination', cwd];
    execFileSync('npm', flags, { cwd: projectFile(''), stdio: ['ignore', 'ignore', 'pipe'] });
  } catch (error) {
    throw new HarnessError(`npm pack failed: ${messageOf(error)}`);
  }
  const [name = ''] = readdirSync(cwd);
  await extract({ file: join(cwd, name), cwd });
  return join(cwd, root);
}
