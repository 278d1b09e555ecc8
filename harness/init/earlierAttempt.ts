/** What `init` does with a manifest that is there already: replace its own draft, or go on through the adapter. */
import { createHash } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { isObject } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import type { Manifest } from '../contract/submission.ts';
import { isUnfinished } from '../targets/submission/adapter.ts';
import { parseHandwritten } from '../targets/submission/handwrittenJson.ts';
import { readManifest } from '../targets/submission/manifestFile.ts';
import { paced } from './demonstration/pasted.ts';
import { buildCommand, checked, type Draft, type InitSettings } from './draft.ts';

function checksumOf({ draft: _draft, ...fields }: Manifest): string {
  return createHash('sha256').update(JSON.stringify(fields)).digest('hex').slice(0, 12);
}

/** Not validated. */
function manifestIn(file: string): Manifest | undefined {
  const value = orElse(() => parseHandwritten(readManifest(file)).value, undefined);
  return isObject(value) ? (value as unknown as Manifest) : undefined;
}

export function markedAsDraft(manifest: Manifest, isModelGuessed: boolean): Manifest {
  return { ...manifest, draft: { checksum: checksumOf(manifest), isModelGuessed } };
}

export function hasAdapter(file: string): boolean {
  return typeof manifestIn(file)?.client === 'string';
}

export function isUneditedDraft(file: string): boolean {
  const manifest = manifestIn(file);
  return manifest !== undefined && manifest.draft?.checksum === checksumOf(manifest);
}

/** Undefined if the flags describe the cluster anew, or if the manifest has no adapter. Throws UsageError. */
export function resumedDraft(file: string, flags: InitSettings, hasComposeFile: boolean): Draft | undefined {
  const { start, run, compose, client, nodes, ports, hosts, build, inMemory } = flags;
  const found = manifestIn(file);
  const isAnew = [start, run, compose, client, nodes, ports, hosts].some((flag) => flag !== undefined);
  if (isAnew || typeof found?.client !== 'string') return undefined;
  // The user may have mended the program instead of the adapter.
  if (hasComposeFile && isUnfinished(resolve(dirname(file), found.client))) return undefined;
  const { draft, options = {}, ...fields } = found;
  // As in a first attempt, a model that the user names is claimed in full.
  const { reads: _reads, ...otherOptions } = options;
  const kept = flags.model === undefined ? options : otherOptions;
  const manifest = checked({
    ...fields,
    model: flags.model ?? found.model,
    ...(Object.keys(kept).length > 0 && { options: kept }),
    ...(build !== undefined && { build: buildCommand(build) }),
    ...(inMemory === true && { durable: false }),
  });
  const isGuessed = flags.model === undefined && draft?.isModelGuessed === true && isUneditedDraft(file);
  const settings = {
    ...flags,
    ...(!isGuessed && { model: manifest.model }),
    ...(manifest.durable === false && { inMemory: true }),
  };
  return { manifest: paced(manifest, false), settings, isResumed: true, sources: [], notes: [] };
}
