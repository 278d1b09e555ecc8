/**
 * The files that come with a rubric: the teacher's adapters and .proto files, and a manifest for each program whose
 * `run` the rubric supplies. Grading, hand-outs and autograders all use these files, never an adapter from a
 * submission.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, normalize, resolve } from 'node:path';
import type { Adapter } from '../../contract/adapter.ts';
import { UsageError } from '../../contract/exit.ts';
import type { ProgramRules, Rubric } from '../../contract/grading.ts';
import type { Manifest } from '../../contract/submission.ts';
import { message } from '../../contract/messages/index.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { loadAdapter } from '../../targets/submission/adapter.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { programsOf } from '../trials/plan.ts';

/** File contents by relative path. */
export type Files = Readonly<Record<string, string>>;

/** Paths in `import`, `from` and `require`, in JavaScript, TypeScript and .proto files. */
const imported = /\b(?:from|import|import public|require)\s*\(?\s*['"]([^'"\n]+)['"]/g;

/**
 * Reads the adapters and .proto files in the rubric's `folder`, and the local files that they import. Throws
 * UsageError.
 */
export function supportFiles(rubric: Rubric, folder: string): Files {
  const files = new Map<string, string>();
  const add = (path: string): void => {
    if (files.has(path)) return;
    if (isAbsolute(path) || !contains(resolve(folder), resolve(folder, path)))
      throw new UsageError(message('rubric.file-outside', { path, folder: resolve(folder) }));
    const text = readFileSync(join(folder, path), 'utf8');
    files.set(path, text);
    for (const [, name = ''] of text.matchAll(imported)) {
      const stem = join(dirname(path), name);
      const found = [stem, stem.replace(/js$/, 'ts'), `${stem}.ts`, `${stem}.js`].find((file) =>
        isFile(join(folder, file)),
      );
      if (found !== undefined && /^\.|\.proto$/.test(name)) add(found);
    }
  };
  for (const { client, proto } of programsOf(rubric).values()) {
    if (client !== undefined && !isFile(resolve(folder, client)))
      throw new UsageError(message('rubric.no-adapter', { file: resolve(folder, client) }));
    if (client !== undefined) add(normalize(client));
    // A .proto file that is not in the rubric's folder comes from the submission.
    if (proto !== undefined && isFile(join(folder, proto))) add(normalize(proto));
  }
  return Object.fromEntries(files);
}

export function manifestFileName(program: string | undefined): string {
  return program === undefined ? 'submission.json' : `${encodeURIComponent(program)}.submission.json`;
}

/** A manifest for each program whose `run` the rubric supplies. `locate` gives the path of an adapter. */
export function manifestFiles(rubric: Rubric, locate = (client: string): string => client): Files {
  const textOf = ({ client, ...rules }: ProgramRules): string => {
    const manifest: Partial<Manifest> = {
      name: 'submission',
      ...rules,
      ...(client !== undefined && { client: locate(client) }),
    };
    return `${JSON.stringify(manifest, null, 2)}\n`;
  };
  const supplied = [...programsOf(rubric)].filter(([, { run }]) => run !== undefined);
  return Object.fromEntries(supplied.map(([program, rules]) => [manifestFileName(program), textOf(rules)]));
}

export function writeFiles(folder: string, files: Readonly<Record<string, string | Buffer>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** The teacher's files, staged for a grading run. */
export interface TeacherFiles {
  /** The rubric's folder. Adapters are loaded from there, so that they find their packages. */
  readonly source: string;
  /** The staging folder, which holds the manifests. */
  readonly folder: string;
  /** Content hash, independent of where the two folders are. */
  readonly hash: string;
  /** Keyed by the value of `client`. */
  readonly adapters: ReadonlyMap<string, Adapter<unknown>>;
}

/**
 * Loads the adapters up front, so that a broken adapter stops grading instead of costing students points. Throws
 * UsageError.
 */
export async function stageTeacherFiles(
  rubric: Rubric,
  rubricFolder: string,
  out: string,
): Promise<TeacherFiles> {
  const source = resolve(rubricFolder);
  // A hidden folder, so that grading the parent folder later does not mistake `out` for a submission.
  const folder = join(out, '.manifests');
  const support = supportFiles(rubric, source);
  const adapters = new Map<string, Adapter<unknown>>();
  for (const { client } of programsOf(rubric).values())
    if (client !== undefined) adapters.set(client, await loadAdapter(resolve(source, client)));
  writeFiles(folder, { ...support, ...manifestFiles(rubric, (client) => resolve(source, client)) });
  const hash = createHash('sha256')
    .update(JSON.stringify([support, manifestFiles(rubric)]))
    .digest('hex');
  return { source, folder, hash, adapters };
}
