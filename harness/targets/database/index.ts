/** The registry of built-in databases, and the loader for users' definitions. */
import { existsSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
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

const entries = ['index.js', 'index.mjs', 'index.cjs'];

/** The built-in database that `--system` names, or the definition at that path; undefined if neither exists. */
export function databaseOf(given: string): Database | undefined {
  const known = databases.find(({ name }) => name === given.toLowerCase());
  if (known !== undefined || !existsSync(given)) return known;
  const files = statSync(given).isDirectory() ? entries.map((name) => join(given, name)) : [given];
  const file = files.find((path) => existsSync(path));
  if (file === undefined)
    throw new UsageError(`${given} contains no database definition; expected one of ${entries.join(', ')}`);
  return checked(described(resolve(file)), file);
}

/** Loads CommonJS or ESM. Commands are compiled to CommonJS, where `import()` would not find the file. */
function described(file: string): unknown {
  try {
    const loaded = createRequire(file)(file) as { readonly default?: unknown };
    return loaded.default ?? loaded;
  } catch (error) {
    throw new UsageError(`${file} cannot be loaded: ${(error as Error).message}`);
  }
}

const needed = ['name', 'port', 'workloads', 'claim', 'command', 'connect', 'close', 'operations'] as const;

function checked(value: unknown, file: string): Database {
  const members = (value ?? {}) as Partial<Database>;
  const missing = needed.filter((member) => members[member] === undefined);
  if (missing.length > 0)
    throw new UsageError(
      `${file} must export a database definition as its default export; missing fields: ${missing.join(', ')}`,
    );
  return { summary: members.name ?? '', nodesDefault: 1, programs: [], ...members } as Database;
}
