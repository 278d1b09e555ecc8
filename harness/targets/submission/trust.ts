/**
 * Restricts the manifest fields that a submission may set, and locates the files that its manifest names. An adapter
 * runs inside the harness, with the user's privileges and outside any sandbox, and can fabricate any response. So for
 * an untrusted program, only the user may supply an adapter: with `--manifest`, `--rules` or a rubric.
 */
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import { isFile } from './manifestFile.ts';

/** Whether the submission's own submission.json set this field. */
function isSelfDeclared(
  {
    manifest,
    manifestFile,
    rules = {},
  }: Omit<Submission, 'manifest'> & { readonly manifest: Partial<Manifest> },
  field: keyof Manifest,
): boolean {
  return Boolean(manifest[field]) && manifestFile === undefined && rules[field] === undefined;
}

/** Throws UsageError if the submission names its own adapter, or has a `protocol`, whose patterns could stall the harness. */
export function requireSandboxable(submission: Submission): void {
  if (isSelfDeclared(submission, 'client'))
    throw new UsageError(message('sandbox-refuses-adapter', { client: submission.manifest.client! }));
  if (isSelfDeclared(submission, 'protocol')) throw new UsageError(message('protocol.untrusted'));
}

/** What says where a program's overlay is. */
export interface OverlaySource extends Omit<Submission, 'manifest'> {
  readonly manifest: Pick<Manifest, 'overlay'>;
}

/** An overlay is read with the user's privileges, so an untrusted program could use its own to copy any of the user's files. */
export function hasOwnOverlay(submission: OverlaySource): boolean {
  return isSelfDeclared(submission, 'overlay');
}

/** The absolute path of the overlay, if there is one that applies. */
export function overlayFolder(submission: OverlaySource, isSandboxed: boolean): string | undefined {
  const { folder, manifest, manifestFile } = submission;
  if (!manifest.overlay || (isSandboxed && hasOwnOverlay(submission))) return undefined;
  return resolve(manifestFile === undefined ? folder : dirname(manifestFile), manifest.overlay);
}

/** The absolute path of the adapter, if there is one. */
export function adapterFile({ folder, manifest, manifestFile }: Submission): string | undefined {
  const base = manifestFile === undefined ? folder : dirname(manifestFile);
  return manifest.client === undefined ? undefined : resolve(base, manifest.client);
}

/**
 * The folder that `proto` is relative to: the manifest's folder if the file exists there, otherwise the program's
 * folder.
 */
export function protoFolder({ folder, manifest, manifestFile }: Submission): string {
  const base = manifestFile === undefined ? folder : dirname(manifestFile);
  return isFile(join(base, manifest.proto ?? '')) ? base : folder;
}
