/** Locates a database's executables and builds install instructions for any that are missing. */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { installCommand } from '../../runtime/platform.ts';
import { inEnglish, message, type Phrase } from '../../contract/messages/index.ts';
import type { ServerProgram } from './database.ts';

interface Programs {
  readonly programs: readonly ServerProgram[];
}

const versionTimeoutMs = 10_000;
/** Cached versions, keyed by executable path. */
const versions = new Map<string, string | null>();

/** `whyNotInstalled`, in English. */
export function installProblem(programs: Programs): string | null {
  const why = whyNotInstalled(programs);
  return why === null ? null : inEnglish(why);
}

/** A message that lists missing or outdated executables and how to install them; null if all are usable. */
export function whyNotInstalled({ programs }: Programs): Phrase | null {
  const missing = programs.filter((program) => whereIs(program) === null);
  if (missing.length === 0) return programs.map(whyTooOld).find((why) => why !== null) ?? null;
  const packages = missing.flatMap((program) =>
    program.install === undefined ? [program.package ?? program.name] : [],
  );
  const commands = new Set([
    ...(packages.length > 0 ? [installCommand(packages)] : []),
    ...missing.flatMap(({ install }) => install ?? []),
  ]);
  return message('install.missing', {
    programs: message('and', { parts: missing.map(({ name }) => name) }),
    commands: [...commands].join(' && '),
  });
}

function whyTooOld(program: ServerProgram): Phrase | null {
  const { name, minVersion, install } = program;
  if (minVersion === undefined) return null;
  const version = versionOf({ programs: [program] });
  if (version === null || compareVersions(version, minVersion) >= 0) return null;
  const how = install === undefined ? '' : `: ${install}`;
  return message('install.too-old', { name, version, min: minVersion, how });
}

/** The path of a program; null if it is not installed. */
export function whereIs({ name, folder = [] }: ServerProgram): string | null {
  return findProgram(name, [folder].flat().flatMap(expandGlob));
}

/** The version that the server reports, such as `7.0.15`. */
export function versionOf({ programs: [server] }: Programs): string | null {
  const path = server === undefined ? null : whereIs(server);
  if (path === null) return null;
  if (!versions.has(path)) {
    const { stdout, stderr } = spawnSync(path, ['--version'], {
      encoding: 'utf8',
      timeout: versionTimeoutMs,
      // A server that ignores `--version` and starts may also ignore SIGTERM, which would block this call forever.
      killSignal: 'SIGKILL',
    });
    // Some servers print their own path, which may contain another version.
    versions.set(path, /\d+(\.\d+)+/.exec(`${stdout}\n${stderr}`.replaceAll(path, ''))?.[0] ?? null);
  }
  return versions.get(path) ?? null;
}

/** Negative if `one` is older. */
export function compareVersions(one: string, other: string): number {
  return one.localeCompare(other, 'en', { numeric: true });
}

/** Expands a `*` at the end of one path component, highest version first. */
function expandGlob(folder: string): readonly string[] {
  const [before, after] = folder.split('*', 2);
  if (before === undefined || after === undefined) return [folder];
  const [parent, prefix] = [dirname(`${before}*`), basename(`${before}*`).slice(0, -1)];
  return orElse(() => readdirSync(parent), [])
    .filter((name) => name.startsWith(prefix))
    .sort((one, other) => compareVersions(other, one))
    .map((name) => `${parent}/${name}${after}`);
}
