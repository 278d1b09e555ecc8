/** Identifies the code that gave a verdict, so that results of different code are neither reused nor merged. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceFolders } from './compiled.js';
import { projectFile } from './projectFile.ts';
import { release } from './release.ts';

/** The package has no sources, so its build stores their hash in this file. */
export const sourceHashFile = 'dist/programs/sources.sha256';

const sourceName = /\.(?:tsx?|[cm]?js|json|ya?ml|proto|py|c|h)$/;
const hashLength = 12;

let known: string | undefined;

/** The version and a hash of the sources: `2.0.0+5d41402abc4b`. A clone and the package built from it agree. */
export function codeIdentity(): string {
  known ??= `${release()}+${ownSourceHash().slice(0, hashLength)}`;
  return known;
}

/** The version in what `codeIdentity` has returned. */
export function releaseIn(identity: string): string {
  return identity.split('+')[0]!;
}

function ownSourceHash(): string {
  const isCheckout = existsSync(projectFile('harness/index.ts'));
  return isCheckout ? sourceHash(projectFile('')) : readFileSync(projectFile(sourceHashFile), 'utf8');
}

/** Hashes the names and contents of a checkout's sources. Its location, file times and line endings do not count. */
export function sourceHash(root: string): string {
  const hash = createHash('sha256');
  for (const path of sourceFolders.flatMap((folder) => sourcesIn(root, folder)).sort()) {
    const text = readFileSync(join(root, path), 'latin1').replaceAll('\r\n', '\n');
    hash.update(`${path}\0${text}\0`, 'latin1');
  }
  return hash.digest('hex');
}

/** Skips what editors and package managers leave among the sources. */
function sourcesIn(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') return [];
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return sourcesIn(root, path);
    return sourceName.test(entry.name) ? [path] : [];
  });
}
