/**
 * SQLite databases, each an in-memory file in a WebAssembly module that is loaded once per process. That memory is
 * not garbage collected, and a core is not notified when it is dropped. So only a few databases stay open, and the
 * least recently used is serialized and closed until it is needed again. Connection state can thus vanish at any
 * time, and results may depend only on the file (see functions.ts and text.ts).
 */
import type { Database as Connection, SqlJs, SqlJsValue as SqlValue } from 'sql.js/dist/sql-wasm-inline.js';
import { assert } from '../../../harness/base/assert.ts';

export type { Connection, SqlValue };

let sqlite: SqlJs | null = null;

/** Must complete before the first database is used. Loads about 700 kB, so it is imported only on demand. */
export async function loadSqlite(): Promise<void> {
  if (sqlite !== null) return;
  const { default: initialise } = await import('sql.js/dist/sql-wasm-inline.js');
  // Disable sql.js's extension functions, which are not part of SQLite.
  sqlite = await initialise({ useOldExtensionFunctions: false });
}

/** The file is limited to 4 MiB, because snapshots contain it. Pages are small, because most databases are. */
export const fileBytesMax = 4 * 1024 * 1024;
export const pageBytes = 1024;

/**
 * All nodes use the same page size and limit, so a full file is full everywhere. The other settings save work: the
 * file is in memory, so it never has to survive a crash.
 */
const settings = `
  PRAGMA page_size = ${pageBytes};
  PRAGMA max_page_count = ${fileBytesMax / pageBytes};
  PRAGMA journal_mode = MEMORY;
  PRAGMA temp_store = MEMORY;
  PRAGMA synchronous = OFF;`;

/** The maximum number of open databases. Larger than any simulated cluster. */
const openMax = 32;

/** The open databases, least recently used first (a Set preserves insertion order). */
const openFiles = new Set<DatabaseFile>();

export class DatabaseFile {
  private bytes: Uint8Array | null;
  private connection: Connection | null = null;

  /** Creates a database from a file's bytes, or an empty one. */
  constructor(bytes: Uint8Array | null = null) {
    this.bytes = bytes;
  }

  /** Returns a connection for immediate use. Do not keep it, because it may be closed later. */
  open(): Connection {
    openFiles.delete(this);
    openFiles.add(this);
    if (this.connection !== null) return this.connection;
    assert(sqlite !== null, 'SQLite is loaded before the first node is created (NodeModel.prepare)');
    this.connection = new sqlite.Database(this.bytes);
    this.connection.run(settings);
    this.bytes = null;
    for (const leastRecent of openFiles) {
      if (openFiles.size <= openMax) break;
      leastRecent.close();
    }
    return this.connection;
  }

  /** Serializes the database and closes its connection until the next `open`. No transaction may be open. */
  close(): void {
    openFiles.delete(this);
    if (this.connection === null) return;
    this.bytes = this.connection.export();
    this.connection.close();
    this.connection = null;
  }

  content(): Uint8Array {
    return this.bytes ?? this.open().export();
  }
}
