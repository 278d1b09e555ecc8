/**
 * The proxy's client API: the routes of the key–value machine, forwarded unchanged. The machine's own mapping
 * classifies each request as a read or a write, so a read-only transaction is a read.
 */
import type { Route } from '../kernel/model.ts';
import type { WireRequest } from '../../harness/contract/wire.ts';
import { keyValueRoutes } from '../machines/http.ts';
import type { ProxyProtocol } from './messages.ts';

type MachineRoute = (typeof keyValueRoutes)[number];

/** Rebuilds a request's path from its route and parameters. */
function pathOf({ path }: MachineRoute, params: Readonly<Record<string, string>>): string {
  return path.replace(/:(\w+)/g, (_, name: string) => encodeURIComponent(params[name] ?? ''));
}

function forwardingRoute(route: MachineRoute): Route<ProxyProtocol> {
  const { method, path, schema, meaning, example } = route;
  return {
    method,
    path,
    ...(schema && { schema }),
    meaning,
    example,
    toRequest: (input) => {
      const parsed = route.toRequest(input);
      if (parsed.type === 'malformed') return parsed;
      const { requestId, body } = input;
      const request: WireRequest = {
        method,
        path: pathOf(route, input.params),
        ...(requestId !== undefined && { requestId }),
        ...(method === 'POST' && { body }),
      };
      return { type: 'pass-on', isRead: parsed.type === 'query', request };
    },
  };
}

export const routes: readonly Route<ProxyProtocol>[] = keyValueRoutes.map(forwardingRoute);
