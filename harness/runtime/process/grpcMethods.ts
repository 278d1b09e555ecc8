/** The methods that a gRPC client can call, loaded from kv.proto or from a submission's own .proto file. */
import { Long } from '@grpc/proto-loader';
import protobuf from 'protobufjs';
import { fieldsOf, messageOf, type Fields } from '../../../nodes/host/grpc/messages.ts';
import { loadService } from '../../../nodes/host/kvProto.ts';
import { exactText, parseAnswer } from '../../contract/exactJson.ts';
import type { GrpcMethods } from './grpcClient.ts';
import { readProto } from './protoFile.ts';
import { decoded, encoded } from './protoMessages.ts';

// Without this, protobufjs rounds 64-bit integers when it cannot load `long` at run time.
protobuf.util.Long = Long;
protobuf.configure();

/** Large numbers must round-trip exactly. */
const exactly = { parse: parseAnswer, stringify: exactText };

export function kvMethods(): GrpcMethods {
  return new Map(
    Object.values(loadService()).map(({ path, requestSerialize, responseDeserialize }) => [
      path,
      {
        request: (body) => requestSerialize(messageOf(body as Fields, exactly)),
        answer: (message) => fieldsOf(responseDeserialize(message), exactly),
      },
    ]),
  );
}

/** Throws ProtoError. */
export function ownMethods(folder: string, proto: string): GrpcMethods {
  return new Map(
    [...readProto(folder, proto)].flatMap(([path, { resolvedRequestType, resolvedResponseType }]) => {
      if (resolvedRequestType === null || resolvedResponseType === null) return [];
      const request = (body: Parameters<typeof encoded>[1]): Buffer => encoded(resolvedRequestType, body);
      return [[path, { request, answer: (message: Buffer) => decoded(resolvedResponseType, message) }]];
    }),
  );
}
