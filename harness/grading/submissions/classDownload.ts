/** Unpacks an archive of a whole class, such as a Moodle or Canvas download, into one path per student. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, lstatSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { messageOf, UsageError } from '../../contract/exit.ts';
import { archiveExtension, ignoredName, namesIn, withoutWrappers } from './folders.ts';
import { platformName } from './platformNames.ts';
import { BadArchive, pathsInZip, unpack } from './unpack.ts';

/**
 * Replaces each class archive in `paths` with its contents, unpacked under `out`. An archive that is not a platform
 * download counts as a class only if it is the only path and `isClass` accepts its contents. Throws UsageError.
 */
export async function openClassArchives(
  paths: readonly string[],
  out: string,
  isClass: (folder: string) => boolean,
): Promise<readonly string[]> {
  const opened: string[] = [];
  for (const path of paths) {
    const isArchive =
      archiveExtension.test(path) && statSync(path, { throwIfNoEntry: false })?.isFile() === true;
    const isDownload = isArchive && (await isPlatformDownload(path));
    const folder = resolve(
      out,
      'downloads',
      createHash('sha256').update(resolve(path)).digest('hex').slice(0, 8),
    );
    if (isDownload) opened.push(...(await openDownload(path, folder)));
    else opened.push((isArchive && paths.length === 1 && (await openIfClass(path, folder, isClass))) || path);
  }
  return opened;
}

async function isPlatformDownload(path: string): Promise<boolean> {
  // A corrupt archive is reported later, as a problem with that submission.
  const paths = await pathsInZip(path).catch(() => []);
  const names = paths.map((inner) => inner.split('/', 1)[0] ?? '').filter((name) => !ignoredName.test(name));
  return names.length > 0 && names.every((name) => platformName(name) !== undefined);
}

async function unpackClean(path: string, folder: string): Promise<void> {
  rmSync(folder, { recursive: true, force: true });
  await unpack(path, folder);
}

async function openIfClass(
  path: string,
  folder: string,
  isClass: (folder: string) => boolean,
): Promise<string | undefined> {
  try {
    await unpackClean(path, folder);
    if (isClass(withoutWrappers(folder))) return withoutWrappers(folder);
  } catch (error) {
    if (!(error instanceof BadArchive)) throw error;
  }
  rmSync(folder, { recursive: true, force: true });
  return undefined;
}

async function openDownload(path: string, folder: string): Promise<readonly string[]> {
  await unpackClean(path, folder).catch((error: unknown) => {
    throw new UsageError(`${path}: ${messageOf(error)}. Unpack it yourself and pass its folder`);
  });
  const byStudent = new Map<string, string[]>();
  for (const name of namesIn(folder)) {
    const prefix = platformName(name)?.prefix ?? name;
    byStudent.set(prefix, [...(byStudent.get(prefix) ?? []), join(folder, name)]);
  }
  return [...byStudent].map(([prefix, files]) => submissionOf(files, join(folder, prefix)));
}

/** Returns a student's folder or single archive. Individually uploaded files are collected in `folder`. */
function submissionOf(files: readonly string[], folder: string): string {
  const uploads = files.find(
    (file) => lstatSync(file).isDirectory() && /_assignsubmission_file_?$/.test(file),
  );
  const [archive, another] = files.filter((file) => archiveExtension.test(file));
  const whole = uploads ?? (another === undefined ? archive : undefined);
  if (whole !== undefined) return whole;
  mkdirSync(folder, { recursive: true });
  const names = files.map((file) => {
    const { upload = '' } = platformName(basename(file)) ?? {};
    const name = /^\.*$/.test(upload) ? basename(file) : upload;
    renameSync(file, join(folder, name));
    return name;
  });
  // Canvas appends a number to a re-uploaded file: node-2.py. The number may be part of the real name, so keep both
  // names.
  for (const name of names) {
    const original = join(folder, name.replace(/-\d+(\.\w+)?$/, '$1'));
    if (!existsSync(original))
      cpSync(join(folder, name), original, { recursive: true, verbatimSymlinks: true });
  }
  return folder;
}
