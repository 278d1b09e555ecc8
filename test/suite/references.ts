/** Which of the project's files each module refers to: by a relative import, or by a path from the root in a string. */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { glob } from 'zx';

/** For each path, the modules that refer to it. The path may be a folder, or a file that no longer exists. */
export type Referrers = ReadonlyMap<string, readonly string[]>;

/** A quoted path: one word, with a slash or an extension. */
const quotedPath = /['"`]([\w.-]*[/.][\w./-]*\w)['"`]/g;

export function readReferrers(folders: readonly string[]): Referrers {
  const patterns = folders.map((folder) => `${folder}/**/*.{ts,tsx,js}`);
  const modules = glob.sync(patterns, { ignore: ['**/node_modules'] });
  return referrersIn(Object.fromEntries(modules.map((file) => [file, readFileSync(file, 'utf8')])));
}

/** `texts` has the source of each module, by path. */
export function referrersIn(texts: Readonly<Record<string, string>>): Referrers {
  const referrers = new Map<string, string[]>();
  for (const [file, text] of Object.entries(texts)) {
    for (const [, path = ''] of text.matchAll(quotedPath)) {
      const isRelative = path.startsWith('./') || path.startsWith('../');
      const target = isRelative ? posix.join(posix.dirname(file), path) : path;
      const known = referrers.get(target) ?? [];
      known.push(file);
      referrers.set(target, known);
    }
  }
  return referrers;
}

/** The paths, and every module from which a chain of references leads to one of them. */
export function reaching(paths: readonly string[], referrers: Referrers): ReadonlySet<string> {
  const reached = new Set(paths);
  // A set's iterator also visits what is added on the way.
  for (const path of reached) {
    for (const referrer of referrers.get(path) ?? []) reached.add(referrer);
  }
  return reached;
}
