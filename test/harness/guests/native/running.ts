/** Builds one small program, and runs it for real or in the simulator. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { messageOf } from '../../../../harness/contract/exit.ts';
import { installation } from '../../../../harness/guests/native/installation.ts';
import { missingProgram } from '../../../programs.ts';
import { printedForReal, simulated, withFiles, type Program } from '../python/running.ts';

export const programsFolder = fileURLToPath(new URL('programs', import.meta.url));

/** By extension: the command that turns a source file into `main` or `Main.class`. Other files are run as they are. */
const compilers: Readonly<Record<string, readonly ['cc' | 'c++' | 'go' | 'rustc' | 'javac', ...string[]]>> = {
  '.c': ['cc', '-pthread', '-I', programsFolder, '-o', 'main'],
  '.cpp': ['c++', '-o', 'main'],
  '.go': ['go', 'build', '-o', 'main'],
  '.java': ['javac', '-J-XX:TieredStopAtLevel=1'],
  '.rs': ['rustc', '--edition', '2021', '-o', 'main'],
};

/** For `needs`. */
export async function missingFor(name = 'main.c'): Promise<readonly string[]> {
  const [compiler = 'cc'] = compilers[extname(name)] ?? [];
  return installation().then(
    () => missingProgram(compiler),
    (error: unknown) => [`support for ${messageOf(error)}`],
  );
}

export function withBuilt<T>(
  name: string,
  source: string,
  use: (program: Program) => Promise<T>,
): Promise<T> {
  return withFiles({ [name]: source }, async (folder) => {
    const [compiler, ...flags] = compilers[extname(name)] ?? [];
    if (compiler === undefined) return use({ folder, command: [`./${name}`] });
    await promisify(execFile)(compiler, [...flags, name], { cwd: folder });
    return use({ folder, command: compiler === 'javac' ? ['java', 'Main'] : ['./main'] });
  });
}

/** Builds the body of a `main` in C, which may use programs/show.h. */
export function withMain<T>(body: string, use: (program: Program) => Promise<T>): Promise<T> {
  return withBuilt('main.c', `#include "show.h"\nint main(int argc, char **argv) {\n${body}\n}`, use);
}

/** The program must exit with 0, and print the same with and without stalls as for real. Its simulation must repeat. */
export async function assertConforms(program: Program): Promise<void> {
  const outcomes = await simulated(program, [1, 3, 3]);
  // Last, because it may leave files in the folder.
  const expected = await printedForReal(program);
  assert.notEqual(expected, '');
  for (const { stdout, failure } of outcomes)
    assert.deepEqual(
      [...stdout.split('\n'), failure?.explanation],
      [...expected.split('\n'), 'n1 exited with code 0'],
    );
  assert.deepEqual(outcomes[2], outcomes[1]);
}
