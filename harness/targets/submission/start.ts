/** Starts a submission: builds it, gives every node a working copy, and fills in the placeholders. */
import { mkdirSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import type { OptionValues } from '../../contract/system.ts';
import { nodeId, type NodeId } from '../../base/ids.ts';
import { prepareFaketime } from '../../runtime/process/faketime.ts';
import { uniqueAddress, type FixedAddresses } from '../../runtime/netns/fixedAddresses.ts';
import { LinkedNetwork } from '../../runtime/netns/linkedNetwork.ts';
import type { RunJob } from '../../runtime/process/job.ts';
import { ProcessCluster } from '../../runtime/process/processCluster.ts';
import type { NodePlace, NodeProgram } from '../../runtime/process/program.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { ProgramError } from '../../contract/exit.ts';
import { nodeLimits, sandboxFor } from '../../runtime/sandbox/bubblewrap.ts';
import { proxiesOf } from './asModel.ts';
import { build, packagesFor, runsOf } from './build.ts';
import { keepPackageScope } from './packageScope.ts';
import { fillPlaceholders, leaderNumber, type ClusterPlace } from './placeholders.ts';
import { SharedPackages } from './sharedPackages.ts';
import { fixedAddressesOf, startWaves } from './topology.ts';
import { copyFolder, makeRunnable, copyOf } from './workingCopies.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';

export interface StartOptions {
  readonly submission: Submission;
  readonly nodes: number;
  readonly options: OptionValues;
  /** The run folder. */
  readonly folder: string;
  readonly seed: number;
  /** Latency between nodes. */
  readonly latency?: NetworkLatency;
  /** Give each node a network namespace. */
  readonly hasNamespaces?: boolean;
  /** Run the build and the nodes in sandboxes. */
  readonly isSandboxed?: boolean;
  /**
   * Runs the build on the host's network, so that it can download packages. Default: the cluster's own job runner.
   */
  readonly runJob?: RunJob;
  /** Preload libfaketime, for clock faults. */
  readonly movesClocks?: boolean;
  /** Aborts the build or the start-up. */
  readonly signal?: AbortSignal;
}

const readySecondsDefault = 20;

/** The timeout for a node to start accepting connections. */
export function readyMsOf({ readySeconds = readySecondsDefault }: Manifest): number {
  return readySeconds * 1000;
}

/** Resolves when all nodes are ready. If the build fails or a node does not start, the cluster is closed. */
export async function startSubmission(options: StartOptions): Promise<ProcessCluster> {
  const { submission, nodes, folder, seed } = options;
  const { manifest } = submission;
  const nodesFolder = join(folder, 'nodes');
  const all = nodes + proxiesOf(manifest);
  mkdirSync(nodesFolder, { recursive: true });
  keepPackageScope(submission.folder, nodesFolder);
  const preload = options.movesClocks === true ? await prepareFaketime(nodesFolder) : null;
  const clock = preload === null ? {} : { clock: { preload } };
  // A library named without a path is loaded from the system folders, which every sandbox exposes.
  const libraries = preload?.split(delimiter).filter((library) => isAbsolute(library)) ?? [];
  const reads = [join(nodesFolder, 'package.json'), ...libraries];
  const isSandboxed = options.isSandboxed === true;
  const packages = packagesFor(isSandboxed ? 'sandboxed node' : 'node');
  const addresses: FixedAddresses = options.hasNamespaces === true ? fixedAddressesOf(manifest) : new Map();
  const layout = addresses.size === 0 ? undefined : { addresses, hostsFile: join(nodesFolder, 'hosts') };
  // If several nodes share a port, the harness reaches each node through a free port instead.
  const { ports } = manifest;
  const arePortsDistinct = ports !== undefined && new Set(ports).size === ports.length;
  const cluster = await ProcessCluster.open({
    nodes: all,
    folder,
    seed,
    program: (place) => {
      const view = viewFrom(place, nodes, addresses);
      const program = programOf(manifest, view, options.options);
      const workingDirectory = workingCopyOf(manifest, folder, place.node);
      const listens = { host: view.host, port: view.port };
      const watchedAddress = addresses.get(place.node)?.address ?? place.host;
      return {
        ...program,
        env: { ...packages, ...program.env },
        ...clock,
        workingDirectory,
        reads,
        listens,
        ...(manifest.client !== undefined && { watchedAddress }),
      };
    },
    readyMs: readyMsOf(manifest),
    ...(options.latency && { latency: options.latency }),
    ...(options.hasNamespaces === true && { network: new LinkedNetwork(layout) }),
    ...(isSandboxed && { sandbox: sandboxFor(folder, nodeLimits, submission.folder) }),
    ...(options.signal && { signal: options.signal }),
    ...(arePortsDistinct && { ports }),
  });
  let isBuilt = false;
  try {
    const built = await build({ runJob: (job) => cluster.runJob(job), ...options });
    isBuilt = true;
    const shared = new SharedPackages(dirname(folder), built !== submission.folder);
    const copies = Array.from({ length: all }, (_, index) =>
      workingCopyOf(manifest, folder, nodeId(index + 1)),
    );
    for (const copy of new Set(copies)) {
      copyFolder(built, copy, runsOf(folder), shared);
      for (const { run } of [manifest, manifest.leader, manifest.proxy].flatMap((one) => one ?? []))
        makeRunnable(copy, run);
    }
    await cluster.startAll(startWaves(manifest, nodes));
    return cluster;
  } catch (error) {
    await cluster.close();
    if (!(error instanceof NotStarted)) throw error;
    throw new ProgramError({ kind: isBuilt ? 'start' : 'build', explanation: error.message });
  }
}

/** The folder in which a process runs. */
export function workingCopyOf({ sharedFolder }: Manifest, runFolder: string, node: NodeId): string {
  return copyOf(runFolder, sharedFolder === true ? 'shared' : node);
}

/**
 * The cluster's addresses as seen by one process. Fixed addresses also lead to its links, and are preferred because
 * they are the same on every node. Proxies are numbered after the nodes and are never listed as peers.
 */
export function viewFrom(place: NodePlace, nodes: number, addresses: FixedAddresses): ClusterPlace {
  const { host, port } = addresses.get(place.node) ?? place;
  const others = place.peers.map((peer) => {
    const fixed = uniqueAddress(peer.node, addresses);
    return fixed === undefined ? peer : { ...peer, url: `http://${fixed.host}:${fixed.port}` };
  });
  const all = [...others, { number: place.number, url: `http://${host}:${port}` }];
  const proxyUrl = all.find(({ number }) => number === nodes + 1)?.url;
  return { ...place, host, port, nodes, proxyUrl, peers: others.filter(({ number }) => number <= nodes) };
}

/** The command, environment and input of one node or proxy. */
export function programOf(
  { leader, proxy, run, env = {}, stdin }: Manifest,
  place: ClusterPlace,
  options: OptionValues,
): NodeProgram {
  const fill = (text: string): string => fillPlaceholders(text, place, options);
  const nodeCommand = leader !== undefined && place.number === leaderNumber ? leader.run : run;
  const command = proxy !== undefined && place.number > place.nodes ? proxy.run : nodeCommand;
  return {
    command: command.map(fill),
    env: Object.fromEntries(Object.entries(env).map(([name, text]) => [name, fill(text)])),
    ...(stdin !== undefined && { stdin: fill(stdin) }),
  };
}
