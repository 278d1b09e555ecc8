/** A history format: its name, how its files are recognised, and a reader. */
import type { Json } from '../../base/json.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import type { Reading } from '../columns/events.ts';
import type { History } from '../columns/history.ts';
import type { ByteSource } from './byteWindow.ts';
import type { OnBytes } from './fileBytes.ts';
import type { MappedTable, Mapping } from '../tables/mapping.ts';
import type { Row } from '../tables/table.ts';
import type { Unchecked } from './unchecked.ts';

/** What a Kafka history says about its consumers outside the values of its events. */
export interface ConsumerMarks {
  /** The events marked `:seek-to-beginning? true`. */
  readonly rewinds: ReadonlySet<number>;
  /** The `:rebalance-log` of each event that has one. */
  readonly rebalances: ReadonlyMap<number, Json>;
}

export interface HistoryRead {
  readonly history: History;
  /** Irregularities that were tolerated, one sentence each. */
  readonly warnings: readonly string[];
  /** Set if something that may be an operation could not be read: where, as in `a.log:5, 9`. */
  readonly skipped?: string;
  /** An ignored field of the events that may be a time to live. */
  readonly lifetime?: string | undefined;
  /** Set if invocation times are missing, so that only the order within each process is known. */
  readonly isTimeless?: boolean;
  /** Set if times have an unknown unit instead of nanoseconds. */
  readonly hasUnknownUnit?: boolean;
  /** Set if times come from wall clocks, which may differ between clients. */
  readonly hasWallClocks?: boolean;
  /** Set if events are taken in file order although their times go backwards: the one of `warnings` that says so. */
  readonly outOfOrderWarning?: string;
  /** Set if timestamps tie. Returns the same history with only the order that they prove. */
  readonly looser?: () => History;
  /** The levels that the recording tool checks, and the reason to show for making them the default. */
  readonly claim?: { readonly levels: readonly Guarantee[]; readonly reason: string };
  /** Set if the workload is known to start with no keys. */
  readonly startsEmpty?: boolean;
  /** Set if the store's results show that Knossos checked it, so that its conventions are stated. */
  readonly isForKnossos?: boolean;
  /** Set if a completion repeats the argument of a write, as in Jepsen, instead of holding a response. */
  readonly repeatsArguments?: boolean;
  /** Set if the format has a place for these marks, even if the file has none. */
  readonly consumerMarks?: ConsumerMarks;
  /** Set for a table: its cells, and how they were read. */
  readonly mapped?: MappedTable;
  /** The 1-based line of an event. By default, each event has its own line. */
  readonly lineOf?: (index: number) => number;
}

export interface HistoryFormat {
  readonly name: string;
  readonly meaning: string;
  /** The default interpretation of responses, for `--list`. */
  readonly readings: readonly { readonly of: string; readonly reading: Reading }[];
  /** Whether registers in such files may start at either nil or 0. */
  readonly allowsInitialZero?: boolean;
  /** Whether a file appears to have this format, given its name and its first bytes as Latin-1. */
  recognises(file: string, head: string): boolean;
  /**
   * Reads a whole file. `mapping` applies to tables. Throws UsageError or HistoryFileError if the file is malformed.
   */
  read(file: string, onBytes?: OnBytes, mapping?: Mapping): HistoryRead;
  /** The uninterpreted rows of a file, if the format has named columns or fields. */
  readonly rows?: RowsOf;
}

export type RowsOf = (
  file: string,
  bytes: ByteSource,
  unchecked?: Unchecked,
  given?: Mapping,
) => Iterable<Row>;
