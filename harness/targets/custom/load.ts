/** Loads the file that `--system` names: a test from `defineTest`, or a system definition. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { importUserModule } from '../../runtime/userModule.ts';
import type { Database } from '../database/database.ts';
import { pointToPackagedExample } from '../packagedExample.ts';
import { systemWithDeadlines, testWithDeadlines } from './deadlines.ts';
import type { TestDefinition } from './defineTest.ts';
import { isReplicas, replicasAsTest } from './replicas/asTest.ts';
import type { ReplicasTest } from './replicas/defineReplicas.ts';
import { problemsOfReplicas, validateSystem, validateTest } from './validate.ts';

export interface LoadedTest {
  readonly test: TestDefinition;
  readonly name: string;
  /** The folder that contains the test file. */
  readonly folder: string;
  /** What `test` was made from, if it comes from `defineReplicas`. */
  readonly replicas?: ReplicasTest;
}

export type Loaded = (LoadedTest | { readonly system: Database }) & { readonly warnings: readonly string[] };

const indexFiles = ['index.js', 'index.mjs', 'index.cjs', 'index.ts'];

/** Executes the file. Throws UsageError. */
export async function loadDefinition(path: string): Promise<Loaded> {
  pointToPackagedExample(path);
  const file = fileAt(path);
  return definitionOf(await importUserModule(file), file);
}

/** Validates the export of `file`. `checkBudgetMs` limits its checkers. Throws UsageError. */
export function definitionOf(exported: unknown, file: string, checkBudgetMs?: number): Loaded {
  if (isReplicas(exported)) return replicasOf(exported, file, checkBudgetMs);
  const fields = (typeof exported === 'object' ? (exported ?? {}) : {}) as Readonly<Record<string, unknown>>;
  const isSystem = fields['nodes'] === undefined || fields['command'] !== undefined;
  const { problems, warnings } = isSystem ? validateSystem(fields) : validateTest(fields);
  if (problems.length > 0) {
    const what = isSystem
      ? 'must export a test (with `nodes`) or a system definition as its default export. Read as a system definition, it has these problems:'
      : 'is not a valid test:';
    throw new UsageError(`${file} ${what} ${[...problems, ...warnings].join('; ')}`);
  }
  if (isSystem) return { system: systemWithDeadlines(systemWithDefaults(fields)), warnings };
  const test = testWithDeadlines(fields as unknown as TestDefinition, checkBudgetMs);
  const folder = dirname(resolve(file));
  const [stem] = basename(file).split('.');
  return { test, name: test.name ?? (stem && stem !== 'index' ? stem : basename(folder)), folder, warnings };
}

/** `exported` is a valid system definition. */
export function systemWithDefaults(exported: unknown): Database {
  const fields = exported as Partial<Database>;
  return { summary: fields.name, nodesDefault: 1, programs: [], ...fields } as Database;
}

function replicasOf(replicas: ReplicasTest, file: string, checkBudgetMs?: number): Loaded {
  const problems = problemsOfReplicas({ ...replicas });
  if (problems.length > 0)
    throw new UsageError(`${file} is not a valid test of replicas: ${problems.join('; ')}`);
  return { ...definitionOf(replicasAsTest(replicas, resolve(file)), file, checkBudgetMs), replicas };
}

/** The file itself, or the index file of a folder. */
export function fileAt(path: string): string {
  if (!existsSync(path) || !statSync(path).isDirectory()) return path;
  const file = indexFiles.map((name) => join(path, name)).find((candidate) => existsSync(candidate));
  if (file !== undefined) return file;
  throw new UsageError(`${path} contains no database definition; expected one of ${indexFiles.join(', ')}`);
}

/** Whether the file defines a test of an already running cluster. False if the file cannot be loaded. */
export function targetsRunningCluster(path: string): Promise<boolean> {
  return loadDefinition(path).then(
    (loaded) => 'test' in loaded && Array.isArray(loaded.test.nodes),
    () => false,
  );
}
