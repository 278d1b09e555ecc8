/** An assignment's statement as data: what a search may do to a program, and what the program promises in return. */
import type { OptionValues } from './system.ts';

/** The name of the search among the directed tests. */
export const searchName = 'search';

/** A `partition` cuts links in both directions, and `one-way` in one. */
export type SearchFault = 'partition' | 'one-way' | 'pause' | 'kill' | 'clock' | 'slow';

export type RequestLevel = 'ONE' | 'QUORUM' | 'ALL';

/** As in schemas/rubric.schema.json, which describes each field. */
export interface Conditions {
  readonly runs?: number;
  readonly data?: 'register' | 'causal' | 'counter' | 'log';
  readonly overlap?: number;
  readonly faults?: readonly SearchFault[];
  readonly killedMax?: number;
  readonly delayMaxMs?: number;
  readonly levels?: readonly RequestLevel[];
  readonly options?: readonly OptionValues[];
  readonly sizes?: Sizes;
}

/** The greatest sizes of a run. */
export interface Sizes {
  readonly updates: number;
  readonly backlog: number;
  readonly keys?: number;
  readonly keyLength?: number;
  readonly value?: number;
  readonly quietSeconds?: number;
}

export type RuleName =
  | 'answered'
  | 'served'
  | 'recovers'
  | 'refused'
  | 'stored'
  | 'written'
  | 'own-writes'
  | 'fresh'
  | 'monotonic'
  | 'delivered'
  | 'repaired'
  | 'agreed'
  | 'logged'
  | 'clocks';

/** A rule over the history (checkers/promises), and when it applies. */
export interface StatedPromise {
  readonly rule: RuleName;
  readonly of?: 'read' | 'update';
  readonly levels?: readonly RequestLevel[];
  readonly nodes?: number;
  readonly seconds?: number;
  readonly after?: readonly SearchFault[];
  readonly unless?: readonly SearchFault[];
}

export interface ItemPromise extends StatedPromise {
  /** The id of the rubric's item that pays if it is broken. */
  readonly item: string;
}

/** All that a search needs. Its runs do not depend on `promises`, so a command that repeats one needs only those that broke. */
export interface Statement extends Conditions {
  /** The directed tests whose operations runs may play. */
  readonly tests?: readonly string[];
  /** The deadlines after which the nodes' copies are read, in seconds. */
  readonly deadlines: readonly number[];
  /** How long a client waits for a response, and how long it retries, in seconds. */
  readonly patience: number;
  readonly promises: readonly ItemPromise[];
  /** Real processes play the run that the seed draws, as the simulator does. By default they only get overlapping clients. */
  readonly drawsRealRuns?: true;
}
