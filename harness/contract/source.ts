/** What a simulated run executed of a user's own files. File names are relative to the program's folder. */
import type { Json } from '../base/json.ts';

export interface Place {
  readonly file: string;
  readonly line: number;
  /** The function. One without a name may have a number, as in `<12>`. Otherwise it is empty, as at the top level. */
  readonly name: string;
}

/** The code behind one message. */
export interface SendSite {
  /** The calls in progress, the innermost first. They continue with those that started the thread or task. */
  readonly calls: readonly Place[];
  /** The last statement, usually a `return`, of the other functions that had just run. The latest comes first. */
  readonly before: readonly Place[];
}

/** A message between nodes. Apart from `site`, the fields are those of its `MessageRecord`. */
export interface SourcedMessage {
  readonly from: string;
  readonly to: string;
  readonly sentNs: number;
  readonly message: Json;
  /** An index into `sites`. */
  readonly site: number;
}

/** One execution of a statement: the node's monotonic time, and how many statements its process had run. */
export type StatementMoment = readonly [atUs: number, count: number];

export interface SourcedResponse {
  readonly node: string;
  /** When the client received it. */
  readonly timeNs: number;
  readonly site: number;
  /** The last statement of the handler behind it, if that is known. */
  readonly handler?: StatementMoment;
}

export interface SourcedError {
  /** A failed call was `caught`, or any error `crashed` the node. */
  readonly kind: 'caught' | 'crashed';
  readonly node: string;
  readonly timeNs: number;
  /** Such as `ConnectionRefusedError`. */
  readonly error: string;
  /** The handler, if there is one, and then where the error came from, the innermost call first. */
  readonly places: readonly Place[];
}

/** An exception that ended a thread, a task or a callback, but not the node. The program need not have printed it. */
export interface UncaughtError {
  readonly node: string;
  readonly timeNs: number;
  readonly error: string;
  readonly message: string;
  /** Such as `node.py:12`. Empty if it is unknown. */
  readonly place: string;
}

/** What the node's other threads ran of the program while one was interrupted. An assignment to a local does not count as one. */
export type Meanwhile = 'same-assignment' | 'other-lines';

/** The simulator stopped a thread where the program does not wait. */
export interface Interruption {
  readonly node: string;
  readonly timeNs: number;
  /** The innermost call first. */
  readonly places: readonly Place[];
  /** Absent if nothing ran, or if the thread never went on. */
  readonly meanwhile?: Meanwhile;
}

/** What one thread or task ran at one instant. A JavaScript program has one thread. `path` is an index into `paths`. */
export type Turn = readonly [node: string, timeNs: number, thread: number, path: number];

/** The limit for one path. */
export const turnLinesMax = 300;

export interface RanStatement extends Place {
  /** Where the program called the function, or started its thread or task. */
  readonly caller?: Place | undefined;
}

export interface Turns {
  readonly statements: readonly RanStatement[];
  /** Each has indexes into `statements`, in the order in which they first ran. */
  readonly paths: readonly (readonly number[])[];
  /** Sorted by time. */
  readonly all: readonly Turn[];
}

/** The lines around all places in one file. */
export interface Excerpt {
  readonly file: string;
  readonly lines: readonly (readonly [line: number, text: string])[];
}

/** How many lines an excerpt has on each side of a place. */
export const contextLines = 3;

export interface SourceTrace {
  readonly sites: readonly SendSite[];
  readonly messages: readonly SourcedMessage[];
  readonly responses: readonly SourcedResponse[];
  readonly errors: readonly SourcedError[];
  readonly uncaught?: readonly UncaughtError[];
  readonly interruptions?: readonly Interruption[];
  readonly turns?: Turns;
  readonly excerpts: readonly Excerpt[];
}

/** One thing that the program did on the way to a failure. */
export interface KeyLine extends SendSite {
  /** Such as `n1 crashed with KeyError`. */
  readonly what: string;
}

/** Which statements of a file ran, on any node. */
export interface FileStatements {
  readonly file: string;
  /** Where each statement starts, in ascending order. */
  readonly lines: readonly number[];
  /** For each statement, `1` if it ran and otherwise `0`. */
  readonly ran: string;
}

/** The statements of a file that no seed ran. */
export interface NeverRan {
  readonly file: string;
  /** How many the file has. */
  readonly statements: number;
  /** The line of each that never ran, in groups of consecutive statements. */
  readonly lines: readonly (readonly number[])[];
}
