/**
 * Routes a client request to a core as the real host does: the host's own routes, the model's routes, and rejections.
 */
import type { NodeModel } from '../../nodes/kernel/model.ts';
import { routeOf } from '../contract/routing.ts';
import { type WireResponse, type WireRequest, errorResponse } from '../contract/wire.ts';

export type ToCore =
  | { readonly kind: 'request'; readonly request: unknown }
  | { readonly kind: 'refused'; readonly response: WireResponse };

/**
 * Finds the route and converts the request. Bodies are not validated, because generators never produce malformed
 * ones.
 */
export function toCore(model: NodeModel, request: WireRequest): ToCore {
  const routing = routeOf(model.routes, request);
  switch (routing) {
    case 'not-found':
      return { kind: 'refused', response: { status: 404, body: null } };
    case 'wrong-method':
      return {
        kind: 'refused',
        response: errorResponse('not-supported', `${request.method} is not allowed`),
      };
    case 'malformed':
      return { kind: 'refused', response: errorResponse('malformed-request', 'the path is malformed') };
    default: {
      const { route, params } = routing;
      const { body = null, requestId } = request;
      return { kind: 'request', request: route.toRequest({ params, body, requestId }) };
    }
  }
}

/** For one of the host's own routes, a function from the last released status to the response. Otherwise null. */
export function hostRouteOf(
  model: NodeModel,
  request: WireRequest,
): ((status: unknown) => WireResponse) | null {
  if (request.method !== 'GET' || request.path !== '/leader') return null;
  return (status) => {
    if (status === null) return errorResponse('temporarily-unavailable', 'the node is still starting');
    const leader = model.leader(status);
    if (leader === null) return errorResponse('not-supported', 'this model has no leader');
    return { status: 200, body: { leader: leader.leader, term: leader.term } };
  };
}
