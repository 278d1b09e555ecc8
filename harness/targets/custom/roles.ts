/** Turns the `nodes` of a user's test into the roles of a deployment. */
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { systemOf } from '../database/asSystem.ts';
import type { Database } from '../database/database.ts';
import { clientGroupOf, countOf, type ServerGroup } from '../database/deployment.ts';
import { databases } from '../database/index.ts';
import type { RoleNode } from '../deployment/deployment.ts';
import { optionsForWorkload, sizedFor } from '../modelOptions.ts';
import type { DatabaseName, DatabaseRole, ServerRole, TestNode } from './defineTest.ts';
import type { LoadedTest } from './load.ts';
import { guardedServer } from './serverGuard.ts';

export interface DeclaredRole extends ServerGroup {
  /** Set for a built-in database, whose size is then fixed. */
  readonly database?: Database;
}

/** What a test's functions receive. `TestNode` is the part that is public. */
export type NodeOfTest = RoleNode & TestNode;

/** Throws UsageError. */
export function declaredRoles({ test, folder }: LoadedTest): readonly DeclaredRole[] {
  const declared = test.nodes as Readonly<
    Record<string, ServerRole<NodeOfTest> | DatabaseName | DatabaseRole>
  >;
  const roles = Object.entries(declared).map(([name, role]): DeclaredRole => {
    if (typeof role === 'string') return databaseRole(name, { system: role });
    if ('system' in role) return databaseRole(name, role);
    const { count = 1, port, programs = [] } = role;
    const { readySeconds } = test;
    const hooks = guardedServer(role);
    const limit = readySeconds !== undefined && { readySeconds };
    const user = role.dropRoot === true && { dropRoot: true };
    return { name, count, server: { port, programs, workingDirectory: folder, ...limit, ...user, ...hooks } };
  });
  return roles.map((role) => (role.name === test.clients ? { ...role, servesClients: true } : role));
}

function databaseRole(name: string, { system, count, set = {} }: DatabaseRole): DeclaredRole {
  const database = choose('database', databases, system);
  const model = systemOf(database);
  const settings = Object.entries(set).map((pair) => pair.join('='));
  const options = optionsForWorkload(model, settings, database.workloads[0] ?? '');
  const required = database.nodesWith?.(options);
  if (required !== undefined && count !== undefined && count !== required)
    throw new UsageError(
      `with these options, ${system} needs a cluster size of ${required}, not ${count}: omit nodes.${name}.count`,
    );
  const size = count ?? required ?? database.nodesDefault;
  return {
    name,
    database,
    server: database,
    client: database,
    count: size,
    options: sizedFor(model, options, size),
  };
}

/** Sizes the roles for a run with `nodes` nodes in total. `--nodes` changes the size of the role that clients use. */
export function sizedRoles(declared: readonly DeclaredRole[], nodes: number): readonly DeclaredRole[] {
  const resized = clientGroupOf(declared);
  return declared.map((role) =>
    role === resized ? { ...role, count: nodes - fixedCountOf(declared) } : role,
  );
}

/** The number of nodes that `--nodes` does not change. */
export function fixedCountOf(declared: readonly DeclaredRole[]): number {
  return countOf(declared) - (clientGroupOf(declared)?.count ?? 0);
}
