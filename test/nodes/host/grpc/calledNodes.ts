/** In-process gRPC nodes, and clients that use the standard gRPC library. */
import assert from 'node:assert/strict';
import { credentials, makeClientConstructor, Metadata, type Client, type ServiceError } from '@grpc/grpc-js';
import { statuses } from '../../../../nodes/host/grpc/statuses.ts';
import { loadService, type Message } from '../../../../nodes/host/kvProto.ts';
import { startNode, type RunningNode } from '../../../../nodes/host/node.ts';
import { models } from '../../../../nodes/index.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../../harness/contract/system.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';
import type { Protocol } from '../../../../nodes/kernel/protocol.ts';
import { type Rpc } from '../../../../harness/contract/transport.ts';
import { eventually } from '../../../eventually.ts';
import { MemoryDisk } from '../memoryDisk.ts';

/** The outcome of a call. */
export interface Called {
  readonly status: number;
  readonly message: Message | null;
  readonly why: string;
  readonly trailers: Readonly<Record<string, unknown>>;
}

export type Methods = Client &
  Record<
    Rpc,
    (
      message: object,
      metadata: Metadata,
      done: (error: ServiceError | null, answer?: Message) => void,
    ) => void
  >;

const Caller = makeClientConstructor(loadService(), 'KeyValue');

export function named(name: string): NodeModel {
  const model = models.find((each) => each.name === name);
  assert(model !== undefined);
  return model;
}

export const call = (
  caller: Methods,
  rpc: Rpc,
  message: object,
  metadata = new Metadata(),
): Promise<Called> =>
  new Promise((resolve) =>
    caller[rpc](message, metadata, (error, answer) =>
      resolve({
        status: error?.code ?? statuses.OK,
        message: answer ?? null,
        why: error?.details ?? '',
        trailers: error?.metadata.getMap() ?? {},
      }),
    ),
  );

/** Returns functions that start nodes and clients, which are closed after each test. */
export function calledNodes(): {
  readonly start: <P extends Protocol>(
    model: NodeModel<P>,
    options?: OptionValues,
  ) => Promise<RunningNode<P>>;
  readonly startRaft: () => Promise<RunningNode<Protocol>>;
  readonly callerOf: (node: { readonly port: number }) => Methods;
} {
  const nodes: RunningNode<Protocol>[] = [];
  const callers: Client[] = [];
  afterEach(() => {
    for (const caller of callers.splice(0)) caller.close();
    for (const node of nodes.splice(0)) node.drop();
  });

  const start = async <P extends Protocol>(
    model: NodeModel<P>,
    options: OptionValues = {},
  ): Promise<RunningNode<P>> => {
    const node = await startNode({
      model,
      self: nodeId(1),
      port: 0,
      peers: {},
      disk: new MemoryDisk(),
      options: { ...defaultOptions(model), ...options, transport: 'grpc' },
      seed: '1',
      bug: null,
      onFatal: (error) => assert.fail(error),
    });
    nodes.push(node as unknown as RunningNode<Protocol>);
    return node;
  };
  const callerOf = (node: { readonly port: number }): Methods => {
    const caller = new Caller(`127.0.0.1:${node.port}`, credentials.createInsecure());
    callers.push(caller);
    return caller as unknown as Methods;
  };
  /** A single-node cluster, which elects itself after its election timeout. */
  const startRaft = async (): Promise<RunningNode<Protocol>> => {
    const model = named('raft');
    const node = await start(model);
    await eventually('a leader', () => {
      const { released } = node.host;
      return released !== undefined && model.leader(released)?.leader === 'n1';
    });
    assert.equal((await call(callerOf(node), 'Leader', {})).message?.['leader'], 'n1');
    return node;
  };
  return { start, startRaft, callerOf };
}
