/**
 * SQLite databases, each a file in memory. A restart or a snapshot keeps only the file, so results may not depend on the
 * state of a connection (see functions.ts and text.ts).
 */
import type { DatabaseSync } from 'node:sqlite';

export type Connection = DatabaseSync;
export type SqlValue = bigint | number | string | Uint8Array | null;

/** The file is limited to 4 MiB, because snapshots contain it. Pages are small, because most databases are. */
export const fileBytesMax = 4 * 1024 * 1024;
export const pageBytes = 1024;

/** All nodes use the same page size and limit, so a full file is full everywhere. */
const settings = `
  PRAGMA page_size = ${pageBytes};
  PRAGMA max_page_count = ${fileBytesMax / pageBytes};
  PRAGMA temp_store = MEMORY;`;

/** Opens a copy of a file's bytes, or an empty database. Its rows are arrays. It is closed when it is garbage collected. */
export function openDatabase(bytes: Uint8Array = new Uint8Array()): Connection {
  // Whatever lists the models imports this file, also in a browser.
  const sqlite = process.getBuiltinModule('node:sqlite');
  const connection = new sqlite.DatabaseSync(':memory:', {
    returnArrays: true,
    // Otherwise Node throws for an integer above 2^53, a name that it does not find, or both `:a` and `@a`. That would stop every node.
    readBigInts: true,
    allowUnknownNamedParameters: true,
    allowBareNamedParameters: false,
    // SQLite's own defaults. Cascading deletes would do work that work.ts does not count.
    enableForeignKeyConstraints: false,
    enableDoubleQuotedStringLiterals: true,
  });
  if (bytes.length > 0) connection.deserialize(bytes);
  connection.exec(settings);
  // Taking a snapshot gives an empty file its first page. Do so now, since bounds on work depend on the file's size.
  if (bytes.length === 0) connection.serialize();
  return connection;
}
