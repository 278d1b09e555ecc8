/**
 * The client transport, an option of every model. Nodes always use HTTP among themselves. The gRPC service and its
 * methods are defined in nodes/host/kv.proto.
 */
import type { OptionSpec, OptionValues } from './system.ts';

export type Transport = 'http' | 'grpc';

export const transportOption: OptionSpec = {
  name: 'transport',
  type: 'choice',
  choices: ['http', 'grpc'],
  default: 'http',
  meaning:
    'the client protocol: JSON over HTTP, or gRPC as defined in nodes/host/kv.proto (no effect in the simulator)',
};

export function transportOf(options: OptionValues): Transport {
  return options[transportOption.name] === 'grpc' ? 'grpc' : 'http';
}

export const grpcService = 'ordeal.KeyValue';
export const rpcs = ['Read', 'Write', 'Cas', 'Delete', 'Txn', 'Leader'] as const;
export type Rpc = (typeof rpcs)[number];

/** The HTTP/2 path of an RPC. */
export function rpcPath(rpc: Rpc): string {
  return `/${grpcService}/${rpc}`;
}
