/** The built-in API profiles, by the name of a model's API. */
import { routeOf } from '../../contract/routing.ts';
import type { ApiName, System, OptionValues } from '../../contract/system.ts';
import { transportOf } from '../../contract/transport.ts';
import { crdtProfile } from './crdt.ts';
import { escribirProfile } from './escribir.ts';
import { overGrpc } from './grpc.ts';
import { keyValueProfile } from './keyValue.ts';
import { operationsProfile } from './operations.ts';
import { quorumProfile, requestOptions } from './quorum.ts';
import { sqlProfile } from './sql.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../contract/apiProfile.ts';

export const profiles: Readonly<Record<ApiName, ApiProfile>> = {
  'key-value': keyValueProfile,
  sql: sqlProfile,
  quorum: quorumProfile,
  crdt: crdtProfile,
  operations: operationsProfile,
};

/**
 * The profiles that a third-party program may name as its API: those of the models, plus a few that no model uses.
 */
export const namedProfiles: Readonly<Record<string, ApiProfile>> = { ...profiles, escribir: escribirProfile };

type ModelApi = Pick<System, 'api' | 'servedApi' | 'routes' | 'servedRoutes' | 'leaderless'>;

/** The profile that clients use for a model: its API, over the transport that the options select. */
export function clientProfileOf(model: ModelApi, options: OptionValues): ApiProfile {
  const profile = apiProfileOf(model, options);
  return transportOf(options) === 'grpc' ? overGrpc(profile) : profile;
}

/**
 * The profile of a model's API, restricted to the routes that it serves, and without `leader` if it is leaderless.
 */
export function apiProfileOf(model: ModelApi, options: OptionValues): ApiProfile {
  const { leader, ...profile } = profiles[model.servedApi?.(options) ?? model.api];
  const routes = model.servedRoutes?.(options) ?? model.routes;
  const hasLeader = model.leaderless !== true;
  // Every host serves `GET /leader`, so the model determines whether there is a leader.
  const isServed = ([kind, { method, path }]: [string, ApiOperation]): boolean =>
    kind === 'leader'
      ? hasLeader
      : typeof routeOf(routes, { method, path: withoutTemplates(path) }) === 'object';
  const entries = Object.entries(profile.operations) as [ActionKind, ApiOperation][];
  return {
    ...profile,
    operations: Object.fromEntries(entries.filter(isServed)),
    options: model.api === 'quorum' ? requestOptions(options) : options,
    ...(hasLeader && leader !== undefined && { leader }),
  };
}

/** Fills the placeholders with a dummy value, giving a path that matches the same routes as a real request. */
function withoutTemplates(path: string): string {
  return path.split('?', 1)[0]?.replaceAll(/\{[^}]*\}/g, 'x') ?? path;
}
