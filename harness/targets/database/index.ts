/** The registry of built-in databases. */
import type { Database } from './database.ts';
import { etcd } from './etcd/index.ts';
import { mariadb } from './mariadb/index.ts';
import { postgresql } from './postgresql/index.ts';
import { redis } from './redis/index.ts';

/** Erases the connection type. This is sound because a definition only ever receives its own connections. */
function anyConnection<Connection>(database: Database<Connection>): Database {
  return database as unknown as Database;
}

export const databases: readonly Database[] = [
  anyConnection(redis),
  anyConnection(etcd),
  anyConnection(postgresql),
  anyConnection(mariadb),
];

/** The built-in database that `--system` names, if any. */
export function databaseOf(given: string): Database | undefined {
  return databases.find(({ name }) => name === given.toLowerCase());
}
