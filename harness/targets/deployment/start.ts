/** Starts a deployment on real processes, and waits until its roles have formed. */
import { mkdirSync } from 'node:fs';
import { delimiter, isAbsolute, join, resolve } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import { hookedFault } from '../../contract/memberHooks.ts';
import { inEnglish, phrase, phraseOfError, rewritten, type Phrase } from '../../contract/messages/index.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import { losesPower } from '../../faults/disk.ts';
import { networkNamed } from '../../latency/networks.ts';
import type { FixedAddresses } from '../../runtime/netns/fixedAddresses.ts';
import { prepareFaketime } from '../../runtime/process/faketime.ts';
import type { Sandbox } from '../../runtime/process/nodeIsolation.ts';
import { ProcessCluster } from '../../runtime/process/processCluster.ts';
import type { NodePlace, NodeProgram } from '../../runtime/process/program.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { movesClocks } from '../clocks.ts';
import type { RunningCluster, RunningSystem, StartContext } from '../systemUnderTest.ts';
import { addressingOf, seenFrom } from './addresses.ts';
import { listenMsOf, membersOf, type Deployment, type RoleNode } from './deployment.ts';
import { HeldNodes } from './heldNodes.ts';
import { keptIn, Lifecycle } from './lifecycle.ts';
import { RoleMembers } from './roleMembers.ts';
import type { PlacedNode } from './roleNodes.ts';
import { dropRoot } from '../database/dropRoot.ts';

export type StartConfig = Pick<
  RunConfig,
  'concurrency' | 'network' | 'seed' | 'faults' | 'latency' | 'test' | 'submission'
>;

/** For a program that must be built or copied before it can run. */
export interface Installation {
  readonly sandbox?: Sandbox | undefined;
  /** Runs before any node starts. Throws ProgramError. */
  install(nodes: readonly NodeId[]): Promise<void>;
  /** What the node's command needs to find its files. */
  filesOf(node: NodeId): Pick<NodeProgram, 'workingDirectory' | 'env' | 'reads' | 'restoreFiles'>;
}

export interface RunningRoles extends RunningSystem {
  readonly nodes: readonly RoleNode[];
  /** Set if the actions of `cluster` pass through it. */
  readonly heldNodes?: HeldNodes;
}

export interface RunningDeployment extends RunningRoles {
  /** The processes themselves. Unlike `cluster`, this does not call `started` hooks. */
  readonly processes: ProcessCluster;
  warnings(): Promise<readonly Phrase[]>;
}

/** Throws ProgramError, after stopping everything, if a node does not start or a role does not form. */
export async function startDeployment(
  deployment: Deployment,
  config: StartConfig,
  context: StartContext,
  installation?: Installation,
): Promise<RunningDeployment> {
  const folder = resolve(context.folder);
  const nodesFolder = join(folder, 'nodes');
  mkdirSync(nodesFolder, { recursive: true });
  const preload = movesClocks(config.faults) ? await prepareFaketime(nodesFolder) : null;
  const { cluster: addresses, fixed } = addressingOf(deployment, config, nodesFolder);
  const processes: ProcessCluster = await ProcessCluster.open({
    ...addresses,
    ...{ nodes: membersOf(deployment).length, folder, seed: config.seed, signal: context.signal },
    ...(config.latency !== undefined && { latency: networkNamed(config.latency) }),
    ...(installation?.sandbox && { sandbox: installation.sandbox }),
    capture: context.capture,
    watcher: context.watcher,
    losesPower: losesPower(config.faults),
    syncsFolders: config.submission?.manifest.syncsFolders,
    readyMs: listenMsOf(deployment),
    prepare: ({ node }) => lifecycle.hook('prepare', node),
    program: (place) => programOf(lifecycle.nodes.at(place.node), place, { fixed, preload, installation }),
  });
  const lifecycle = new Lifecycle(deployment, processes, config.concurrency, { ...context, folder });
  try {
    await installation?.install(membersOf(deployment).map(({ node }) => node));
    await lifecycle.start();
    await processes.syncDisks();
  } catch (error) {
    const isKept = error instanceof NotStarted && !deployment.keepsData;
    await lifecycle.close(isKept);
    throw asProgramError(
      isKept
        ? new NotStarted(
            phrase`${withRole(phraseOfError(error), deployment)}\n${keptIn(folder)}`,
            error.failure,
          )
        : error,
    );
  }
  const running: RunningDeployment = {
    processes,
    nodes: lifecycle.nodes.all.map(({ node }) => node),
    cluster: withPerform(processes, (actions) => lifecycle.perform(actions)),
    connect: () => Promise.resolve(lifecycle.client),
    knownAs: (node) => seenFrom(processes.place(node), fixed),
    warnings: () => Promise.resolve(lifecycle.warnings()),
    close: () => lifecycle.close(),
    removeData: () => lifecycle.removeData(),
  };
  return config.faults.includes(hookedFault) ? withMemberHooks(running, lifecycle) : running;
}

