/** Loads the gRPC service definition from the published kv.proto, which is also shipped next to each bundle. */
import { loadSync, type MethodDefinition } from '@grpc/proto-loader';
import { fileURLToPath } from 'node:url';
import { grpcService, type Rpc } from '../../harness/contract/transport.ts';

/** A decoded message. All fields are present, with defaults filled in. */
export type Message = Readonly<Record<string, unknown>>;
export type ServiceDefinition = Readonly<Record<Rpc, MethodDefinition<Message, Message>>>;

/** The service's methods, with their serializers and deserializers. */
export function loadService(): ServiceDefinition {
  const file = fileURLToPath(new URL('./kv.proto', import.meta.url));
  const loaded = loadSync(file, { keepCase: true, longs: Number, defaults: true, arrays: true });
  return loaded[grpcService] as unknown as ServiceDefinition;
}
