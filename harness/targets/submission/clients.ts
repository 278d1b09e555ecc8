/** Creates the clients of a running submission, and waits until its cluster can serve them. */
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../base/ids.ts';
import type { OptionValues } from '../../contract/system.ts';
import { guessesAbsence } from '../../contract/protocol.ts';
import type { Adapter, AdapterNode } from '../../contract/adapter.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Submission } from '../../contract/submission.ts';
import { stateCall } from '../../contract/state.ts';
import type { WireRequest } from '../../contract/wire.ts';
import { clientOf } from '../../runtime/process/clientFor.ts';
import { headerTimeoutMs } from '../../runtime/process/links/linkConnection.ts';
import type { Endpoint, GrpcService, NodeClient } from '../../runtime/process/nodeClient.ts';
import type { Sandbox } from '../../runtime/process/nodeIsolation.ts';
import type { ProcessCluster } from '../../runtime/process/processCluster.ts';
import { readProto } from '../../wire/protoFile.ts';
import { awaitReady } from '../deployment/clusterClient.ts';
import { adapterClient, adapterNodes, type AdapterClient, type RunClient } from './adapterClient.ts';
import { proxiesOf } from './asModel.ts';
import { packagesFor } from './build.ts';
import { runClientCommand } from './clientCommand.ts';
import { awaitFirstLeader } from './firstLeader.ts';
import { readyMsOf } from '../deployment/deployment.ts';
import { workingCopyOf } from './installation.ts';
import { programOf } from './deployment.ts';
import { logReadsOf, readLogFile } from './logFile.ts';
import { stateSourceOf } from './state.ts';
import { protoFolder } from './trust.ts';

export interface ClientSettings {
  readonly submission: Submission;
  readonly adapter: Adapter<unknown> | undefined;
  readonly cluster: ProcessCluster;
  /** The nodes that clients talk to. */
  readonly entrances: readonly NodeId[];
  readonly options: OptionValues;
  readonly profile: ApiProfile;
  readonly hasLeader: boolean;
  /** That of the nodes. */
  readonly sandbox: Sandbox | undefined;
  /** The run folder. */
  readonly folder: string;
}

/** The caller closes the client. */
export async function connectTo(settings: ClientSettings): Promise<NodeClient> {
  const { adapter, submission } = settings;
  if (adapter === undefined) return declaredClient(settings);
  const statePath = stateSourceOf(submission.manifest, adapter)?.request.path;
  const hasOperations = adapter.operations !== undefined;
  if (!hasOperations && statePath !== stateCall.path) return declaredClient(settings);
  const { client } = await connectAdapter(adapter, settings);
  if (hasOperations && (statePath ?? stateCall.path) === stateCall.path) return client;
  // One of the two serves the operations, and the other the state.
  const declared = await declaredClient(settings);
  const isForAdapter = ({ method, path }: WireRequest): boolean =>
    method === 'GET' && path === statePath ? !hasOperations : hasOperations;
  return {
    send: (endpoint, request, timeoutMs) =>
      (isForAdapter(request) ? client : declared).send(endpoint, request, timeoutMs),
    close() {
      client.close();
      declared.close();
    },
  };
}

/** Throws NotStarted if the adapter's `setup` or `status` does not succeed in time. */
export async function awaitCluster(settings: ClientSettings, signal: AbortSignal): Promise<void> {
  const { submission, adapter, cluster, entrances, profile, hasLeader } = settings;
  const readyMs = readyMsOf(submission.manifest);
  if (adapter !== undefined) {
    // A link passes a silent connection on late. No client may overtake it, as a backup may take its first caller for the primary.
    if (cluster.nodes.length > 1) await sleep(3 * headerTimeoutMs);
    const { client, nodes } = await connectAdapter(adapter, settings);
    const definition = { name: submission.manifest.name, readySeconds: readyMs / 1000, timeoutMs: readyMs };
    await awaitReady({ definition, nodes, client }, signal).finally(() => client.close());
  }
  if (!hasLeader) return;
  const client = await connectTo(settings);
  const endpoints = entrances.map((node) => cluster.endpoint(node));
  const endMs = performance.now() + readyMs;
  const isOver = (): boolean => signal.aborted || performance.now() > endMs;
  await awaitFirstLeader(client, endpoints, profile, isOver).finally(() => client.close());
}

