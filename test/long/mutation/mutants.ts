/**
 * Compiles tests against sources that contain every one of Stryker's mutants, each behind a switch. Only Stryker's
 * instrumenter is used.
 */
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { cpSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { glob } from 'zx';
import { compiled, sourceFolders } from '../../../harness/build/compiled.js';
import type { Area } from './areas.ts';
import { stagesOf } from './stages.ts';

export interface Mutant {
  /** The value of `mutantVariable` that switches it on. */
  readonly id: string;
  /** `file:line` */
  readonly place: string;
  /** `a < b → a <= b` */
  readonly change: string;
}

export interface MutatedBuild {
  readonly mutants: readonly Mutant[];
  /** The compiled test files, in the groups of `stagesOf`. */
  readonly stages: readonly (readonly string[])[];
}

export const mutantVariable = '__STRYKER_ACTIVE_MUTANT__';

type Logger = ConstructorParameters<typeof Instrumenter>[0];
const silentLogger = new Proxy({}, { get: () => () => false }) as Logger;

/** Works on a copy of the project in the empty folder `root`. */
export async function buildMutants(area: Area, root: string): Promise<MutatedBuild> {
  const folders = [...sourceFolders, 'test'];
  for (const path of [...folders, 'package.json', 'tsconfig.json'])
    cpSync(path, join(root, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));

  const sources = filesIn(area.sources).map((name) => ({
    name,
    content: readFileSync(name, 'utf8'),
    mutate: true,
  }));
  // The type check already rejects a missing `?.`.
  const options = { plugins: null, excludedMutations: ['OptionalChaining'], ignorers: [] };
  const instrumented = await new Instrumenter(silentLogger).instrument(sources, options);
  for (const { name, content } of instrumented.files) writeFileSync(join(root, name), content);

  const planted = instrumented.mutants.filter(({ status }) => status !== 'Ignored');
  const mutants = planted.map(({ id, fileName, location, replacement }) => {
    const { content } = sources.find(({ name }) => name === fileName)!;
    const original = content.slice(offsetOf(content, location.start), offsetOf(content, location.end));
    const place = `${fileName}:${location.start.line + 1}`;
    return { id, place, change: `${excerpt(original)} → ${excerpt(replacement)}` };
  });
  const entries = filesIn(area.tests);
  // Through the link to node_modules, Node can load a CommonJS package without its exports.
  const folder = realpathSync.native(await compiled({ entries, folders, root }));
  const compiledPath = (entry: string): string => join(folder, entry.replace(/\.ts$/, '.mjs'));
  return { mutants, stages: stagesOf(entries).map((stage) => stage.map(compiledPath)) };
}

/** Throws if a glob matches nothing, so that moving a file cannot silently exempt it. */
export function filesIn(globs: readonly string[]): readonly string[] {
  return globs.flatMap((pattern) => {
    const files = glob.sync(pattern).sort();
    if (files.length === 0) throw new Error(`${pattern} matches no file; update test/long/mutation/areas.ts`);
    return files;
  });
}

/** Lines and columns count from 0. */
function offsetOf(text: string, { line, column }: { line: number; column: number }): number {
  return text.split('\n', line).reduce((offset, { length }) => offset + length + 1, column);
}

function excerpt(code: string): string {
  return code.replaceAll(/\s+/g, ' ').slice(0, 80);
}
