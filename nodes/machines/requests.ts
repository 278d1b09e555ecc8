/** The requests that the client routes of any machine produce. */
import type { Route } from '../kernel/model.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { Operation as KeyValueOperation, Query as KeyValueQuery } from './keyValue.ts';
import { parseSerial, type Serial } from './sessions.ts';
import type { SqlRequest } from './sql/sqlMachine.ts';

/** What any machine may be asked. Each refuses what is not its own, before it is started (`StateMachine.refusal`). */
export type Operation = KeyValueOperation | SqlRequest;
export type Query = KeyValueQuery | SqlRequest;

/** What a client may ask for of a machine. */
export type MachineRequest =
  | { readonly type: 'query'; readonly query: Query }
  | { readonly type: 'operation'; readonly operation: Operation; readonly serial?: Serial }
  /** Passed the schema, and still makes no sense. */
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
