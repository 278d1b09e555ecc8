/** Turns the `nodes` of a user's test into roles, each of which is started like a database. */
import type { OptionValues } from '../../contract/system.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { systemOf } from '../database/asSystem.ts';
import type { Database } from '../database/database.ts';
import { databases } from '../database/index.ts';
import type { Role } from '../database/roleNodes.ts';
import { optionsForWorkload, sizedFor } from '../modelOptions.ts';
import type { DatabaseName, DatabaseRole, ServerRole } from './defineTest.ts';
import { asStartFailure, guarded } from './guard.ts';
import type { LoadedTest } from './load.ts';

export interface DeclaredRole extends Omit<Role, 'options'> {
  /** Set for a built-in database, whose size is then fixed. Other roles use the test's options. */
  readonly options?: OptionValues;
}

/** Throws UsageError. */
export function declaredRoles({ test, folder }: LoadedTest): readonly DeclaredRole[] {
  const declared = test.nodes as Readonly<Record<string, ServerRole | DatabaseName | DatabaseRole>>;
  return Object.entries(declared).map(([name, role]) => {
    if (typeof role === 'string') return databaseRole(name, { system: role });
    if ('system' in role) return databaseRole(name, role);
    const { count = 1, port, programs = [] } = role;
    const { readySeconds } = test;
    const hooks = guarded(role, ['command', 'env', 'prepare', 'started'], asStartFailure);
    const server = {
      ...withoutClient,
      name,
      port,
      programs,
      workingDirectory: folder,
      readySeconds,
      ...hooks,
    };
    // The cast is safe because the hooks receive a `RoleNode`, which has every field of `TestNode`.
    return { name, count, database: server as unknown as Database };
  });
}

/** Without a client, a node is ready as soon as it listens. */
const withoutClient = { connect: () => Promise.resolve(null), operations: {} };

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
  return { name, database, count: size, options: sizedFor(model, options, size) };
}

/** Sizes the roles for a run with `nodes` nodes in total. `--nodes` changes the size of the last role. */
export function sizedRoles(
  declared: readonly DeclaredRole[],
  nodes: number,
  options: OptionValues,
): readonly Role[] {
  const before = countOf(declared.slice(0, -1));
  return declared.map((role, at) => ({
    options,
    ...role,
    ...(at === declared.length - 1 && { count: nodes - before }),
  }));
}

export function countOf(roles: readonly Pick<Role, 'count'>[]): number {
  return roles.reduce((sum, { count }) => sum + count, 0);
}
