/** Chooses the client for a cluster's transport. */
import { transportOf } from '../../../nodes/kernel/transport.ts';
import type { RunConfig } from '../../contract/config.ts';
import { HttpClient } from './httpClient.ts';
import type { NodeClient } from './nodeClient.ts';

/** The gRPC modules are loaded only when needed. */
export async function clientOf({
  options,
  submission,
}: Pick<RunConfig, 'options' | 'submission'>): Promise<NodeClient> {
  if (transportOf(options) === 'http') return new HttpClient();
  const [{ GrpcClient }, { ownMethods, kvMethods }] = await Promise.all([
    import('./grpcClient.ts'),
    import('./grpcMethods.ts'),
  ]);
  const proto = submission?.manifest.proto;
  return new GrpcClient(proto === undefined ? kvMethods() : ownMethods(submission?.folder ?? '.', proto));
}
