/** Looks for programs in archives, and opens those that an upload holds inside itself. */
import { lstatSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { message, phrase, phraseOfError } from '../../contract/messages/index.ts';
import { ignoredName, searchFolder, searchPaths } from '../../targets/submission/programSearch.ts';
import { isMachineError } from '../machineFailure.ts';
import { indexOf, type Reading } from './archiveIndex.ts';
import { archiveExtension } from './folders.ts';
import type { Layout } from './layout.ts';
import { BadFiles, TooLarge } from './limits.ts';
import { unpack } from './unpack.ts';

/** What the list of an archive's files shows. */
export interface Listing {
  /** The number of folders in it that are programs. */
  readonly programs: number;
  /** Whether it has archives outside its programs, which may hold more. */
  readonly hasArchives: boolean;
  /** The lower-case names of its files and folders, at any depth. */
  readonly names: ReadonlySet<string>;
}

/** How often an archive may be packed into another. Some archives contain themselves. */
const nestingMax = 4;

/** A damaged archive lists nothing, and one that is too large only the programs before the excess. */
export async function listingOf(
  archive: string,
  { markers }: Layout,
  signal?: AbortSignal,
): Promise<Listing> {
  const { paths, failure } = await indexOf(archive, { signal });
  const { programs, otherFiles } = searchPaths(paths, markers);
  if (failure !== undefined) {
    // What the machine cannot read may be the program. It is withheld when it is unpacked.
    const count = failure instanceof TooLarge ? programs.length : Number(isMachineError(failure));
    return { programs: count, hasArchives: false, names: new Set() };
  }
  const names = paths
    .map((path) => path.split('/').filter((name) => name !== '' && name !== '.'))
    .filter((parts) => !parts.some((name) => ignoredName.test(name)))
    .flat();
  return {
    programs: programs.length,
    hasArchives: otherFiles.some((file) => archiveExtension.test(file)),
    names: new Set(names.map((name) => name.toLowerCase())),
  };
}

/** The archives outside the folder's programs that may hold a program. */
export async function innerArchives(
  folder: string,
  layout: Layout,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const { programs, otherFiles } = searchFolder(folder, layout.markers);
  const promising: string[] = [];
  const unreadable: string[] = [];
  for (const archive of otherFiles.filter((file) => archiveExtension.test(file))) {
    const listing = await listingOf(archive, layout, signal);
    if (listing.programs > 0 || listing.hasArchives) promising.push(archive);
    else if (listing.names.size === 0) unreadable.push(archive);
  }
  // If there is nothing else, the attempt to open a damaged archive tells the student what is wrong.
  return programs.length + promising.length > 0 ? promising : unreadable;
}

/** Replaces each inner archive with a folder of its contents. `folder` is the grader's own copy. Throws as `unpack` does. */
export async function openInnerArchives(folder: string, layout: Layout, reading: Reading): Promise<void> {
  for (let depth = 0; ; depth++) {
    const archives = await innerArchives(folder, layout, reading.signal);
    if (archives.length === 0) return;
    for (const archive of archives) {
      try {
        if (depth === nestingMax) throw new BadFiles(message('archives-too-deep'));
        await replaceWithFolder(archive, reading);
      } catch (error) {
        if (!(error instanceof BadFiles)) throw error;
        if (searchFolder(folder, layout.markers).programs.length === 0)
          throw new BadFiles(phrase`${relative(folder, archive)}: ${phraseOfError(error)}`);
        // An archive that cannot be opened is no rival to a program that is there.
        rmSync(archive);
      }
    }
  }
}

async function replaceWithFolder(archive: string, reading: Reading): Promise<void> {
  const target = newFolder(join(dirname(archive), stemOf(basename(archive))));
  await unpack(archive, target, reading).catch((error: unknown) => {
    rmSync(target, { recursive: true, force: true });
    throw error;
  });
  rmSync(archive);
  // Messages tell programs apart by their paths, so a folder whose name was taken gets that of its archive.
  if (basename(target) !== stemOf(basename(archive))) renameSync(target, archive);
}

/** Creates the folder, under a longer name if its own is taken. */
function newFolder(path: string): string {
  if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) return newFolder(`${path}_`);
  mkdirSync(path);
  return path;
}

/** An archive's name without its extension. Never a path component with a meaning of its own. */
export function stemOf(name: string): string {
  const stem = name.replace(archiveExtension, '');
  return /^\.*$/.test(stem) ? name : stem;
}