async function declaredClient(settings: ClientSettings): Promise<NodeClient> {
  const { submission, options } = settings;
  const { proto } = submission.manifest;
  const client = await clientOf(
    options,
    proto === undefined ? undefined : { folder: protoFolder(submission), file: proto },
  );
  return withLogReads(client, settings);
}

function withLogReads(
  client: NodeClient,
  { submission, options, cluster, folder }: ClientSettings,
): NodeClient {
  const { manifest } = submission;
  const reads = logReadsOf(manifest, options, {
    envOf: (node) =>
      programOf(manifest, { ...cluster.place(node), nodes: cluster.nodes.length }, options).env,
    textOf: (node, name) => readLogFile(resolve(workingCopyOf(manifest, folder, node), name)),
  });
  if (reads === undefined) return client;
  const nodeAt = ({ host, port }: Endpoint): NodeId | undefined =>
    cluster.nodes.find(
      (node) => cluster.endpoint(node).host === host && cluster.endpoint(node).port === port,
    );
  return {
    ...(client.protocolOf && { protocolOf: client.protocolOf.bind(client) }),
    start: (startedNs) => client.start?.(startedNs),
    send(endpoint, request, timeoutMs) {
      const node = nodeAt(endpoint);
      const outcome = client.send(endpoint, request, timeoutMs);
      return node === undefined ? outcome : outcome.then(reads.onRequest(node, request));
    },
    close: () => client.close(),
  };
}

/** Creates an adapter's client, and the node objects for the client-facing nodes. */
async function connectAdapter(
  adapter: Adapter<unknown>,
  settings: ClientSettings,
): Promise<{ client: AdapterClient; nodes: readonly AdapterNode[] }> {
  const { submission, cluster, entrances, folder } = settings;
  const { manifest } = submission;
  const grpc = await grpcServiceOf(settings);
  const run = clientRunner(settings);
  const all = adapterNodes(
    cluster.nodes.map((node) => [cluster.place(node), resolve(workingCopyOf(manifest, folder, node))]),
    cluster.nodes.length - proxiesOf(manifest),
    grpc,
    (...call) => {
      client.guessesAbsence ||= manifest.protocol === undefined;
      return run(...call);
    },
  );
  const client: AdapterClient = adapterClient(adapter, all);
  client.guessesAbsence = guessesAbsence(manifest.protocol);
  client.onClose = () => grpc?.client.close();
  return { client, nodes: all.filter(({ name }) => entrances.includes(name as NodeId)) };
}

/** A client outlives the timeout of its operation by this much. Left alone, those that hang would pile up. */
const clientGraceMs = 5000;

function clientRunner({ submission, sandbox }: ClientSettings): RunClient {
  const env = {
    ...packagesFor(sandbox === undefined ? 'node' : 'sandboxed node'),
    PATH: process.env['PATH'] ?? '',
    HOME: sandbox === undefined ? homedir() : '/tmp',
    PYTHONUNBUFFERED: '1',
  };
  const limitMs = (submission.manifest.timeoutMs ?? 0) + clientGraceMs;
  return (command, node, folder) => {
    const prefix = sandbox?.enter({
      command: ['bash'],
      workingDirectory: folder,
      writable: [],
      readable: [folder],
    });
    return runClientCommand(command, { node, folder, env, prefix: prefix ?? [], limitMs });
  };
}

/** Undefined if the manifest has no `proto`. The caller closes the client. */
export async function grpcServiceOf(
  settings: ClientSettings,
): Promise<(GrpcService & { readonly client: NodeClient }) | undefined> {
  const { submission } = settings;
  const { proto } = submission.manifest;
  if (proto === undefined) return undefined;
  return {
    client: await declaredClient(settings),
    methods: [...readProto(protoFolder(submission), proto).keys()],
  };
}
