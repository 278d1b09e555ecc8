/** Turns the findings of a trial into the fields of the manifest, and into what the user should know about them. Pure. */
import { fieldsOf } from '../base/json.ts';
import type { ApiOverrides, Manifest } from '../contract/submission.ts';
import { isProxied, nodesDefault } from '../targets/submission/asModel.ts';
import { joined, message, type Phrase } from '../contract/messages/index.ts';
import { updateRouteOf } from './builtInApis.ts';
import type { Draft } from './draft.ts';
import type { Fact } from './protocol/proposals.ts';
import { takeoverFields } from './takeoverFields.ts';
import type { Answer, Mapped, Searched, Unmapped } from '../contract/initTrial.ts';

export interface Conclusion {
  readonly manifest: Manifest;
  readonly notes: readonly Phrase[];
  /** Why the manifest does not work yet. */
  readonly failure?: Phrase;
  /** `operations`: no write and read were found. `setup`: the nodes did not form a cluster. */
  readonly gap?: 'operations' | 'setup';
  /** What the replies were taken to mean, and those of the facts that the user has to state before a trial. */
  readonly facts?: readonly Fact[];
  readonly unsure?: readonly Fact[];
}

/** A client's default limit is a second, and requests take longer under load. */
const slowMs = 500;
/** For a client that starts anew for each operation. */
const clientTimeoutMs = 3000;

/** About one client runs at a time, so that the nodes keep a core. */
function bearableRate(slowestMs: number): number {
  return Math.min(50, Math.max(2, Math.round(1000 / slowestMs)));
}

export function conclude(draft: Draft, findings: Searched): Conclusion {
  const { manifest, settings } = draft;
  if (findings.kind === 'unmapped') return withoutMapping(draft, findings);
  const { slowestMs, losesData, forgetsSetup = false, writers, missed = [], unserved = {} } = findings;
  const timeoutMs = Math.ceil((3 * slowestMs) / 1000) * 1000;
  const rate = findings.runsClient === true ? bearableRate(slowestMs) : undefined;
  const claim: Partial<Manifest> = settings.model === undefined ? claimOf(manifest, findings) : {};
  const measured = takeoverFields({ ...manifest, ...claim }, findings);
  const isChain = claim.model === 'leader-follower' && !findings.readers.includes(1);
  // Only a declared leader is the same node in every run. A follower that accepts a write may keep it to itself.
  const isLeaderOnly =
    (manifest.model === 'leader-follower' || isChain) &&
    hasSeveralEntrances(manifest) &&
    writers[0] === 1 &&
    !measured.isReplaced &&
    (settings.model === undefined || (writers.length === 1 && !findings.refusesClearly));
  const drafted = typeof manifest.api === 'object' ? manifest.api : {};
  const removed = Object.fromEntries(Object.keys(unserved).map((kind) => [kind, null]));
  const mapped = { ...drafted.operations, ...findings.api.operations, ...removed };
  const { refusals } = findings;
  const operations = { ...mapped, ...(refusals && { cas: { ...mapped['cas'], refusals } }) };
  const api: ApiOverrides = {
    ...drafted,
    ...(isLeaderOnly && { writes: 'leader' }),
    ...findings.api,
    ...(Object.keys(operations).length > 0 && { operations }),
  };
  const found: Manifest = {
    ...{ ...manifest, ...claim, ...measured.fields },
    ...(servesAtFirst({ ...manifest, ...claim }, findings) && { clients: 'leader' }),
    ...((losesData === true || forgetsSetup) && { durable: false }),
    ...(slowestMs > slowMs && { timeoutMs }),
    ...(rate && {
      timeoutMs: Math.max(timeoutMs, clientTimeoutMs),
      random: { ...manifest.random, ...measured.fields.random, rate },
    }),
    // Even an empty mapping says that the program has this model's routes, so a rubric for another model keeps them.
    api,
  };
  const notes = [
    ...unfinishedNotes(draft, findings),
    ...routeNotes(api),
    ...(rate ? [message('init.runs-client', { rate })] : []),
    ...missingKeyNotes(findings, manifest),
    ...metadataOf(api).map((name) => message('init.null-metadata', { name })),
    ...Object.entries(unserved).map(([kind, exchange]) => message('init.unserved', { kind, exchange })),
    ...(refusals ? [message('init.refusals')] : []),
    ...durabilityNotes(losesData),
    ...(forgetsSetup ? [message('init.forgets-setup')] : []),
    ...(slowestMs > slowMs ? [message('init.slow', { timeoutMs, ms: Math.round(slowestMs) })] : []),
    ...measured.notes,
    ...(missed.length > 0 ? [message('init.missed', { nodes: namesOf(missed) })] : []),
  ];
  const apart = whyApart(manifest, findings);
  if (apart === undefined) return { manifest: found, notes };
  // A user who gave the command knows how the nodes meet, and may be looking for this very bug.
  if (settings.run !== undefined)
    return { manifest: found, notes: [...notes, message('init.check-peers', { apart })] };
  return {
    manifest: found,
    notes,
    failure: message('init.needs-join', { apart }),
    gap: 'setup',
  };
}

