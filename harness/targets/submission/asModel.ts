/**
 * A submission as a model: the claims and options of the model that it names, the defaults that it states, and the
 * faults that can be done to a program of which nothing is known. So plans, verdicts and repro lines need no special
 * case for submissions. Pure.
 */
import type {
  Claim,
  FaultKind,
  Guarantee,
  NodeModel,
  OptionSpec,
  OptionValues,
} from '../../../nodes/kernel/model.ts';
import { checkOptions } from '../../../nodes/kernel/options.ts';
import { faultsOf } from '../../faults/index.ts';
import { clientProfileOf } from '../../client/profiles/index.ts';
import { spokenProfile } from './api.ts';
import { namesPeers, templatesOf } from './placeholders.ts';
import type { NetworkKind } from '../../contract/config.ts';
import type { Manifest } from '../../contract/submission.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';

/** How many there are where nothing is said. */
export const nodesDefault = 3;

/** Faults of processes, and faults of links. The others need something that only reference nodes tell, or can be told. */
const ofProcesses: readonly FaultKind[] = ['crashes', 'pauses', 'clocks'];
const ofLinks: readonly FaultKind[] = ['partitions', 'poor-links'];

/**
 * What the exercises ask for, where that is not what the reference models do: quorums that meet and no more, neither
 * repair by reads nor hints for nodes that were away; and replicas that exchange what they have every five seconds.
 */
const exerciseDefaults: Readonly<Record<string, string | number>> = {
  syncInterval: 5000,
  readRepair: 'off',
  handoff: 'off',
  antiEntropyInterval: 0,
};

/** The faults that can be injected at all. */
export function possibleFaults(manifest: Manifest, network: NetworkKind): readonly string[] {
  return faultsOf(...possibleKinds(manifest, network));
}

function possibleKinds(manifest: Manifest, network: NetworkKind): readonly FaultKind[] {
  return isCuttable(manifest, network) ? [...ofLinks, ...ofProcesses] : ofProcesses;
}

/** Whether the nodes reach each other by links: they were told of them, or find them at the fixed ports of their peers. */
export function isCuttable(manifest: Manifest, network: NetworkKind): boolean {
  const findsLinks = network === 'netns' && manifest.ports !== undefined;
  return findsLinks || namesPeers(Object.values(templatesOf(manifest)).flat());
}

/** The model of a submission: `base` is the one that it names. */
export function modelOf(manifest: Manifest, base: NodeModel, network: NetworkKind = 'links'): NodeModel {
  const given = statedOptions(manifest, base);
  const possible = possibleKinds(manifest, network);
  const isDurable = manifest.durable !== false;
  return {
    ...withoutOwn(base),
    ...(manifest.proxy && {
      front: { model: base, of: () => ({ count: proxiesOf(manifest), options: {} }) },
    }),
    nodesDefault: manifest.nodes ?? nodesDefault,
    options: base.options.map((spec) => withDefault(spec, given[spec.name])),
    bugs: [],
    deduplicates: manifest.deduplicates === true,
    claim: (options) => claimOf(manifest, base, options),
    survives: (options) =>
      base
        .survives(options)
        .filter((kind) => possible.includes(kind) && (isDurable || kind !== 'crashes'))
        .filter((kind) => kind !== 'clocks' || !mayOrderByClock(manifest, base)),
    defaultsFor: (workload) => {
      const needed = Object.entries(base.defaultsFor?.(workload) ?? {});
      return Object.fromEntries(needed.filter(([name]) => manifest.options?.[name] === undefined));
    },
  };
}

/** The exercises let writes be ordered by the time of day; who says that they are not claims more. */
function mayOrderByClock({ options = {} }: Manifest, base: NodeModel): boolean {
  return base.options.some(({ name }) => name === 'timestamps') && options['timestamps'] === undefined;
}

/** Clients that cannot say what they have seen replace nothing, so values stand side by side whoever has seen them. */
function claimOf(manifest: Manifest, base: NodeModel, options: OptionValues): Claim {
  const { siblings, ...claim } = manifest.proxy ? claimBehind(base, options) : base.claim(options);
  const { contexts = {}, operations } = profileOf(manifest, base, options);
  const ofKeys = Object.keys(contexts).filter((name) => contexts[name]?.scope === 'key');
  const write = JSON.stringify(operations.write ?? null);
  const isSaid = ofKeys.some((name) => write.includes(`{context.${name}}`));
  return siblings === true && isSaid ? { ...claim, siblings } : claim;
}

