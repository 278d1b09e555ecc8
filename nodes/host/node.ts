/** Assembles and starts a real node: journal, core, event loop, peers and HTTP server. */
import type { AddressInfo, Server } from 'node:net';
import type { NodeId } from '../../harness/base/ids.ts';
import type { NodeModel } from '../kernel/model.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import { corePrng } from '../../harness/base/prng.ts';
import type { Protocol } from '../kernel/protocol.ts';
import { transportOf } from '../../harness/contract/transport.ts';
import { Carrier } from './carrier.ts';
import { ClientApi, type Incoming } from './clientApi.ts';
import { Clock } from './clock.ts';
import type { Disk } from './disk.ts';
import { Host } from './host.ts';
import { Exchange } from './exchange.ts';
import { httpEndpoint, type Endpoint } from './endpoint.ts';
import { handleHostRoute, type HostView } from './hostApi.ts';
import { createHttpServer, type Handle } from './http.ts';
import { Journal } from './journal.ts';
import { messageCheckOf, type MessageCheck } from './messageCheck.ts';
import { Peers, type ReceiveBatch } from './peers.ts';
import { StatusLog } from './statusLog.ts';

export interface NodeSettings<P extends Protocol> {
  readonly model: NodeModel<P>;
  readonly self: NodeId;
  /** The `--id` of a manually started node. Its peers read it from `GET /status`, to tell whether ids start at 0. */
  readonly givenId?: number;
  /** 0 selects any free port. */
  readonly port: number;
  /** The address of each other node. */
  readonly peers: Readonly<Record<NodeId, string>>;
  readonly disk: Disk;
  readonly options: OptionValues;
  readonly seed: string;
  readonly bug: string | null;
  /** The initial skew of the wall clock. */
  readonly clockOffsetMs?: number;
  /** Where to record the released statuses. Default: nowhere. */
  readonly statusFolder?: string;
  /** See journal.ts. */
  readonly syncsLength?: boolean;
  /** Called on a fatal error, after the node has closed all its connections. */
  readonly onFatal: (error: Error) => void;
}

export interface RunningNode<P extends Protocol> {
  readonly port: number;
  readonly incarnation: number;
  /** The size of the torn write that recovery truncated from the journal, in bytes. */
  readonly tornBytes: number;
  readonly host: Host<P>;
  readonly peers: Peers<P['message']>;
  readonly carrier: Carrier;
  readonly journal: Journal<P['record']>;
  readonly clock: Clock;
  /** Stops gracefully, after syncing and releasing all completed steps. */
  stop(): Promise<void>;
  /** Stops immediately, like a crash. Open requests end with a broken connection. */
  drop(): void;
}

/** The node's port is in use by another process. */
export class PortInUse extends Error {
  override name = 'PortInUse';
}

/** Starts a node; resolves when it accepts connections. Throws `PortInUse` or `JournalCorrupt`. */
export async function startNode<P extends Protocol>(settings: NodeSettings<P>): Promise<RunningNode<P>> {
  // Bind the port before opening the journal, so that a duplicate process fails without touching it. Requests that
  // arrive before the core exists are queued.
  const early: Parameters<Handle>[] = [];
  let handle: Handle = (...request) => early.push(request);
  const peerPaths = [
    '/peer',
    ...settings.model.routes.flatMap((route) => (route.fromPeers ? route.path : [])),
  ];
  const endpoint = await createEndpoint(
    settings,
    (...request) => handle(...request),
    (path) => peerPaths.includes(path),
  );
  const port = await listen(endpoint.listener, settings.port);
  let statuses: StatusLog<P['status']> | undefined;
  try {
    const journal = await Journal.open<P['record']>(
      settings.disk,
      {
        model: settings.model.name,
        node: settings.self,
        options: persistedOptions(settings),
      },
      settings,
    );
    statuses = statusLogOf(settings, journal.incarnation);
    const node = assemble(settings, journal, statuses, endpoint, port);
    handle = node.handle;
    for (const request of early) handle(...request);
    return node.running;
  } catch (error) {
    statuses?.addError(error);
    endpoint.destroy();
    throw error;
  }
}

/** The options that decide how a journal is to be read. */
function persistedOptions<P extends Protocol>({ model, options }: NodeSettings<P>): OptionValues {
  const persisted = model.options.filter(({ isKept }) => isKept);
  return Object.fromEntries(persisted.map((option) => [option.name, options[option.name] ?? option.default]));
}

/** Loads gRPC only on demand, because it adds about 50 ms to a node's start-up. */
async function createEndpoint<P extends Protocol>(
  { model, options }: NodeSettings<P>,
  handle: Handle,
  isForPeers: (path: string) => boolean,
): Promise<Endpoint> {
  const http = createHttpServer(handle, isForPeers);
  if (transportOf(options) === 'http') return httpEndpoint(http);
  const { grpcEndpoint } = await import('./grpc/endpoint.ts');
  return grpcEndpoint(http, model, handle);
}

