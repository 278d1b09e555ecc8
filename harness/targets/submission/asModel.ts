/**
 * Presents a submission as a `System`, so that plans, verdicts and repro commands need no special case. It is built up from what
 * the manifest states, and from what the manual says that its `model` means (docs/your-program.md). Whatever else is true
 * of the reference model stays with that. Pure.
 */
import type { Claim } from '../../contract/claim.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { FaultKind, OptionSpec, OptionValues, System } from '../../contract/system.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import { checkOptions, generalOptions } from '../../contract/options.ts';
import { slowestMsOf, type Pace } from '../../contract/pace.ts';
import { faultsOf } from '../../faults/index.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import { effectiveProfile } from './api.ts';
import { hasPeerPlaceholder, templatesOf } from './placeholders.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { isAdapted, type Manifest } from '../../contract/submission.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { NodeAccess } from '../../contract/injection.ts';
import { processRuntime } from '../../runtime/process/abilities.ts';
import { allowsFaultKind, limitedClaim } from './randomRuns.ts';

/** The default cluster size. */
export const nodesDefault = 3;

/** What `model` means apart from a claim and faults: an API with its workloads, who leads, and which nodes must serve. */
const meantByModel = [
  'name',
  'summary',
  'api',
  'servedApi',
  'routes',
  'servedRoutes',
  'workloads',
  'unsuited',
  'sized',
  'describe',
  'leaderless',
  'firstLeads',
  'failoverTimeoutMs',
  'redundancy',
  'hasSpecialQuorums',
] as const;
const linkFaults: readonly FaultKind[] = ['partitions', 'poor-links'];

/**
 * Defaults of typical course exercises, where they differ from the reference models: plain quorums without
 * read repair or hinted handoff, and replicas that sync every five seconds.
 */
const exerciseDefaults: Readonly<Record<string, string | number>> = {
  syncInterval: 5000,
  readRepair: 'off',
  handoff: 'off',
  antiEntropyInterval: 0,
};

function meantBy(base: System): Pick<System, (typeof meantByModel)[number]> {
  const given = meantByModel.filter((field) => field in base).map((field) => [field, base[field]]);
  return Object.fromEntries(given) as ReturnType<typeof meantBy>;
}

export function accessOf(manifest: Manifest): NodeAccess {
  if (hasPeerPlaceholder(Object.values(templatesOf(manifest)).flat())) return { peers: 'given' };
  return { peers: manifest.ports === undefined ? 'unknown' : 'fixed' };
}

/** Whether the traffic between its real processes goes through links. */
export function isPartitionable(manifest: Manifest, network: NetworkKind): boolean {
  return processRuntime.whyNotInjectable('partitions', { access: accessOf(manifest), network }) === undefined;
}

/** Builds a submission's model. `base` is the reference model named in the manifest. */
export function modelOf(manifest: Manifest, base: System): System {
  const given = declaredOptions(manifest, base);
  const isDurable = manifest.durable !== false;
  const survivesPowerLoss = isDurable && manifest.survivesPowerLoss === true;
  const meant: FaultKind[] = [...linkFaults, 'pauses'];
  if (isDurable) meant.push('crashes');
  // A description counts this only if the manifest claims it, or the run was asked to skew clocks.
  if (!mayOrderByClock(manifest, base)) meant.push('clocks');
  const survives = (options: OptionValues): readonly FaultKind[] => {
    // The options may give up some of them, and an assignment may ask for fewer.
    const kinds = base
      .survives(options)
      .filter((kind) => meant.includes(kind) && allowsFaultKind(kind, manifest.random));
    if (manifest.survivesClockSkew === true && !kinds.includes('clocks')) kinds.push('clocks');
    if (survivesPowerLoss) kinds.push('disks');
    if (survivesPowerLoss && manifest.survivesDiskFaults === true) kinds.push('bad-disks');
    return kinds;
  };
  return {
    ...meantBy(base),
    ...(manifest.proxy && {
      front: {
        model: base,
        isBypassed: !isProxied(manifest),
        of: () => ({ count: proxiesOf(manifest), options: {} }),
      },
    }),
    ...(manifest.clients === 'leader' && { servesAtFirst: true }),
    nodesDefault: manifest.nodes ?? nodesDefault,
    options: generalOptions(base).map((spec) => withDefault(spec, given[spec.name])),
    bugs: [],
    concurrencyDefault: manifest.random?.concurrency,
    rateDefault: manifest.random?.rate,
    deduplicates: manifest.deduplicates === true,
    toleratesDuplicateDatagrams: manifest.duplicates === true,
    claim: (options) =>
      atPace(limitedClaim(claimOf(manifest, base, options), manifest.random), manifest.pace),
    survives,
    survivesPowerLoss,
    defaultsFor: (workload) => {
      const needed = Object.entries(base.defaultsFor?.(workload) ?? {});
      return Object.fromEntries(needed.filter(([name]) => manifest.options?.[name] === undefined));
    },
  };
}

