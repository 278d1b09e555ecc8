/**
 * Files and folders that no sandbox shows, even if they lie in a folder that it mounts, such as /usr or an installation
 * on the PATH. The list is kept in the environment, because workers and their children set up most sandboxes.
 */
import { realpathSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { contains } from './toolFolders.ts';

const variable = 'ORDEAL_SECRET_PATHS';

/** Real paths. One that several callers keep secret is listed once for each. */
export function secretPaths(): readonly string[] {
  return JSON.parse(process.env[variable] ?? '[]') as string[];
}

/** Hides the real paths from the sandboxes of this process, and of the workers that it starts, until `work` ends. */
export async function keepingSecret<Result>(
  paths: readonly string[],
  work: () => Promise<Result>,
): Promise<Result> {
  setSecretPaths([...secretPaths(), ...paths]);
  try {
    return await work();
  } finally {
    const remaining = [...secretPaths()];
    for (const path of paths) remaining.splice(remaining.indexOf(path), 1);
    setSecretPaths(remaining);
  }
}

function setSecretPaths(paths: readonly string[]): void {
  if (paths.length === 0) delete process.env[variable];
  else process.env[variable] = JSON.stringify(paths);
}

/** The arguments of bubblewrap that cover the secret paths in the `mounted` folders. They go after those mounts. */
export function secretMasks(mounted: readonly string[]): readonly string[] {
  const visible = secretPaths().flatMap((secret) =>
    mounted.flatMap((mount) => {
      const source = orElse(() => realpathSync(mount), mount);
      return contains(source, secret) ? [join(mount, relative(source, secret))] : [];
    }),
  );
  // Nothing can be mounted inside a mask.
  const outermost = visible.filter(
    (path) => !visible.some((other) => other !== path && contains(other, path)),
  );
  return [...new Set(outermost)].flatMap(maskOf);
}

function maskOf(path: string): readonly string[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return [];
  return found.isDirectory() ? ['--tmpfs', path, '--remount-ro', path] : ['--ro-bind', '/dev/null', path];
}
