/** The methods that a gRPC client can call, loaded from kv.proto or from a submission's own .proto file. */
import { Long } from '@grpc/proto-loader';
import protobuf from 'protobufjs';
import { fieldsOf, messageOf, type Fields } from '../../nodes/host/grpc/messages.ts';
import { loadService } from '../../nodes/host/kvProto.ts';
import { exactText, parseResponse } from '../text/exactJson.ts';
import type { GrpcMethod, GrpcMethods } from './grpcCall.ts';
import { readProto } from './protoFile.ts';
import { decodeMessage, encodeMessage } from './protoMessages.ts';

// Without this, protobufjs rounds 64-bit integers when it cannot load `long` at run time.
protobuf.util.Long = Long;
protobuf.configure();

/** Large numbers must round-trip exactly. */
const exactJson = { parse: parseResponse, stringify: exactText };

export function kvMethods(): GrpcMethods {
  return new Map(
    Object.values(loadService()).map(
      ({ path, requestSerialize, requestDeserialize, responseDeserialize }) => [
        path,
        {
          request: (body) => requestSerialize(messageOf(body as Fields, exactJson)),
          decodeRequest: (message) => fieldsOf(requestDeserialize(message), exactJson),
          decodeResponse: (message) => fieldsOf(responseDeserialize(message), exactJson),
        },
      ],
    ),
  );
}

/** Throws ProtoError. */
export function protoMethods(folder: string, proto: string): GrpcMethods {
  return new Map(
    [...readProto(folder, proto)].flatMap(([path, { resolvedRequestType, resolvedResponseType }]) => {
      if (resolvedRequestType === null || resolvedResponseType === null) return [];
      const method: GrpcMethod = {
        request: (body) => encodeMessage(resolvedRequestType, body),
        decodeRequest: (message) => decodeMessage(resolvedRequestType, message),
        decodeResponse: (message) => decodeMessage(resolvedResponseType, message),
      };
      return [[path, method]];
    }),
  );
}
