/** Chooses the client for a cluster's transport. */
import type { OptionValues } from '../../contract/system.ts';
import { transportOf } from '../../contract/transport.ts';
import { HttpClient } from './httpClient.ts';
import type { NodeClient } from './nodeClient.ts';

/** The gRPC modules are loaded only when needed. */
export async function clientOf(
  options: OptionValues,
  proto?: { readonly folder: string; readonly file: string },
): Promise<NodeClient> {
  if (transportOf(options) === 'http') return new HttpClient();
  const [{ GrpcClient }, { protoMethods, kvMethods }] = await Promise.all([
    import('./grpcClient.ts'),
    import('../../wire/grpcMethods.ts'),
  ]);
  return new GrpcClient(proto === undefined ? kvMethods() : protoMethods(proto.folder, proto.file));
}
