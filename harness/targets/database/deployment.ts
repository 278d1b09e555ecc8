/** Describes servers that have an address each as a deployment: a database, or the roles of a user's test. Pure. */
import type { OptionValues } from '../../contract/system.ts';
import {
  nodesAfter,
  readyMsOf,
  type Deployment,
  type Hooks,
  type Role,
  type RoleClient,
  type RoleNode,
} from '../deployment/deployment.ts';
import type { Database } from './database.ts';

/** What a built-in database may have besides the public fields of a `Database`. */
export type ServerNeeds = Pick<Role, 'dropRoot' | 'initialize'>;

/** How to run one kind of server. Every `Database` is one. */
export interface Server
  extends
    Hooks,
    ServerNeeds,
    Pick<Database, 'programs' | 'readySeconds' | 'first' | 'workingDirectory' | 'syncsInstantly' | 'url'> {
  /** A worker has none. */
  readonly port?: number | undefined;
  command(node: RoleNode): readonly string[];
  env?(node: RoleNode): Readonly<Record<string, string>>;
}

export interface ServerGroup extends Pick<Role, 'name' | 'options' | 'client'> {
  readonly server: Server;
  readonly count: number;
  /** Set for the group that clients use. Default: the last one that has a port. */
  readonly servesClients?: boolean;
}

export function databaseDeployment(database: Database, count: number, options: OptionValues): Deployment {
  return serversDeployment([{ name: database.name, server: database, client: database, count }], options);
}

export function clientGroupOf<Group extends ServerGroup>(groups: readonly Group[]): Group | undefined {
  return (
    groups.find(({ servesClients }) => servesClients) ??
    groups.findLast(({ server }) => server.port !== undefined)
  );
}

/** The groups start in the order given. */
export function serversDeployment(
  groups: readonly ServerGroup[],
  options: OptionValues,
  client?: RoleClient,
): Deployment {
  const placed = groups.map((group, at) => ({ group, role: roleOf(group, countOf(groups.slice(0, at))) }));
  return {
    roles: placed.map(({ role }) => role),
    startOrder: placed.flatMap(({ group: { server, count }, role }) => {
      const [nodes, { first = count }] = [role.members.map(({ node }) => node), server];
      return [nodes.slice(0, first), nodes.slice(first)].filter(({ length }) => length > 0);
    }),
    clientRole: clientGroupOf(groups)?.name ?? '',
    client,
    peering: 'direct',
    options,
    keepsData: false,
  };
}

export function countOf(groups: readonly Pick<ServerGroup, 'count'>[]): number {
  return groups.reduce((sum, { count }) => sum + count, 0);
}

function roleOf({ name, server, count, options, client }: ServerGroup, before: number): Role {
  const { port, programs, workingDirectory } = server;
  return {
    ...{ name, options, programs, client },
    members: nodesAfter(before, count).map((node) => ({ node, port: port ?? 0 })),
    readyMs: readyMsOf(server),
    dropRoot: server.dropRoot,
    initialize: server.initialize,
    readyWhen: port === undefined ? 'runs' : 'accepts',
    url: server.url?.bind(server),
    program: (_, node) => ({
      command: server.command(node),
      knowsPort: true,
      syncsInstantly: server.syncsInstantly,
      env: server.env?.(node) ?? {},
      ...(workingDirectory !== undefined && { workingDirectory }),
    }),
    hooks: server,
  };
}