/** These hold whichever node answers. */
const ofNoSession: ReadonlySet<Guarantee> = new Set([
  'convergence',
  'no-lost-writes',
  'serializable',
  'mutual-exclusion',
  'never-oversold',
]);

/**
 * What clients can be promised who do not know which node a proxy takes them to: nothing that holds for those who stay with
 * one.
 */
function claimBehind(base: NodeModel, options: OptionValues): Claim {
  const isKnown = base.options.some(({ name }) => name === 'proxy');
  const { showsOwn, sessions, ...claim } = base.claim({ ...options, ...(isKnown && { proxy: 'on' }) });
  const isOfSessions = showsOwn === true || (sessions ?? 'roaming') !== 'roaming';
  if (!isOfSessions) return claim;
  return { ...claim, guarantees: claim.guarantees.filter((level) => ofNoSession.has(level)) };
}

/** How many processes stand in front of the nodes. */
export function proxiesOf({ proxy }: Manifest): number {
  return proxy === undefined ? 0 : (proxy.count ?? 1);
}

/** What only nodes of the project have: proxies of their own, and changes of members by requests that are ours. */
const ownParts: readonly string[] = ['front', 'membership'] satisfies (keyof NodeModel)[];

function withoutOwn(base: NodeModel): NodeModel {
  const parts = Object.entries(base).filter(([part]) => !ownParts.includes(part));
  return Object.fromEntries(parts) as unknown as NodeModel;
}

/** How clients speak to it. A counter that only grows is not asked to shrink: not every program refuses that. */
export function profileOf(manifest: Manifest, base: NodeModel, options: OptionValues): ApiProfile {
  const profile = spokenProfile(manifest, clientProfileOf(base, options));
  return options['type'] === 'g-counter' ? { ...profile, onlyGrows: true } : profile;
}

/** The operations that it says it has, and `cas`, beside what every program of its model does. */
export function offeredBy({ api }: Manifest): readonly ActionKind[] {
  const operations = typeof api === 'object' ? (api.operations ?? {}) : {};
  return ['cas', ...(Object.keys(operations) as ActionKind[])];
}

/** What deserves to be known of every run of it, a sentence each. */
export function submissionWarnings(
  manifest: Manifest,
  faults: readonly string[],
  claimed: readonly Guarantee[] = [],
  network: NetworkKind = 'links',
): readonly string[] {
  const killed = faultsOf('crashes').filter((fault) => faults.includes(fault));
  return [
    ...(isCuttable(manifest, network)
      ? []
      : [
          `the command of ${manifest.name} names no peers, so links between its nodes could be neither cut nor slowed; only faults of processes were injected`,
        ]),
    ...(proxiesOf(manifest) === 1 && claimed.includes('convergence')
      ? [
          'one proxy answers for all nodes, so nobody can see whether they agree in the end; with a second one ("count": 2 in proxy) it can be judged',
        ]
      : []),
    ...(manifest.durable === false && killed.length > 0
      ? [
          `${manifest.name} declares that it loses its data in a crash (durable: false), but ${killed.join(', ')} was injected`,
        ]
      : []),
  ];
}

function statedOptions(manifest: Manifest, base: NodeModel): OptionValues {
  const isOption = ([name]: [string, unknown]): boolean => base.options.some((spec) => spec.name === name);
  const usual = Object.fromEntries(Object.entries(exerciseDefaults).filter(isOption));
  const durable = manifest.durable === false && isOption(['durable', null]) ? { durable: 'off' } : {};
  const { proto, transport = proto === undefined ? undefined : 'grpc' } = manifest;
  const spoken = transport === undefined ? {} : { transport };
  return checkOptions(base, { ...usual, ...durable, ...manifest.options, ...spoken });
}

function withDefault(spec: OptionSpec, value: string | number | undefined): OptionSpec {
  if (value === undefined) return spec;
  // checkOptions has made a number of what stands for one.
  return spec.type === 'choice' ? { ...spec, default: String(value) } : { ...spec, default: Number(value) };
}
