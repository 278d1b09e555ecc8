/** The registry of built-in databases. */
import type { RoleClient } from '../deployment/deployment.ts';
import type { Database, DatabaseNode, Status } from './database.ts';
import simulatedDatabases from './simulatedDatabases.ts';

/** Methods may declare narrower parameters. That is sound here: a definition only receives its own connections. */
interface AnyDatabase extends Omit<Database, 'isOpen' | 'status' | 'operations'> {
  isOpen?(connection: unknown): boolean;
  status?(connection: unknown, node: DatabaseNode): Promise<Status>;
  readonly operations: RoleClient['operations'];
}

const builtIn: readonly AnyDatabase[] = Object.values(simulatedDatabases);

export const databases: readonly Database[] = builtIn;

/** The built-in database that `--system` names, if any. */
export function databaseOf(given: string): Database | undefined {
  return databases.find(({ name }) => name === given.toLowerCase());
}
