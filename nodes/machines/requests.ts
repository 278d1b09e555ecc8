/** The requests that the client routes of any machine produce. */
import type { Route } from '../kernel/model.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Operation as KeyValueOperation, Query as KeyValueQuery } from './keyValue.ts';
import { parseSerial, type Serial } from './sessions.ts';
import type { SqlRequest } from './sql/sqlMachine.ts';

/** The operations of all machines. Each machine rejects the others' up front (`StateMachine.rejection`). */
export type Operation = KeyValueOperation | SqlRequest;
export type Query = KeyValueQuery | SqlRequest;

/** A client request to a state machine. */
export type MachineRequest =
  | { readonly type: 'query'; readonly query: Query }
  | { readonly type: 'operation'; readonly operation: Operation; readonly serial?: Serial }
  /** Matches the schema but is otherwise invalid. */
  | { readonly type: 'malformed'; readonly why: string };

/** A route that fits every protocol whose requests include those of the machines. */
export type MachineRoute = Route<
  Record<Exclude<keyof Protocol, 'request'>, never> & { request: MachineRequest }
>;

/** An operation with its client's serial number, if the client sent one. */
export function operationRequest(operation: Operation, requestId: string | undefined): MachineRequest {
  if (requestId === undefined) return { type: 'operation', operation };
  const serial = parseSerial(requestId);
  if (serial === null)
    return { type: 'malformed', why: 'Request-Id must be <client>/<n>, where n is an integer' };
  return { type: 'operation', operation, serial };
}
