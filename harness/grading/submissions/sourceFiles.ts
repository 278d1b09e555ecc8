/** Recognises code by the names of its files, in any language that courses use. */
import { extname } from 'node:path';

/** Files that build tools read implicitly. */
export const buildFiles: readonly string[] = ['Makefile', 'go.mod', 'Cargo.toml', 'pom.xml', 'build.gradle'];

const sourceEndings: readonly string[] =
  '.c .cc .cjs .clj .cpp .cs .erl .ex .exs .go .hs .java .js .kt .mjs .ml .php .py .rb .rs .scala .ts'.split(
    ' ',
  );

/** What the top folder of a project has, as markers for `searchFolder`. A class's folder may well have a shell script. */
export const projectMarkers: readonly string[] = [
  ...buildFiles,
  'CMakeLists.txt',
  'Dockerfile',
  'package.json',
  'requirements.txt',
  'src',
  ...sourceEndings.map((ending) => `*${ending}`),
];

export function isSource(path: string): boolean {
  return sourceEndings.includes(extname(path));
}

export function isCode(path: string): boolean {
  return isSource(path) || ['.sh', '.jar'].includes(extname(path));
}
