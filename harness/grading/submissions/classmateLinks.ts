/**
 * Finds symbolic links from one submission into another. Following one would earn a classmate's mark and could
 * print their files.
 */
import { lstatSync, readdirSync, realpathSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { orElse } from '../../base/orElse.ts';
import type { Text } from '../../contract/grading.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { findSubmissionAbove } from '../../targets/submission/manifestFile.ts';
import type { SubmissionSource } from './discover.ts';

/** Why the submission is withheld, if it has such a link. `all` are the submissions of its class. */
export function linkToClassmate(
  source: SubmissionSource,
  all: readonly SubmissionSource[],
): Text | undefined {
  const ownPaths = pathsOf(source);
  const ownPlaces = ownPaths.flatMap(realPath);
  const others = all.filter(({ name }) => name !== source.name);
  for (const path of ownPaths) {
    // A teacher may collect a class as links, so such a link counts only if it leads to another member of the class.
    const originals = isLink(path) ? others.filter((other) => !pathsOf(other).every(isLink)) : [];
    const [original] = realPath(path).flatMap((target) => ownersOf(target, originals));
    if (original !== undefined) return linksInto(basename(path));
    for (const link of linksIn(path)) {
      const [target] = realPath(link);
      if (target === undefined || ownPlaces.some((place) => contains(place, target))) continue;
      const owner = ownersOf(target, others)[0] ?? unlistedOwnerOf(target, ownPlaces);
      if (owner !== undefined) return linksInto(relative(path, link));
    }
  }
  return undefined;
}

function pathsOf({ path, parts }: SubmissionSource): readonly string[] {
  return parts?.map((part) => part.path) ?? [path];
}

function ownersOf(target: string, submissions: readonly SubmissionSource[]): readonly string[] {
  const holdsTarget = (path: string): boolean => realPath(path).some((place) => contains(place, target));
  return submissions.filter((source) => pathsOf(source).some(holdsTarget)).map(({ name }) => name);
}

/** A submission that is not part of this grading, as when one student is graded alone. */
function unlistedOwnerOf(target: string, ownPlaces: readonly string[]): string | undefined {
  const folder = findSubmissionAbove(target);
  if (folder === undefined || ownPlaces.some((place) => contains(folder, place))) return undefined;
  return basename(folder);
}

/** At any depth. O(files). */
function linksIn(root: string): readonly string[] {
  const folders = [root];
  const links: string[] = [];
  for (const folder of folders)
    for (const entry of orElse(() => readdirSync(folder, { withFileTypes: true }), [])) {
      if (entry.isDirectory()) folders.push(join(folder, entry.name));
      else if (entry.isSymbolicLink()) links.push(join(folder, entry.name));
    }
  return links;
}

function isLink(path: string): boolean {
  return orElse(() => lstatSync(path).isSymbolicLink(), false);
}

/** Empty if the path leads nowhere. */
function realPath(path: string): readonly string[] {
  return orElse(() => [realpathSync(path)], []);
}

/** The student reads it too, so it does not name the classmate. */
function linksInto(link: string): Text {
  return {
    en: `${link} is a link into another submission, and was not followed`,
    es: `${link} es un enlace a otra entrega y no se siguió`,
  };
}
