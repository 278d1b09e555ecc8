/** How the simulator speaks to a program that serves gRPC. */
import { kvMethods, protoMethods } from '../../wire/grpcMethods.ts';
import type { Dialect } from '../sockets/socketTransport.ts';
import { grpcProtocol } from '../../wire/grpcDecoding.ts';
import { VirtualGrpcClient } from './grpcClient.ts';

/** Without a .proto file, the service is that of kv.proto. Throws ProtoError. */
export function grpcDialect(proto: { readonly folder: string; readonly file: string } | undefined): Dialect {
  const methods = proto === undefined ? kvMethods() : protoMethods(proto.folder, proto.file);
  return {
    client: (sockets, scheduler) => new VirtualGrpcClient(sockets, scheduler, methods),
    protocols: [grpcProtocol(methods)],
  };
}
