/** What a format of recorded histories is: a name, a way to tell its files, and a reader into columns. */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import type { Reading } from '../columns/events.ts';
import type { History } from '../columns/history.ts';
import type { ByteSource } from './byteWindow.ts';
import type { OnBytes } from './fileBytes.ts';
import type { MappedTable, Mapping } from '../tables/mapping.ts';
import type { Row } from '../tables/table.ts';

export interface HistoryRead {
  readonly history: History;
  /** What was tolerated, a sentence each. */
  readonly warnings: readonly string[];
  /** Set where nobody knows when operations were invoked: then only the order inside each process means anything. */
  readonly isTimeless?: boolean;
  /** Set where times count something that nobody names, and no nanoseconds. */
  readonly hasOwnUnit?: boolean;
  /** Set where each client looked at a clock, which may differ from those of others. */
  readonly hasClocks?: boolean;
  /** Set where the times of events go back, though they are taken in the order of the file. */
  readonly isOutOfOrder?: boolean;
  /** Set where times are too coarse to order all events: the same history with only what they prove. */
  readonly looser?: () => History;
  /** What the tool that recorded the history checks, and why that is the default. */
  readonly claim?: { readonly levels: readonly Guarantee[]; readonly reason: string };
  /** Set if the workload is known to start with no keys. */
  readonly startsEmpty?: boolean;
  /** Set if a completion repeats the argument of a write, as in Jepsen, instead of holding a response. */
  readonly repeatsArguments?: boolean;
  /** The events marked `:seek-to-beginning? true`. */
  readonly rewinds?: ReadonlySet<number>;
  /** Set for a table: its cells, and how they were read. */
  readonly mapped?: MappedTable;
  /** The line of an event, from 1; without it every event stands on a line of its own. */
  readonly lineOf?: (index: number) => number;
}

export interface HistoryFormat {
  readonly name: string;
  readonly meaning: string;
  /** How the answers in such files are meant unless somebody says otherwise; the history that is read says so too. */
  readonly readings: readonly { readonly of: string; readonly reading: Reading }[];
  /** Whether such files leave open what registers hold at first: nil, or 0. */
  readonly leavesStartOpen?: boolean;
  /** Whether a file looks like it: its name, and its first bytes as Latin-1 text. */
  recognises(file: string, head: string): boolean;
  /** Reads a whole file; `mapping` is for tables. Throws UsageError or HistoryFileError for what is malformed. */
  read(file: string, onBytes?: OnBytes, mapping?: Mapping): HistoryRead;
  /** The uninterpreted rows of a file, if the format has named columns or fields. */
  readonly rows?: (file: string, source: ByteSource) => Iterable<Row>;
}
