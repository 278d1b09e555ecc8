/**
 * The tests near a change, for use while working. No import leads into a command, a worker, Python or C, so only the
 * whole suite shows that a change breaks nothing.
 */
import { execFileSync } from 'node:child_process';
import { posix } from 'node:path';
import { reaching, type Referrers } from './references.ts';

/** The files that differ from the revision, with new and deleted ones. Throws if git does not know the revision. */
export function changedSince(revision: string, cwd = '.'): readonly string[] {
  function git(...args: string[]): string[] {
    return execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).split('\0').filter(Boolean);
  }
  return [
    ...git('diff', '-z', '--name-only', '--no-renames', '--relative', '--end-of-options', revision, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

/** The changed tests, those that refer to a changed file, and those in the folder that mirrors a changed source. */
export function testsNear(
  changed: readonly string[],
  tests: readonly string[],
  referrers: Referrers,
): readonly string[] {
  const near = new Set(changed.flatMap((file) => nearOne(file, tests, referrers)));
  return tests.filter((test) => near.has(test));
}

function nearOne(file: string, tests: readonly string[], referrers: Referrers): readonly string[] {
  if (tests.includes(file)) return [file];
  if (file.startsWith('test/')) {
    // A helper is used through other helpers, and a program or sample is often named by its folder.
    const users = reaching([file, ...foldersAbove(file)], referrers);
    const using = tests.filter((test) => users.has(test));
    return using.length > 0 ? using : testsBeside(file, tests);
  }
  return [...(referrers.get(file) ?? []), ...testsBeside(`test/${file}`, tests)];
}

/** The tests of the nearest folder that has any. */
function testsBeside(file: string, tests: readonly string[]): readonly string[] {
  for (const folder of foldersAbove(file)) {
    const found = tests.filter((test) => posix.dirname(test) === folder);
    if (found.length > 0) return found;
  }
  return [];
}

/** Nearest first. */
function foldersAbove(path: string): readonly string[] {
  const folder = posix.dirname(path);
  return folder === '.' ? [] : [folder, ...foldersAbove(folder)];
}
