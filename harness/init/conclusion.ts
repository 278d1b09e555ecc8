/** Turns the findings of a trial into the fields of the manifest, and into what the user should know about them. Pure. */
import { fieldsOf } from '../base/json.ts';
import type { ApiOverrides, Manifest } from '../contract/submission.ts';
import { nodesDefault } from '../targets/submission/asModel.ts';
import type { Gap } from './adapterTemplate.ts';
import { claimNotes } from './claims.ts';
import type { Draft } from './draft.ts';
import type { Findings, Mapped } from '../contract/initTrial.ts';

export interface Conclusion {
  readonly manifest: Manifest;
  readonly notes: readonly string[];
  /** Why the manifest does not work yet. */
  readonly failure?: string;
  /** What an adapter has to supply. */
  readonly gap?: Gap;
}

/** A client's default limit is a second, and requests take longer under load. */
const slowMs = 500;

export function conclude(draft: Draft, findings: Findings): Conclusion {
  const { manifest, settings } = draft;
  if (findings.kind === 'unmapped') {
    const lines = [
      'no written value could be read back, so the manifest has no mapping. Among the writes tried:',
      ...findings.exchanges,
    ];
    return { manifest, notes: [], failure: lines.join('\n  '), gap: 'operations' };
  }
  const { slowestMs, losesData, writers, missed = [], unserved = {} } = findings;
  const timeoutMs = Math.ceil((3 * slowestMs) / 1000) * 1000;
  const claim = settings.model === undefined ? claimOf(manifest, findings) : {};
  // Only a declared leader is the same node in every run. A follower that accepts a write may keep it to itself.
  const isLeaderOnly =
    manifest.model === 'leader-follower' &&
    hasSeveralEntrances(manifest) &&
    writers[0] === 1 &&
    (settings.model === undefined || (writers.length === 1 && !findings.refusesClearly));
  const drafted = typeof manifest.api === 'object' ? manifest.api.operations : undefined;
  const removed = Object.fromEntries(Object.keys(unserved).map((kind) => [kind, null]));
  const operations = { ...drafted, ...findings.api.operations, ...removed };
  const api: ApiOverrides = {
    ...(isLeaderOnly && { writes: 'leader' }),
    ...findings.api,
    ...(Object.keys(operations).length > 0 && { operations }),
  };
  const found: Manifest = {
    ...{ ...manifest, ...claim },
    ...(losesData && { durable: false }),
    ...(slowestMs > slowMs && { timeoutMs }),
    // Even an empty mapping says that the program has this model's routes, so a rubric for another model keeps them.
    api,
  };
  const notes = [
    ...(['write', 'read'] as const).flatMap((kind) => {
      const { method, path, body, statuses } = api.operations?.[kind] ?? {};
      const accepted = statuses?.ok === undefined ? '' : `; status ${statuses.ok.join()} counts as done`;
      return path === undefined
        ? []
        : [`${kind}: ${method} ${path}${body ? ` ${JSON.stringify(body)}` : ''}${accepted}`];
    }),
    ...missingKeyNotes(findings),
    ...metadataOf(api).map(
      (name) =>
        `clients always send "${name}": null. To test causal consistency, send it back with "contexts"`,
    ),
    ...Object.entries(unserved).map(
      ([kind, exchange]) => `"${kind}" is null, so runs leave it out: ${exchange}`,
    ),
    ...claimNotes(found, settings.model === undefined),
    ...(losesData ? ['"durable" is false: the value was gone after all nodes were killed'] : []),
    ...(slowestMs > slowMs
      ? [`"timeoutMs" is ${timeoutMs}: a request took ${Math.round(slowestMs)} ms`]
      : []),
    ...(missed.length > 0
      ? [
          `a write reached ${namesOf(missed)} only when it was repeated, so a run may find that replicas diverge`,
        ]
      : []),
  ];
  const apart = whyApart(manifest, findings);
  if (apart === undefined) return { manifest: found, notes };
  // A user who gave the command knows how the nodes meet, and may be looking for this very bug.
  if (settings.run !== undefined)
    return { manifest: found, notes: [...notes, `${apart}. Check how the command passes the peers`] };
  return {
    manifest: found,
    notes,
    failure: `${apart}. The nodes may need a request that joins them`,
    gap: 'setup',
  };
}

/** The same response may also report a failure, so only the user can say that it means a missing key. */
function missingKeyNotes({ unclearMissing }: Mapped): readonly string[] {
  if (unclearMissing === undefined) return [];
  return [
    `a read of a missing key counts as failed, so a lost write may go unnoticed: ${unclearMissing}. ` +
      'Respond with 404 or a null value, or describe this response in the read\'s "answers": {"nothing": …}',
  ];
}

function metadataOf({ operations }: ApiOverrides): readonly string[] {
  const fields = { ...fieldsOf(operations?.['read']?.body), ...fieldsOf(operations?.['write']?.body) };
  return Object.keys(fields).filter((name) => fields[name] === null);
}

function namesOf(numbers: readonly number[]): string {
  return numbers.map((number) => `n${number}`).join(', ');
}

function whyApart(
  { nodes = nodesDefault, proxy }: Manifest,
  { readers, behind, hasTraffic }: Mapped,
): string | undefined {
  if (behind.length > 0) return `a written value never reached ${namesOf(behind)}`;
  const isAlone = nodes === 1 && proxy === undefined;
  return isAlone || hasTraffic || readers.length > 1 ? undefined : 'no node ever connected to another';
}

function isBehindProxy({ proxy, clients }: Manifest): boolean {
  return proxy !== undefined && clients !== 'nodes';
}

function hasSeveralEntrances(manifest: Manifest): boolean {
  return (manifest.nodes ?? nodesDefault) > 1 && !isBehindProxy(manifest);
}

/** Where the trial cannot tell two claims apart, this is the weaker one. */
function claimOf(manifest: Manifest, { writers, readers }: Mapped): Pick<Manifest, 'model' | 'options'> {
  const { model } = manifest;
  const onlyFirstWrites = hasSeveralEntrances(manifest) && writers.join() === '1';
  const chosen = model === 'eventual' && onlyFirstWrites ? 'leader-follower' : model;
  const reads = chosen === 'raft' ? 'follower' : 'any';
  const followersRead = chosen !== 'eventual' && (readers.length > 1 || isBehindProxy(manifest));
  return { model: chosen, ...(followersRead && { options: { reads } }) };
}
