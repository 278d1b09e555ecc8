/**
 * The service of nodes/host/kv.proto as an API profile: paths are gRPC methods, and bodies are message fields. It is
 * derived from the service's HTTP profile, so an operation means the same on either transport.
 */
import { rpcPath, type Rpc } from '../../contract/transport.ts';
import type { Json } from '../../base/json.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';

/** The gRPC method for each HTTP route. */
const methods: Readonly<Record<string, Rpc>> = {
  'GET /get/{key}': 'Read',
  'GET /client_read/{key}': 'Read',
  'GET /register/{key}': 'Read',
  'POST /put': 'Write',
  'POST /client_write': 'Write',
  'POST /register/{key}': 'Write',
  'POST /cas': 'Cas',
  'POST /delete': 'Delete',
  'POST /txn': 'Txn',
  'GET /leader': 'Leader',
};

const contextFields = { context: '{context.context}', session: '{context.session}' };

/** Request fields by method. Other methods use the body of their HTTP route. */
const bodies: Readonly<Partial<Record<Rpc, Json>>> = {
  Read: { key: '{key}', level: '{option.level}', session: contextFields.session },
  Write: { key: '{key}', value: '{value}', level: '{option.level}', ...contextFields },
  Delete: { key: '{key}', ...contextFields },
};

/** Converts an HTTP profile to gRPC, dropping operations that have no gRPC method. */
export function overGrpc(profile: ApiProfile): ApiProfile {
  const { operations, options, leader } = profile;
  const entries = Object.entries(operations) as [ActionKind, ApiOperation][];
  return {
    name: `${profile.name} over gRPC`,
    operations: Object.fromEntries(
      entries.flatMap(([kind, operation]) => {
        const converted = grpcOperationOf(operation);
        return converted === null ? [] : [[kind, converted]];
      }),
    ),
    contexts: {
      context: { field: 'context', scope: 'key' },
      session: { field: 'session', scope: 'session' },
    },
    ...(options !== undefined && { options }),
    ...(leader !== undefined && { leader: { method: 'POST', path: rpcPath('Leader') } }),
  };
}

function grpcOperationOf(operation: ApiOperation): ApiOperation | null {
  const { method, path } = operation;
  const rpc = methods[`${method} ${path.split('?', 1)[0] ?? ''}`];
  if (rpc === undefined) return null;
  return { ...operation, method: 'POST', path: rpcPath(rpc), body: bodies[rpc] ?? operation.body ?? {} };
}
