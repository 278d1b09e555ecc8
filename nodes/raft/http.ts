/** The HTTP mapping of Raft's client API: the state machine's routes, plus cluster administration. */
import type { NodeId } from '../../harness/base/ids.ts';
import type { MembershipRequests } from '../../harness/contract/system.ts';
import type { Route } from '../kernel/model.ts';
import { objectOf, node } from '../kernel/schemas.ts';
import type { Json } from '../../harness/base/json.ts';
import type { WireResponse } from '../../harness/contract/wire.ts';
import { responseOfResult, redirectResponse } from '../machines/http.ts';
import { machineRoutes, routesOfMachine, type MachineName } from '../machines/index.ts';
import type { RaftProtocol, Response } from './messages.ts';

/** Bodies have already been validated against their schema, so the cast is safe. */
type Fields = { readonly node: NodeId; readonly to: NodeId };
const fields = (value: Json): Fields => value as unknown as Fields;

const adminRoutes: readonly Route<RaftProtocol>[] = [
  {
    method: 'POST',
    path: '/members/add',
    schema: objectOf({ node }),
    meaning: 'adds a running node to the cluster, once it has caught up',
    example: { path: '/members/add', body: { node: 'n6' } },
    toRequest: ({ body }) => ({ type: 'add-member', node: fields(body).node }),
  },
  {
    method: 'POST',
    path: '/members/remove',
    schema: objectOf({ node }),
    meaning: 'removes a node from the cluster; a removed leader steps down',
    example: { path: '/members/remove', body: { node: 'n2' } },
    toRequest: ({ body }) => ({ type: 'remove-member', node: fields(body).node }),
  },
  {
    method: 'POST',
    path: '/transfer',
    schema: objectOf({ to: node }),
    meaning: 'transfers leadership',
    example: { path: '/transfer', body: { to: 'n2' } },
    toRequest: ({ body }) => ({ type: 'transfer', to: fields(body).to }),
  },
];

/** Builds requests for the membership routes above. */
export const membership: MembershipRequests = {
  add: (node) => ({ method: 'POST', path: '/members/add', body: { node } }),
  remove: (node) => ({ method: 'POST', path: '/members/remove', body: { node } }),
};

/** All routes of a Raft node. */
export const routes: readonly Route<RaftProtocol>[] = [...machineRoutes, ...adminRoutes];

/** The routes that apply to a node with this state machine. */
export function servedRoutes(machine: MachineName): readonly Route<RaftProtocol>[] {
  return [...routesOfMachine(machine), ...adminRoutes];
}

/** 200 with the result, or the status of the error. */
export function toWireResponse(response: Response): WireResponse {
  switch (response.type) {
    case 'members':
      return { status: 200, body: { status: 'success', members: response.members } };
    case 'transferred':
      return { status: 200, body: { status: 'success', leader: response.leader } };
    case 'not-leader':
      return redirectResponse(response.leader);
    default:
      return responseOfResult(response);
  }
}