function assemble<P extends Protocol>(
  settings: NodeSettings<P>,
  journal: Journal<P['record']>,
  statuses: StatusLog<P['status']> | undefined,
  endpoint: Endpoint,
  port: number,
): { handle: Handle; running: RunningNode<P> } {
  const { model, self } = settings;
  const { incarnation, recovered, tornBytes } = journal;
  const deliver = (from: NodeId, message: P['message']): void => host.deliver(from, message);
  const messageCheck = messageCheckOf(model);
  const peers = new Peers<P['message']>(self, settings.peers, batchReceiverOf(messageCheck, deliver));
  const carrier = new Carrier(model.carriedTimeoutMs?.(settings.options));
  const exchange = new Exchange({
    deliver,
    whenReleased: (callback) => host.whenReleased(callback),
    takeFor: (node) => peers.takeForResponse(node),
  });
  const core = model.create({
    self,
    peers: Object.keys(settings.peers) as NodeId[],
    prng: corePrng(settings.seed, self, incarnation),
    incarnation,
    recovered,
    options: settings.options,
    bug: settings.bug,
  });
  const clock = new Clock(settings.clockOffsetMs ?? 0);
  const host = new Host<P>({
    core,
    journal,
    send: senderOf(model, peers, carrier, deliver),
    clock: () => clock.read(),
    onStatus: (status) => statuses?.add(status),
    onFatal: (error) => {
      statuses?.addError(error);
      disconnect();
      endpoint.destroy();
      settings.onFatal(error);
    },
  });
  const disconnect = (): void => {
    peers.stop();
    carrier.stop();
    exchange.stop();
    journal.close();
  };
  host.start();
  const running: RunningNode<P> = {
    port,
    incarnation,
    tornBytes,
    host,
    peers,
    carrier,
    clock,
    journal,
    stop: async () => {
      await host.stop();
      disconnect();
      await endpoint.end();
    },
    drop: () => {
      host.drop();
      disconnect();
      endpoint.destroy();
    },
  };
  return { handle: handlerOf(model, host, exchange, viewOf(settings, running, messageCheck)), running };
}

function statusLogOf<P extends Protocol>(
  { model, self, statusFolder }: NodeSettings<P>,
  incarnation: number,
): StatusLog<P['status']> | undefined {
  if (statusFolder === undefined) return undefined;
  return new StatusLog({ folder: statusFolder, node: self, incarnation, codec: model.statusCodec });
}

/** Delivers the messages piggybacked on a peer's response. An invalid batch is dropped without an error response. */
function batchReceiverOf<P extends Protocol>(
  messageCheck: MessageCheck,
  deliver: (from: NodeId, message: P['message']) => void,
): ReceiveBatch {
  return (from, messages) => {
    if (messageCheck(messages).length > 0) return false;
    for (const message of messages) deliver(from, message);
    return true;
  };
}

function viewOf<P extends Protocol>(
  { model, self, givenId }: NodeSettings<P>,
  { host, peers, carrier, journal, clock, incarnation, tornBytes }: RunningNode<P>,
  messageCheck: MessageCheck,
): HostView<P> {
  return {
    model,
    self,
    givenId,
    incarnation,
    messageCheck,
    released: () => host.released,
    counters: () => ({
      ...host.counters,
      journal: { ...journal.counters, lengthBytes: journal.lengthBytes, tornBytes },
      peers: { ...peers.counters },
      carrier: { ...carrier.counters },
      clockOffsetMs: clock.offsetMs,
    }),
    addresses: () => peers.addresses(),
    setAddress: (node, url) => peers.setAddress(node, url),
    setClock: (offsetMs) => clock.set(offsetMs),
  };
}

/** Batches each message for its peer, unless the model sends it as a standalone request. */
function senderOf<P extends Protocol>(
  model: NodeModel<P>,
  peers: Peers<P['message']>,
  carrier: Carrier,
  deliver: (from: NodeId, message: P['message']) => void,
): (to: NodeId, message: P['message']) => void {
  return (to, message) => {
    const request = model.carried?.(message) ?? null;
    if (request === null) {
      peers.send(to, message);
      return;
    }
    carrier.request(peers.originOf(to), request, (response) => {
      const reply = model.onResponse?.(message, response) ?? null;
      if (reply !== null) deliver(to, reply);
    });
  };
}

function handlerOf<P extends Protocol>(
  model: NodeModel<P>,
  host: Host<P>,
  exchange: Exchange,
  view: HostView<P>,
): Handle {
  const api = new ClientApi(model);
  return (incoming: Incoming, respond, onGone) => {
    const parsed = api.parseRequest(incoming) ?? handleHostRoute(view, incoming);
    if ('response' in parsed) {
      respond(parsed);
      return;
    }
    if ('batch' in parsed) {
      exchange.take(parsed.batch, respond, onGone);
      return;
    }
    const id = host.request(parsed.request, (response) =>
      respond({ response: model.toWireResponse(response) }),
    );
    onGone(() => host.abandon(id));
  };
}

function listen(server: Server, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(error.code === 'EADDRINUSE' ? new PortInUse(portInUse(port)) : error);
    });
    server.listen({ port, host: '127.0.0.1', backlog: 1024 }, () => {
      resolve((server.address() as AddressInfo).port);
    });
  });
}

function portInUse(port: number): string {
  return (
    `port ${port} is in use by another process; choose another with --port, or stop that process ` +
    `(ss -ltnp "sport = :${port}" shows it)`
  );
}
