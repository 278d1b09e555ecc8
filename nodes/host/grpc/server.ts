/**
 * A node's gRPC server. It translates each call to an HTTP API request, and the response to a message or a status.
 */
import {
  Metadata,
  Server,
  ServerCredentials,
  type handleUnaryCall,
  type ServerUnaryCall,
} from '@grpc/grpc-js';
import type { NodeModel } from '../../kernel/model.ts';
import { rpcs, type Rpc } from '../../../harness/contract/transport.ts';
import { errorResponse, type WireResponse } from '../../../harness/contract/wire.ts';
import type { Incoming } from '../clientApi.ts';
import type { Handle } from '../http.ts';
import { bodyBytesMax } from '../http.ts';
import { loadService, type Message } from '../kvProto.ts';
import { fieldsOf, NotJson } from './messages.ts';
import { replyOf, requestOf } from './httpMapping.ts';
import type { GrpcError } from './statuses.ts';

export type ServedModel = Pick<NodeModel, 'name' | 'api' | 'routes'>;

/** The server does not listen. Connections are injected into it. */
export function createGrpcServer(model: ServedModel, handle: Handle): Server {
  const server = new Server({
    'grpc.max_receive_message_length': bodyBytesMax.client,
    'grpc.max_send_message_length': -1,
    'grpc.enable_channelz': 0,
  });
  const methods = rpcs.map((rpc) => [rpc, methodOf(model, rpc, handle)] as const);
  server.addService(loadService(), Object.fromEntries(methods));
  return server;
}

/** Unencrypted, like the HTTP connections. */
export const credentials = ServerCredentials.createInsecure();

function methodOf(model: ServedModel, rpc: Rpc, handle: Handle): handleUnaryCall<Message, Message> {
  return (call, callback) => {
    const respond = (response: WireResponse): void => {
      const reply = replyOf(model.api, response);
      if ('refusal' in reply) callback(errorOf(reply.refusal));
      else callback(null, reply.message);
    };
    const incoming = incomingOf(model, rpc, call);
    if ('status' in incoming) {
      respond(incoming);
      return;
    }
    handle(
      incoming,
      // Strings are responses to peers, which never use gRPC.
      (outgoing) => typeof outgoing === 'object' && respond(outgoing.response),
      (gone) => call.on('cancelled', gone),
    );
  };
}

function incomingOf(
  model: ServedModel,
  rpc: Rpc,
  call: ServerUnaryCall<Message, Message>,
): Incoming | WireResponse {
  try {
    const request = requestOf(model, rpc, fieldsOf(call.request));
    if ('status' in request) return request;
    const [requestId] = call.metadata.get('request-id');
    return { ...request, requestId: requestId?.toString() };
  } catch (error) {
    if (error instanceof NotJson) return errorResponse('malformed-request', error.message);
    throw error;
  }
}

function errorOf({ status, message, trailers }: GrpcError): {
  readonly code: number;
  readonly details: string;
  readonly metadata: Metadata;
} {
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(trailers)) metadata.set(name, value);
  return { code: status, details: message, metadata };
}
