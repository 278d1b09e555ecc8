/** Locates a database's executables, and names the packages that provide missing ones. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import type { Database, ServerProgram } from './database.ts';

const versionMs = 10_000;

/** A message with the install command for missing executables; null if none is missing. */
export function installLine({ programs }: Pick<Database, 'programs'>): string | null {
  const missing = programs.filter((program) => whereIs(program) === null);
  if (missing.length === 0) return null;
  const packages = [...new Set(missing.map((program) => program.package))].join(' ');
  return `${missing.map(({ name }) => name).join(' and ')} cannot be found: apt-get install ${packages}`;
}

/** The path of a program; null where it is not installed. */
export function whereIs({ name, folder }: ServerProgram): string | null {
  return findProgram(name, folder === undefined ? [] : expandGlob(folder));
}

/** The version that the server reports, such as `7.0.15`. */
export function versionOf({ programs: [server] }: Pick<Database, 'programs'>): string | null {
  const path = server === undefined ? null : whereIs(server);
  if (path === null) return null;
  const { stdout, stderr } = spawnSync(path, ['--version'], { encoding: 'utf8', timeout: versionMs });
  return /\d+(\.\d+)+/.exec(`${stdout}\n${stderr}`)?.[0] ?? null;
}

function expandGlob(folder: string): readonly string[] {
  const [before, after] = folder.split('*', 2);
  if (before === undefined || after === undefined) return [folder];
  try {
    const versions = readdirSync(dirname(join(before, 'any'))).sort(
      (one, other) => Number(other) - Number(one),
    );
    return versions.map((version) => `${before}${version}${after}`);
  } catch {
    return [];
  }
}
