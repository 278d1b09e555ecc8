/**
 * Decides once for each node whether it has the route of a lookup. A 404 without JSON may mean a missing key or a missing route.
 * Most nodes settle that by returning a value, but an empty replica never does. It has the route if all of this holds:
 *
 * - Another node serves the lookup, so the request is right.
 * - Its 404 is the one that such a node gives for a missing key, if any has given one.
 * - It treats an unknown path differently: with another response, or with other methods in reply to OPTIONS.
 *
 * These requests are not part of the history. Behind a proxy, replicaSurvey.ts decides instead.
 */
import type { NodeId } from '../base/ids.ts';
import { routeName, type NodeResponse } from '../client/client.ts';
import type { ClientPool } from '../client/clientPool.ts';
import { lookupKinds } from '../client/responses.ts';
import type { ActionKind } from '../contract/action.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';
import { fingerprint, unknownPath } from './preflight/unknownPath.ts';

type Answer = NodeResponse['outcome'];

export interface RouteCheckOptions {
  readonly port: { readonly nowNs: number };
  readonly requests: BackgroundRequests;
  readonly timeoutMs: number;
  readonly clients: Pick<ClientPool, 'addRoute'>;
}

/** One kind of lookup at one node. */
interface Route {
  readonly kind: ActionKind;
  isServed: boolean;
  isDecided: boolean;
  /** Its latest 404 without JSON. */
  notFound?: NodeResponse;
  /** How many of those it gave while another node served the lookup, since it was last asked. */
  misses: number;
}

/** A replica that only lags soon returns a value, and is then asked nothing. */
const missesBeforeAsking = 10;
/** A node that is unavailable gives these for any path. */
const unavailableStatuses: readonly number[] = [429, 502, 503, 504];

export class RouteCheck {
  private readonly options: RouteCheckOptions;
  private readonly routes = new Map<string, Route>();
  private isUrgent = false;

  constructor(options: RouteCheckOptions) {
    this.options = options;
  }

  onResponse(response: NodeResponse): void {
    const { node, action, outcome, isOk } = response;
    if (!lookupKinds.has(action.kind)) return;
    const name = routeName(node, action.kind);
    const route = this.routes.get(name) ?? {
      kind: action.kind,
      isServed: false,
      isDecided: false,
      misses: 0,
    };
    this.routes.set(name, route);
    route.isServed ||= isOk;
    if (outcome.status !== 404 || outcome.body !== undefined) return;
    route.notFound = response;
    this.consider(route);
  }

  /** Stops waiting for values, since the final reads are next. */
  settle(): void {
    this.isUrgent = true;
    for (const route of this.routes.values()) this.consider(route);
  }

  private consider(route: Route): void {
    const { kind, isServed, isDecided, notFound } = route;
    if (isServed || isDecided || notFound === undefined) return;
    const served = [...this.routes.values()].filter((other) => other.isServed && other.kind === kind);
    if (served.length === 0) return;
    route.misses++;
    if (route.misses < missesBeforeAsking && !this.isUrgent) return;
    route.misses = 0;
    const missingKeys = served.flatMap((other) => other.notFound ?? []).map(withoutKey);
    if (missingKeys.length > 0 && !missingKeys.includes(withoutKey(notFound))) return;
    this.compareWithUnknownPath(notFound, (hasRoute) => {
      route.isDecided = true;
      if (hasRoute) this.options.clients.addRoute(notFound.node, kind);
    });
  }

  private compareWithUnknownPath(notFound: NodeResponse, decide: (hasRoute: boolean) => void): void {
    const { node, request, outcome } = notFound;
    const unknown = { ...request, path: unknownPath.request.path };
    this.ask(node, unknown, (answer) => {
      if (fingerprint(unknown, answer) !== fingerprint(request, outcome)) return decide(true);
      // A framework has one page for both, as with Flask's abort(404). A handwritten server may not expect OPTIONS.
      if (outcome.raw?.text.startsWith('<') !== true) return decide(false);
      this.askIfAllowed(node, request, (isAllowed) => {
        if (!isAllowed) return decide(false);
        this.askIfAllowed(node, unknown, (isAllowedAnywhere) => decide(!isAllowedAnywhere));
      });
    });
  }

  private askIfAllowed(
    node: NodeId,
    { method, path }: WireRequest,
    then: (isAllowed: boolean) => void,
  ): void {
    this.ask(node, { method: 'OPTIONS', path }, ({ raw }) => then(raw?.allow?.includes(method) === true));
  }

  /** Without a clear answer nothing is decided, and further misses ask again. */
  private ask(node: NodeId, request: WireRequest, then: (answer: Answer) => void): void {
    const { port, requests, timeoutMs } = this.options;
    const onOutcome = (outcome: WireOutcome): void => {
      if (outcome.kind === 'answer' && !unavailableStatuses.includes(outcome.status)) then(outcome);
    };
    requests.request({ purpose: `route ${node}`, node, request, timeoutMs, onOutcome }, port.nowNs);
  }
}

/** The fingerprint of a 404 that may name its key. */
function withoutKey({ action, request, outcome }: NodeResponse): string {
  const key = 'key' in action ? action.key : '';
  const words = (outcome.raw?.text ?? '').split(/[^\w-]+/).filter((word) => word !== key);
  return fingerprint(request, { ...outcome, raw: { text: words.join(' ') } });
}