/** Wall-clock timestamps are usual where the model has that option, and skew breaks them. */
function mayOrderByClock({ options = {} }: Manifest, base: System): boolean {
  return base.options.some(({ name }) => name === 'timestamps') && options['timestamps'] === undefined;
}

/** Siblings are claimed only if writes carry a context; without one, a write cannot resolve them. */
function claimOf(manifest: Manifest, base: System, options: OptionValues): Claim {
  const { siblings, showsOwn, ...claim } = isProxied(manifest)
    ? claimBehindProxy(base, options)
    : base.claim(options);
  const { contexts = {}, operations } = profileOf(manifest, base, options);
  const keyContexts = Object.keys(contexts).filter((name) => contexts[name]?.scope === 'key');
  const write = JSON.stringify(operations.write ?? null);
  const writesCarryContext = keyContexts.some((name) => write.includes(`{context.${name}}`));
  const hasSiblings = siblings === true && writesCarryContext && !isAdapted(manifest);
  return { ...claim, ...(hasSiblings && { siblings }), ...(showsOwn && { showsOwn: 'eventually' }) };
}

/** Replicas are not called diverged before the program's slowest timer has had several turns. */
function atPace(claim: Claim, pace: Pace | undefined): Claim {
  const { converges } = claim;
  const intervalMs = slowestMsOf(pace);
  if (converges === undefined || intervalMs <= converges.intervalMs) return claim;
  return { ...claim, converges: { intervalMs, deadlineMs: Math.max(converges.deadlineMs, 10 * intervalMs) } };
}

/** Guarantees that do not depend on which node serves a client. */
const sessionlessGuarantees: ReadonlySet<Guarantee> = new Set([
  'convergence',
  'no-lost-writes',
  'serializable',
  'mutual-exclusion',
  'never-oversold',
]);

/**
 * The claim behind a proxy. Clients cannot stay on one node, so guarantees that need sticky sessions are
 * dropped.
 */
function claimBehindProxy(base: System, options: OptionValues): Claim {
  const hasProxyOption = base.options.some(({ name }) => name === 'proxy');
  const { showsOwn, sessions, ...claim } = base.claim({ ...options, ...(hasProxyOption && { proxy: 'on' }) });
  const needsStickySessions = showsOwn === true || (sessions ?? 'roaming') !== 'roaming';
  if (!needsStickySessions) return claim;
  return { ...claim, guarantees: claim.guarantees.filter((level) => sessionlessGuarantees.has(level)) };
}

/** Whether clients go through its proxies. */
export function isProxied({ proxy, clients }: Manifest): boolean {
  return proxy !== undefined && (clients ?? 'proxy') === 'proxy';
}

/** The number of proxy processes. */
export function proxiesOf({ proxy }: Manifest): number {
  return proxy === undefined ? 0 : (proxy.count ?? 1);
}

/** The API profile. A g-counter gets no decrements, because not every program rejects them. */
export function profileOf(manifest: Manifest, base: System, options: OptionValues): ApiProfile {
  const profile = effectiveProfile(manifest, clientProfileOf(base, options));
  return options['type'] === 'g-counter' ? { ...profile, onlyGrows: true } : profile;
}

/** The optional operations that a submission offers: `cas` and the operations listed in `api`. */
export function offeredBy({ api }: Manifest): readonly ActionKind[] {
  const operations = typeof api === 'object' ? (api.operations ?? {}) : {};
  return ['cas', ...(Object.keys(operations) as ActionKind[])];
}

/** Warnings about what this run could not test. */
export function submissionWarnings(
  manifest: Manifest,
  faults: readonly string[],
  network: NetworkKind = 'links',
): readonly Phrase[] {
  const killed = faultsOf('crashes').filter((fault) => faults.includes(fault));
  return [
    ...(isPartitionable(manifest, network)
      ? []
      : [
          message('peers-not-given', {
            name: manifest.name,
            detail: manifest.ports === undefined ? '' : message('or-netns'),
          }),
        ]),
    ...(manifest.durable === false && killed.length > 0
      ? [message('not-durable', { name: manifest.name, faults: killed.join(', ') })]
      : []),
  ];
}

function declaredOptions(manifest: Manifest, base: System): OptionValues {
  const isOption = ([name]: [string, unknown]): boolean => base.options.some((spec) => spec.name === name);
  const defaults = Object.fromEntries(Object.entries(exerciseDefaults).filter(isOption));
  const durable = manifest.durable === false && isOption(['durable', null]) ? { durable: 'off' } : {};
  const { proto, transport = proto === undefined ? undefined : 'grpc' } = manifest;
  const transportOption = transport === undefined ? {} : { transport };
  return checkOptions(base, { ...defaults, ...durable, ...manifest.options, ...transportOption });
}

function withDefault(spec: OptionSpec, value: string | number | undefined): OptionSpec {
  if (value === undefined) return spec;
  // checkOptions has already converted numeric strings.
  return spec.type === 'number' ? { ...spec, default: Number(value) } : { ...spec, default: String(value) };
}
