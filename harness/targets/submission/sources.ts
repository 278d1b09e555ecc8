/** Reads a program's source code and output. Both are used only for hints, so read errors are ignored. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import { tailOf } from '../../runtime/process/tailOf.ts';

const isSource = /\.(py|js|mjs|cjs|ts|go|java|kt|rs|c|cc|cpp|cs|rb|php|ex|scala)$/;
const ignoredFolder = /^(\.|node_modules$|venv$|target$|build$|dist$|__pycache__$)/;
const filesMax = 100;
const fileBytesMax = 256 * 1024;
const depthMax = 3;

/** The contents of a program's source files, top-level files first. */
export function sourcesIn(folder: string): readonly string[] {
  return sourceFiles(folder, depthMax)
    .slice(0, filesMax)
    .flatMap((file) =>
      orElse(() => (statSync(file).size > fileBytesMax ? [] : [readFileSync(file, 'utf8')]), []),
    );
}

function sourceFiles(folder: string, depth: number): readonly string[] {
  const entries = orElse(() => readdirSync(folder, { withFileTypes: true }), []);
  const inside =
    depth === 1 ? [] : entries.filter((entry) => entry.isDirectory() && !ignoredFolder.test(entry.name));
  return [
    ...entries
      .filter((entry) => entry.isFile() && isSource.test(entry.name))
      .map(({ name }) => join(folder, name)),
    ...inside.flatMap(({ name }) => sourceFiles(join(folder, name), depth - 1)),
  ];
}

/** The tail of a node's stdout, then of its stderr. */
export function printedBy(nodesFolder: string, node: NodeId): string {
  return ['stdout.log', 'stderr.log'].map((name) => tailOf(join(nodesFolder, node, name))).join('\n');
}
