/** `--submission DIR`: a user's program, which takes the place of the reference model that it names. */
import { nodeId } from '../../base/ids.ts';
import { functionNamed } from '../../contract/functionName.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { OptionValues, System } from '../../contract/system.ts';
import type { Adapter } from '../../contract/adapter.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { NetworkKind, RunConfig } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import { rosterOf } from '../../contract/roster.ts';
import { stretchOf } from '../../contract/pace.ts';
import { defaultOptions } from '../../contract/options.ts';
import { clientTimings, timingsDefault, type RunTimings } from '../../run/runnerOptions.ts';
import { BypassWatch, type BypassListener } from '../../runtime/process/bypass/bypassWatch.ts';
import { takeUserErrors } from '../../runtime/userCode.ts';
import { readyMsOf } from '../deployment/deployment.ts';
import { mayHaveLinkFaults } from '../deployment/linkFaults.ts';
import { asProgramError, startDeployment } from '../deployment/start.ts';
import { optionName } from '../modelOptions.ts';
import type { RunningSystem, StartContext, SystemUnderTest } from '../systemUnderTest.ts';
import { adapterOfProtocol, adapterProfile, hasOwnClient, loadAdapter, replyPatternsOf } from './adapter.ts';
import { isPartitionable, modelOf, offeredBy, accessOf, profileOf, submissionWarnings } from './asModel.ts';
import { awaitCluster, connectTo, grpcServiceOf, type ClientSettings } from './clients.ts';
import { submissionDeployment } from './deployment.ts';
import { submissionPreflight, unusedLinkWarnings } from './diagnosis.ts';
import { networkOf, rejectDerivedPorts } from './network.ts';
import { baseModelNamed, noModel } from './noModel.ts';
import { leaderNumber, takesPeerList } from './placeholders.ts';
import { installationOf } from './installation.ts';
import { stateSourceOf } from './state.ts';
import { adapterFile, hasOwnOverlay, requireSandboxable } from './trust.ts';
import type { Isolation } from '../../guests/transport.ts';

type Settings = RunSettings & { readonly isolation?: Isolation };

const isSandboxed = ({ sandbox, isolation }: Settings): boolean =>
  sandbox === true || isolation !== undefined;

/** Loads the adapter, if the manifest names one and the settings allow it. Throws UsageError. */
export async function openSubmissionTarget(
  submission: Submission,
  settings: Settings = {},
): Promise<SystemUnderTest> {
  if (isSandboxed(settings)) requireSandboxable(submission);
  const file = adapterFile(submission);
  return submissionTarget(submission, settings, file === undefined ? undefined : await loadAdapter(file));
}

/**
 * Runs none of the submission's code. If the submission needs an adapter and none is given, a run can be planned but
 * not started.
 */
export function submissionTarget(
  submission: Submission,
  settings: Settings = {},
  adapter: Adapter<unknown> | undefined = adapterOfProtocol(submission.manifest),
): SystemUnderTest {
  if (settings.model !== undefined) throw new UsageError('--submission and --model cannot be used together');
  if (settings.bug !== undefined)
    throw new UsageError('--bug applies only to reference models, not to a submission');
  const { manifest } = submission;
  const assumptions = [...assumedOptions(manifest, settings), ...ignoredOverlay(submission, settings)];
  const network = networkOf(manifest, settings);
  const baseModel = baseModelOf(manifest);
  const model = modelOf(manifest, baseModel);
  const startupMs = readyMsOf(manifest);
  const replyPatterns = adapter && replyPatternsOf(submission);
  const profile = (options: OptionValues): ApiProfile => {
    const declared = profileOf(manifest, baseModel, options);
    if (adapter === undefined) return declared;
    const asksGivenNode = adapter.routesRequests !== true;
    return { ...adapterProfile(adapter, declared), asksGivenNode, ...(replyPatterns && { replyPatterns }) };
  };
  return {
    model,
    baseModel,
    settings,
    network,
    access: accessOf(manifest),
    startupMs,
    state: stateSourceOf(manifest, adapter),
    offered: offeredBy(manifest),
    ...campaignTraitsOf(manifest),
    profile,
    workloadFor(_, builtIn) {
      if (baseModel === noModel) throw new UsageError(message('function.no-model', { name: manifest.name }));
      return builtIn();
    },
    validateSize(nodes) {
      if ((manifest.ports ?? manifest.processes) === undefined || nodes === model.nodesDefault) return;
      throw new UsageError(
        message('fixed-nodes', { nodes, name: manifest.name, described: model.nodesDefault }),
      );
    },
    describe: () => ({ submission }),
    start: (config, context) =>
      start({ submission, adapter, model, profile: profile(config.options) }, config, context),
    virtual: async (isolation) => (await import('./virtual.ts')).virtualSubmission(submission, isolation),
    peerProtocols: async () => (await import('./virtual.ts')).dialectOf(submission).protocols ?? [],
    runnerOptions: () => ({
      timings: timingsOf(manifest, startupMs),
      ...(model.firstLeads && { leader: nodeId(leaderNumber) }),
    }),
    preflight: (run, plan, paths) => submissionPreflight(submission, run, plan, paths),
    assumptions,
    warnings: (config) => [...assumptions, ...warningsOf(manifest, config, network)],
  };
}

