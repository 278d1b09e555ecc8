/** What `init` does with a manifest that is there already: replace its own draft, or go on through its adapter or `protocol`. */
import { createHash } from 'node:crypto';
import { isObject } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import type { Protocol, ReplyFacts } from '../contract/protocol.ts';
import type { Manifest } from '../contract/submission.ts';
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
  const { client, protocol } = manifestIn(file) ?? {};
  return typeof client === 'string' || protocol?.write !== undefined;
}

export function isUneditedDraft(file: string): boolean {
  const manifest = manifestIn(file);
  return manifest !== undefined && manifest.draft?.checksum === checksumOf(manifest);
}

/** A stated fact also replaces what limited its guess. */
function withStated(protocol: Protocol, { written, value, missing }: ReplyFacts): Protocol {
  const dropped = [written && 'writtenWith', missing && 'probablyMissing'];
  const kept = Object.fromEntries(Object.entries(protocol).filter(([name]) => !dropped.includes(name)));
  return { ...kept, ...(written && { written }), ...(value && { value }), ...(missing && { missing }) };
}

/** Undefined if the flags describe the cluster anew, or if the manifest has neither. Throws UsageError. */
export function resumedDraft(file: string, flags: InitSettings): Draft | undefined {
  const { start, run, compose, client, nodes, ports, hosts, build, inMemory } = flags;
  const found = manifestIn(file);
  const isAnew = [start, run, compose, client, nodes, ports, hosts].some((flag) => flag !== undefined);
  if (isAnew || found === undefined || !hasAdapter(file)) return undefined;
  const { draft, options = {}, ...fields } = found;
  // As in a first attempt, a model that the user names is claimed in full.
  const { reads: _reads, ...otherOptions } = options;
  const kept = flags.model === undefined ? options : otherOptions;
  const manifest = checked({
    ...fields,
    ...(found.protocol && { protocol: withStated(found.protocol, flags) }),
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
