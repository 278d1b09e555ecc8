/** The registry of built-in databases. */
import type { RoleClient } from '../deployment/deployment.ts';
import type { Database, DatabaseNode, Status } from './database.ts';
import { etcd } from './etcd/index.ts';
import { mariadb } from './mariadb/index.ts';
import { postgresql } from './postgresql/index.ts';
import { redis } from './redis/index.ts';
import simulatedDatabases from './simulatedDatabases.ts';

/** Methods may declare narrower parameters. That is sound here: a definition only receives its own connections. */
interface AnyDatabase extends Omit<Database, 'isOpen' | 'status' | 'operations'> {
  isOpen?(connection: unknown): boolean;
  status?(connection: unknown, node: DatabaseNode): Promise<Status>;
  readonly operations: RoleClient['operations'];
}

const builtIn: readonly AnyDatabase[] = [redis, etcd, postgresql, mariadb];

export const databases: readonly Database[] = builtIn;

/** Whether `sim` runs this built-in database. */
export function isSimulated({ name }: Database): boolean {
  return name in simulatedDatabases;
}

/** The built-in database that `--system` names, if any. */
export function databaseOf(given: string): Database | undefined {
  return databases.find(({ name }) => name === given.toLowerCase());
}