function withMemberHooks(running: RunningDeployment, { client, nodes }: Lifecycle): RunningDeployment {
  const heldNodes = new HeldNodes(running.cluster);
  const members = new RoleMembers(client, nodes, heldNodes);
  return {
    ...running,
    heldNodes,
    cluster: {
      ...withPerform(running.cluster, (actions) => heldNodes.perform(actions)),
      watch: (watcher) => heldNodes.watch(watcher),
    },
    connect: () => Promise.resolve(members),
    warnings: async () => [...members.warnings, ...(await running.warnings())],
  };
}

interface Surroundings {
  readonly fixed: FixedAddresses;
  /** The libraries that shift clocks, if the run has clock faults. */
  readonly preload: string | null;
  readonly installation: Installation | undefined;
}

function programOf(
  { role, own }: PlacedNode,
  place: NodePlace,
  { fixed, preload, installation }: Surroundings,
): NodeProgram {
  const seen = seenFrom(place, fixed);
  const [files, program] = [installation?.filesOf(place.node), role.program(seen, own)];
  // A library named without a path is loaded from the system folders, which every sandbox exposes.
  const libraries = preload?.split(delimiter).filter((library) => isAbsolute(library)) ?? [];
  return {
    ...files,
    ...program,
    command: [...(role.dropRoot === true ? dropRoot() : []), ...program.command],
    env: { ...files?.env, ...program.env },
    reads: [...(files?.reads ?? []), ...libraries],
    listens: { host: seen.host, port: seen.port },
    ...(preload !== null && { clock: { preload } }),
    ...(role.readyWhen === 'runs' && { isWorker: true }),
    ...(role.readyWhen === 'listens' && { watchedAddress: fixed.get(place.node)?.address ?? place.host }),
  };
}

/** Names the role of the node that a failure begins with. */
function withRole(description: Phrase, { roles }: Deployment): Phrase {
  const [, name] = /^node (n\d+)/.exec(inEnglish(description)) ?? [];
  const role = roles.find(({ members }) => members.some(({ node }) => node === name));
  if (role === undefined || roles.length === 1) return description;
  return rewritten(description, (text) =>
    text.replace(/^node n\d+|^n\d+$/, (start) => `${start} (${role.name})`),
  );
}

export function asProgramError(error: unknown): unknown {
  return error instanceof NotStarted ? error.asProgramError('start') : error;
}

/** Wraps a cluster, replacing its `perform` method. */
export function withPerform(
  cluster: RunningCluster,
  perform: (actions: readonly ClusterAction[]) => Promise<readonly string[]>,
): RunningCluster {
  return {
    perform,
    nodes: cluster.nodes,
    readyClock: cluster.readyClock,
    ...(cluster.wiring && { wiring: cluster.wiring }),
    endpoint: (node) => cluster.endpoint(node),
    url: (node) => cluster.url(node),
    isDown: (node) => cluster.isDown(node),
    ...(cluster.listensOn && { listensOn: cluster.listensOn.bind(cluster) }),
    watch: (watcher) => cluster.watch(watcher),
    applied: cluster.applied,
    ...(cluster.hasListedLinks && { hasListedLinks: true }),
    traffic: () => cluster.traffic(),
    close: () => cluster.close(),
  };
}
