/**
 * Reads one description: a folder with the teacher's manifest for a submission and, if needed, an adapter. The adapter runs outside
 * the sandbox, so all of its code has to be in that folder. The folder's hash then covers it, and none of it is the submission's.
 */
import { createHash } from 'node:crypto';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { models } from '../../../nodes/index.ts';
import type { Adapter } from '../../contract/adapter.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { message } from '../../contract/messages/index.ts';
import type { Manifest } from '../../contract/submission.ts';
import { nodesMinDefault } from '../../directed/directedTest.ts';
import { contains } from '../../runtime/sandbox/toolFolders.ts';
import { isUnfinished, loadAdapter } from '../../targets/submission/adapter.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { readOverlay, type FileCopies } from '../../targets/submission/overlay.ts';
import { adapterFile } from '../../targets/submission/trust.ts';
import { reservedForRubric } from '../rubrics/fieldOwners.ts';
import { filesImportedBy } from '../rubrics/imports.ts';

/** The manifest of a description that has not passed a trial. Nobody is graded by it. */
export const draftName = 'draft.json';
/** The copy of a description beside its submission's report. Repeat commands expect it in the program's folder. */
export const descriptionCopyName = 'description';

export interface Description {
  /** Absolute. */
  readonly manifestFile: string;
  readonly manifest: Manifest;
  readonly adapter: Adapter<unknown> | undefined;
  readonly files: FileCopies;
  /** SHA-256 of `files`. */
  readonly hash: string;
}

/** `program` is the submission's folder. Loads the adapter. Throws UsageError. */
export async function readDescription(
  manifestFile: string,
  program: string,
  rubric: Rubric,
): Promise<Description> {
  const folder = dirname(manifestFile);
  const files = readOverlay(folder, ['runs', 'node_modules']);
  const paths = [...files.keys(), 'node_modules'].map((path) => join(folder, path));
  for (const path of paths.filter(existsSync)) requireWithin(folder, realpathSync(path));
  const submission = readSubmission(program, models, manifestFile);
  const { manifest } = submission;
  requireNoDemands(manifest, rubric);
  const file = adapterFile(submission);
  if (file !== undefined) requireOwnCode(file, folder, files);
  if (file !== undefined && isUnfinished(file))
    throw new UsageError(message('description.template', { file: manifest.client! }));
  const adapter = file === undefined ? undefined : await loadAdapter(file);
  const hash = createHash('sha256');
  for (const [path, { content }] of files) hash.update(`${path}\0${content.length}\0`).update(content);
  return { manifestFile, manifest, adapter, files, hash: hash.digest('hex') };
}

function requireNoDemands(manifest: Manifest, rubric: Rubric): void {
  const fields = reservedForRubric(manifest).join(', ');
  if (fields !== '') throw new UsageError(message('description.demands', { fields }));
  const { nodes = nodesMinDefault } = manifest;
  if (rubric.nodes === undefined && nodes < nodesMinDefault)
    throw new UsageError(message('description.few-nodes', { nodes, needed: nodesMinDefault }));
}

function requireOwnCode(adapter: string, folder: string, files: FileCopies): void {
  requireWithin(folder, adapter);
  for (const [path, { content }] of files) {
    if (!/\.[cm]?[jt]s$/.test(path)) continue;
    for (const file of filesImportedBy(resolve(folder, path), content.toString()))
      requireWithin(folder, file);
  }
}

/** The results of runs are no part of a description, and hold copies of the submission. */
function requireWithin(folder: string, file: string): void {
  if (!contains(folder, file) || contains(join(folder, 'runs'), file))
    throw new UsageError(message('description.outside', { file }));
}
