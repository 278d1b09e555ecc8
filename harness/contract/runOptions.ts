/** The options, progress events and result of `runTest`. */
import type { RunConfig } from './config.ts';
import type { Op } from './event.ts';
import type { Explanation, Row } from './explanation.ts';
import type { Language } from './language.ts';
import type { Phrase } from './messages/message.ts';
import type { Results } from './results.ts';
import type { RunView } from './runView.ts';

/** A number of clients, or a multiple of the number of nodes, such as `2n`. */
export type Concurrency = number | `${number}n`;

/** Selects a reference model. Shared by every command that runs one. */
export interface ModelSettings {
  /** A reference model, such as `raft`. */
  readonly model?: string;
  /** Options of the system under test, each as `name=value`. */
  readonly set?: readonly string[];
  /** A planted bug of the model. */
  readonly bug?: string;
}

/** The flags of `ordeal jepsen`, in camel case. A missing field takes its default. */
export interface RunSettings extends ModelSettings {
  /** A folder with a submission.json. */
  readonly submission?: string;
  /** A file to use instead of the folder's submission.json. Its adapter is trusted. */
  readonly manifest?: string;
  /** JSON that overrides fields of the submission.json. */
  readonly rules?: string;
  /** A built-in database, or the path of a test or system definition. */
  readonly system?: string;
  /** A program that speaks Maelstrom's protocol. */
  readonly maelstrom?: string;
  /** Like `maelstrom`, but with Maelstrom's own faults: none by default, and partitions that always drop messages. */
  readonly bin?: string;
  /** Command-line arguments of the Maelstrom program. */
  readonly args?: readonly string[];
  readonly topology?: string;
  /** A Gossip Glomers challenge, such as `3c`. */
  readonly challenge?: string;
  /** Thresholds on Maelstrom traffic, such as `msgs-per-op>30`. */
  readonly failIf?: readonly string[];
  readonly latencyDist?: string;

  readonly workload?: string;
  /** A directed test, or a function as `FILE:NAME`, to run instead of random operations and faults. */
  readonly test?: string;
  /** The folder that `FILE` is relative to. Default: the working directory. */
  readonly testFolder?: string;
  readonly nodes?: number;
  readonly concurrency?: Concurrency;
  /** Operations per second, or 0 for no limit. */
  readonly rate?: number;
  /** Seconds of warm-up and faults. Recovery and checking follow. */
  readonly timeLimit?: number;
  /** Comma-separated fault names, `all` or `none`. */
  readonly faults?: string;
  /** Mean seconds between faults. */
  readonly faultInterval?: number;
  /** A `disk` fault keeps some unsynced sectors and loses others. */
  readonly tornWrites?: boolean;
  /** Allows built-in faults on the `hosts` of a test. */
  readonly hostFaults?: boolean;
  /** A file with a fault schedule. */
  readonly schedule?: string;
  readonly seed?: number;
  /** The number of runs. Their seeds are consecutive from `seed`, or random if it is not set. */
  readonly repeat?: number;
  /** `links`, `netns`, or `loopback` for databases. */
  readonly network?: string;
  readonly sandbox?: boolean;
  /** Network delay between nodes, such as `10ms`. */
  readonly latency?: string;
  /** The guarantee to check instead of the claimed one. */
  readonly guarantee?: string;
  /** Where the run folder is created. Default: `runs`. */
  readonly out?: string;
  /** The language of the report and of the explanation. Results are in English. Default: `en`. */
  readonly language?: Language;
}

type OrUndefined<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

/** Like `RunSettings`, but also accepts arrays and objects where the command line takes strings. */
export interface RunTestOptions extends OrUndefined<Omit<RunSettings, 'set' | 'faults' | 'rules'>> {
  /** Options of the system under test: `{ reads: 'leader' }` or `['reads=leader']`. */
  readonly set?: Readonly<Record<string, string | number>> | readonly string[] | string | undefined;
  /** Fault names, `all` or `none`. */
  readonly faults?: readonly string[] | string | undefined;
  /** Overrides fields of the submission.json. */
  readonly rules?: Readonly<Record<string, unknown>> | string | undefined;
  /** Ends the run early: faults are healed, and the history so far is checked. */
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((progress: RunProgress) => void) | undefined;
}

/** The output of `ordeal jepsen --json`: results.json plus the absolute path of the run folder. */
export interface RunResult extends Results {
  readonly folder: string;
}

/** Progress events, in the order in which they occur. `status` repeats about ten times a second. */
export type RunProgress =
  | {
      readonly kind: 'planned';
      readonly config: RunConfig;
      readonly folder: string;
      /** Set if this run replaces the last one planned, which was disturbed or on another network. That one is never `checked`. */
      readonly whyRestarted?: Phrase;
    }
  | { readonly kind: 'status'; readonly view: RunView }
  | { readonly kind: 'fault'; readonly op: Op }
  | { readonly kind: 'checking' }
  | Checked;

/** The user's settings, and what a command asks of the run besides. */
export interface WorkerSettings extends RunSettings {
  /** The results get `simCommand`, which takes another process to find. */
  readonly suggestsSim?: true;
}

/** Sent even when the run folder could not be written, in which case the run then fails. */
export interface Checked {
  readonly kind: 'checked';
  readonly result: RunResult;
  /** Describes the violation, if one was found. */
  readonly explanation: Explanation | undefined;
  /** The situation in which the result's `internalFailure` was seen. */
  readonly situation?: Row;
  readonly interrupted: boolean;
}

/** `1n` to `40n`, which stays within `runLimits` for the largest cluster. */
export const perNodeConcurrency = /^([1-9]|[1-3]\d|40)n$/;

/** Inclusive bounds of the numeric settings. Durations must be greater than 0. */
export const runLimits = {
  nodes: [1, 25],
  concurrency: [1, 1000],
  rate: [0, 1_000_000],
  /** Users retype seeds, so they are limited to nine digits. */
  seed: [0, 999_999_999],
  repeat: [1, 100_000],
  timeLimit: 86_400,
  faultInterval: 3600,
} as const;
