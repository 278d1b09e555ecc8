/** Submits variants of a program, and grades them with a small rubric. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Rubric, SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { lineOf } from '../items.ts';

export interface Program {
  readonly source: string;
  readonly rules?: Pick<Rubric, 'nodes'>;
}

export interface Variant {
  readonly source?: string;
  readonly manifest?: object;
  readonly traits?: string;
}

interface Grading {
  readonly out: string;
  /** In the order of the submissions. */
  readonly grades: readonly SubmissionGrade[];
}

interface Lab {
  readonly folder: () => string;
  /** Returns the submission's folder. */
  readonly submit: (name: string, variant?: Variant) => string;
  readonly graded: (
    rubric: Omit<Rubric, 'title'>,
    submissions: readonly string[],
    jobs?: number,
  ) => Promise<Grading>;
}

export const raft: Program = { source: readFileSync('test/harness/guests/programs/raft.mjs', 'utf8') };
export const singleNode: Program = {
  source: readFileSync('test/harness/grading/simulation/store.mjs', 'utf8'),
  rules: { nodes: 1 },
};
/** For decisions that need no replication. A single node has no heartbeats to simulate, and no pace to measure. */
export const storeFor = (isDeep: boolean): Program => (isDeep ? raft : singleNode);

export function summary(one: SubmissionGrade | undefined): readonly string[] {
  return (one?.items ?? []).map(lineOf);
}

/** Call it inside `describe`. */
export function labOf(program: Program): Lab {
  const folder = temporaryFolder();

  function submit(
    name: string,
    { traits = '', source = program.source, manifest = {} }: Variant = {},
  ): string {
    const path = join(folder(), name);
    mkdirSync(path);
    writeFileSync(join(path, 'node.mjs'), source);
    const run = ['node', 'node.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
    const all = { name, model: 'raft', run, env: { TRAITS: traits }, ...program.rules, ...manifest };
    writeFileSync(join(path, 'submission.json'), JSON.stringify(all));
    return path;
  }

  async function graded(
    rubric: Omit<Rubric, 'title'>,
    submissions: readonly string[],
    jobs = 1,
  ): Promise<Grading> {
    const out = mkdtempSync(join(folder(), 'grades-'));
    const file = `${out}.json`;
    writeFileSync(file, JSON.stringify({ title: 'Lab', model: 'raft', ...program.rules, ...rubric }));
    const book = await grade({ submissions, rubric: file, out, jobs, unsafeNoSandbox: true });
    assert.deepEqual(schemaProblems('gradebook', book), []);
    const grades = submissions.map(
      (path) => book.submissions.find(({ name }) => name === basename(path)) ?? assert.fail(path),
    );
    return { out, grades };
  }

  return { folder, submit, graded };
}