/** Followers that may take over serve clients sooner or later, so the others must have accepted no write without the first. */
function servesAtFirst(manifest: Manifest, { writers, readers, behind, takeover }: Mapped): boolean {
  const isNeeded = takeover?.needed === 1 && takeover.heir === undefined;
  const isAlone = [...writers, ...readers, ...behind].every((number) => number === 1);
  return manifest.model === 'leader-follower' && hasSeveralEntrances(manifest) && isNeeded && isAlone;
}

function withoutMapping(draft: Draft, findings: Searched & Unmapped): Conclusion {
  const step = message(`init.${findings.step ?? 'write'}-failed`);
  const name = /"(causal[-_]?\w+)":.* → /i.exec(findings.exchanges.join('\n'))?.[1];
  const cause = findings.step === 'read' && name ? [message('init.fixed-metadata', { name })] : [];
  return {
    manifest: draft.manifest,
    notes: unfinishedNotes(draft, findings),
    failure: joined([step, ...findings.exchanges, ...cause], '\n  '),
    gap: 'operations',
  };
}

export function durabilityNotes(losesData: Answer): readonly Phrase[] {
  if (typeof losesData === 'object') return [message('init.durability-untold', { why: losesData.untold })];
  return losesData ? [message('init.not-durable')] : [];
}

/** A route that the search has mapped does work, with other fields than the built-in ones. */
function unfinishedNotes({ refuted = [] }: Draft, findings: Searched): readonly Phrase[] {
  const write = findings.kind === 'mapped' ? findings.api.operations?.['write'] : undefined;
  return [...refuted, ...(findings.unfinished ?? [])]
    .filter((api) => updateRouteOf(api) !== `${write?.method} ${write?.path}`)
    .map((api) => message('init.unfinished-api', { route: updateRouteOf(api), api: api.profile }));
}

function routeNotes({ operations }: ApiOverrides): readonly Phrase[] {
  return (['write', 'read'] as const).flatMap((kind) => {
    const { method, path, body, statuses } = operations?.[kind] ?? {};
    if (path === undefined) return [];
    const route = message(`init.${kind}`, {
      request: `${method} ${path}${body ? ` ${JSON.stringify(body)}` : ''}`,
    });
    return statuses?.ok === undefined
      ? route
      : message('init.accepted', { route, status: statuses.ok.join() });
  });
}

/** Only the user knows whether the same response may also report a failure. */
function missingKeyNotes(
  { unclearMissing, learntMissing }: Mapped,
  { client, protocol }: Manifest,
): readonly Phrase[] {
  if (learntMissing !== undefined) return [message('init.learnt-missing', { exchange: learntMissing })];
  if (unclearMissing === undefined) return [];
  if (protocol?.read !== undefined) return [message('init.state-missing', { exchange: unclearMissing })];
  return [
    message(client === undefined ? 'init.unclear-missing' : 'init.adapter-missing', {
      exchange: unclearMissing,
    }),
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
): Phrase | undefined {
  if (behind.length > 0) return message('init.never-reached', { nodes: namesOf(behind) });
  const isAlone = nodes === 1 && proxy === undefined;
  return isAlone || hasTraffic || readers.length > 1 ? undefined : message('init.no-traffic');
}

function hasSeveralEntrances(manifest: Manifest): boolean {
  return (manifest.nodes ?? nodesDefault) > 1 && !isProxied(manifest);
}

/** Where the trial cannot tell two claims apart, this is the weaker one. */
export function claimOf(
  manifest: Manifest,
  { writers, readers }: Pick<Mapped, 'writers' | 'readers'>,
): Pick<Manifest, 'model' | 'options'> {
  const { model, options } = manifest;
  const onlyFirstWrites = hasSeveralEntrances(manifest) && !options?.['resolve'] && writers.join() === '1';
  const chosen = model === 'eventual' && onlyFirstWrites ? 'leader-follower' : model;
  const reads = chosen === 'raft' ? 'follower' : 'any';
  const hasFollowers = chosen === 'raft' || chosen === 'leader-follower';
  const followersRead = hasFollowers && (readers.length > 1 || isProxied(manifest));
  return { model: chosen, ...(followersRead && { options: { reads } }) };
}