/** `random` marks an assignment, whose statement decides the size and whose rubric decides the tests. */
function campaignTraitsOf(
  manifest: Manifest,
): Pick<SystemUnderTest, 'onlyFaults' | 'countsPeers' | 'hasOpeningTests'> {
  const { random, nodes } = manifest;
  if (random !== undefined) return random.faults === undefined ? {} : { onlyFaults: random.faults };
  return {
    hasOpeningTests: true,
    ...(nodes === undefined && takesPeerList(manifest) && { countsPeers: true }),
  };
}

/** The faults of a test function are checked when it calls for them. */
function warningsOf(
  manifest: Manifest,
  { test, faults, nodes }: RunConfig,
  network: NetworkKind,
): readonly Phrase[] {
  if (functionNamed(test) === undefined) return submissionWarnings(manifest, faults, network);
  const hasOtherPorts = network === 'links' && nodes > 1 && accessOf(manifest).peers === 'given';
  return hasOtherPorts ? [message('function.without-namespaces')] : [];
}

function timingsOf({ timeoutMs, pace }: Manifest, startupMs: number): RunTimings {
  const stretch = stretchOf(pace);
  const responseMs = 1000 * (pace?.responseSeconds ?? 0);
  const clients = clientTimings(Math.max(timeoutMs ?? timingsDefault.attemptTimeoutMs, 2 * responseMs));
  return {
    ...timingsDefault,
    ...clients,
    finalReadsTimeoutMs: Math.max(clients.finalReadsTimeoutMs, stretch * timingsDefault.finalReadsTimeoutMs),
    performTimeoutMs: timingsDefault.performTimeoutMs + startupMs,
    recoveryTimeoutMs: Math.max(stretch * timingsDefault.recoveryTimeoutMs, startupMs),
  };
}

function ignoredOverlay(submission: Submission, settings: Settings): readonly Phrase[] {
  return isSandboxed(settings) && hasOwnOverlay(submission) ? [message('overlay.ignored')] : [];
}

/** An option without a placeholder changes what is checked, but not what the program does. */
function assumedOptions(manifest: Manifest, { set = [] }: RunSettings): readonly Phrase[] {
  if (set.length === 0) return [];
  const base = baseModelOf(manifest);
  // The model's own requests carry some options, such as a quorum's level.
  const { operations } = profileOf(manifest, base, defaultOptions(modelOf(manifest, base)));
  const text = JSON.stringify([manifest, operations]);
  return set.flatMap((pair) => {
    const name = optionName(pair);
    const isDeclared = pair === `${name}=${manifest.options?.[name]}`;
    if (isDeclared || text.includes(`{option.${name}}`)) return [];
    return message('option-assumed', { pair, name: manifest.name, option: name });
  });
}

type Program = Pick<ClientSettings, 'submission' | 'adapter' | 'profile'> & { readonly model: System };

async function start(
  { submission, adapter, model, profile }: Program,
  config: RunConfig,
  context: StartContext,
): Promise<RunningSystem> {
  const { folder, signal } = context;
  const { manifest } = submission;
  if (manifest.client !== undefined && adapter === undefined)
    throw new UsageError(message('adapter-unsupported', { name: manifest.name }));
  const { nodes, options } = config;
  const deployment = {
    ...submissionDeployment(manifest, nodes, options),
    hasOwnClient: hasOwnClient(submission),
  };
  const installation = installationOf(submission, context, config.sandbox);
  const running = await startDeployment(deployment, config, context, installation);
  const cluster = running.processes;
  const isFunction = functionNamed(config.test) !== undefined;
  const clients = {
    ...{ submission, adapter, cluster, options, folder },
    sandbox: installation.sandbox,
    entrances: rosterOf(model, options, nodes).entrances,
    profile,
    // A function begins as soon as the nodes listen, as it does in virtual time.
    hasLeader: model.leaderless !== true && !isFunction,
  };
  await awaitCluster(clients, signal).catch(async (error: unknown) => {
    await running.close();
    throw asProgramError(error);
  });
  // A directed test may end before nodes have a reason to talk to each other.
  const expectsTraffic = nodes > 1 && config.test === undefined && isPartitionable(manifest, config.network);
  let watch: BypassWatch | undefined;
  const watchLinks = (onBypass: BypassListener): BypassWatch => (watch = new BypassWatch(cluster, onBypass));
  const mayBypass = config.network === 'links' && mayHaveLinkFaults(config) && cluster.nodes.length > 1;
  const warnings = async (): Promise<readonly Phrase[]> => {
    const unused =
      expectsTraffic && watch?.bypass === undefined
        ? unusedLinkWarnings(manifest, await cluster.traffic(), config.network)
        : [];
    if (unused.length > 0 && config.network === 'links' && manifest.ports === undefined)
      rejectDerivedPorts(
        cluster.nodes
          .slice(0, nodes)
          .map((node) => ({ port: cluster.place(node).port, listensOn: cluster.listensOn(node) })),
      );
    return [...unused, ...takeUserErrors()];
  };
  const grpc = isFunction ? await grpcServiceOf(clients) : undefined;
  const close = (): Promise<void> => running.close().finally(() => grpc?.client.close());
  return {
    ...running,
    connect: () => connectTo(clients),
    grpc,
    downNodes: () => cluster.down,
    close,
    warnings,
    ...(mayBypass && { watchLinks }),
  };
}

/** The reference model that a manifest names. */
export function baseModelOf({ model: name }: Pick<Manifest, 'model'>): System {
  const model = baseModelNamed(name);
  if (model === undefined) throw new UsageError(`unknown model '${name}'`);
  return model;
}
