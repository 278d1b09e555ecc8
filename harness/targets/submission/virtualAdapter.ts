/** A client adapter in virtual time. It runs as a guest, so its sockets and timers are simulated too. */
import { projectFile } from '../../build/projectFile.ts';
import { UserClient } from '../../client/userClient.ts';
import type { Adapter, AdapterNode } from '../../contract/adapter.ts';
import type { RunConfig } from '../../contract/config.ts';
import { messageOf } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { guessesAbsence } from '../../contract/protocol.ts';
import { isAdapted, type Submission } from '../../contract/submission.ts';
import { VirtualGrpcClient } from '../../guests/grpc/grpcClient.ts';
import type { LibraryGuest } from '../../guests/javascript/libraryGuest.ts';
import { Unsupported, type Machine } from '../../guests/machine.ts';
import { mountOf } from '../../guests/nodeFolders.ts';
import type { ClientGuest, VirtualProgram } from '../../guests/transport.ts';
import type { GrpcService } from '../../runtime/process/nodeClient.ts';
import type { GrpcMethods } from '../../wire/grpcCall.ts';
import { protoMethods } from '../../wire/grpcMethods.ts';
import { awaitReady } from '../deployment/clusterClient.ts';
import { nodesIn, readyMsOf } from '../deployment/deployment.ts';
import { placesOf, timersOf } from '../deployment/virtual.ts';
import { hasOwnClient } from './adapter.ts';
import { adapterNodes } from './adapterClient.ts';
import { submissionDeployment } from './deployment.ts';
import type protocolAdapter from './protocol/adapter.ts';
import { adapterFile, protoFolder } from './trust.ts';

/** Empty if the submission has no adapter. */
export function virtualAdapter(submission: Submission): Pick<VirtualProgram, 'loadClient'> {
  if (!isAdapted(submission.manifest)) return {};
  const file = adapterFile(submission) ?? projectFile('harness/targets/submission/protocol/adapter.ts');
  const { proto } = submission.manifest;
  return {
    async loadClient() {
      if (hasOwnClient(submission)) throw new Unsupported(message('init.own-client'));
      const { loadLibrary } = await import('../../guests/javascript/libraryGuest.ts');
      const create = await loadLibrary(file);
      const methods = proto === undefined ? undefined : protoMethods(protoFolder(submission), proto);
      return (machine, config) => clientOf(create(machine), machine, { submission, config, methods });
    },
  };
}

interface Cluster {
  readonly submission: Submission;
  readonly config: RunConfig;
  readonly methods: GrpcMethods | undefined;
}

function clientOf(
  library: LibraryGuest,
  machine: Machine,
  { submission, config, methods }: Cluster,
): ClientGuest {
  const { manifest } = submission;
  const deployment = submissionDeployment(manifest, config.nodes, config.options);
  const grpc = methods && grpcOn(machine, methods);
  const places = [...placesOf(deployment)].map(
    ([node, place]) =>
      [
        { ...place, host: place.address, dataDirectory: mountOf(node, 'data') },
        mountOf(node, 'program'),
      ] as const,
  );
  const nodes = new Map(adapterNodes(places, config.nodes, grpc).map((node) => [node.name, node]));
  const timers = timersOf(machine);
  let client: UserClient<unknown, AdapterNode> | undefined;
  let hasOperations = false;

  async function prepare(): Promise<void> {
    const [exported, { protocol }] = [await library.exported, manifest];
    const keepsSiblings = manifest.options?.['resolve'] === 'siblings';
    const adapter = (
      protocol ? (exported as typeof protocolAdapter)(protocol, keepsSiblings) : exported
    ) as Adapter<unknown>;
    const connect = (node: AdapterNode): Promise<AdapterNode> => requireReachable(node, machine);
    const ready = new UserClient<unknown, AdapterNode>(
      { connect, operations: {}, ...adapter },
      [...nodes.values()],
      timers,
    );
    ready.guessesAbsence = guessesAbsence(protocol);
    const readyMs = readyMsOf(manifest);
    const definition = { name: manifest.name, readySeconds: readyMs / 1000, timeoutMs: readyMs };
    const entrances = nodesIn(deployment, deployment.clientRole).flatMap((node) => nodes.get(node) ?? []);
    await awaitReady({ definition, nodes: entrances, client: ready }, new AbortController().signal, timers);
    ready.close();
    client = ready;
    hasOperations = adapter.operations !== undefined;
  }

  return {
    ...library,
    prepare: () => prepare().then(() => null, messageOf),
    get hasOperations() {
      return hasOperations;
    },
    ask(node, request, timeoutMs) {
      const { address: host = '', port = 0 } = nodes.get(node) ?? {};
      return client?.send({ host, port }, request, timeoutMs) ?? Promise.resolve({ kind: 'refused' });
    },
  };
}

export function grpcOn(machine: Machine, methods: GrpcMethods): GrpcService {
  const after = <Subject>(delayUs: number, run: (subject: Subject) => void, subject?: Subject): void =>
    machine.schedule(delayUs, () => run(subject as Subject));
  const client = new VirtualGrpcClient(machine.sockets(), { after }, methods);
  return {
    methods: [...methods.keys()],
    client: {
      send: ({ host, port }, request, timeoutMs) =>
        new Promise((resolve) => client.send({ host, address: host, port }, request, timeoutMs, resolve)),
    },
  };
}

/** The default connection, as in a real run. */
function requireReachable(node: AdapterNode, machine: Machine): Promise<AdapterNode> {
  return new Promise((resolve, reject) => {
    const stream = machine.sockets().connect(
      { host: node.address, port: node.port },
      {
        connected() {
          stream.close();
          resolve(node);
        },
        data: () => undefined,
        end: () => undefined,
        error: () => reject(new Error('connection refused')),
      },
    );
  });
}
