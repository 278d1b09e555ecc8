/** Everything needed to repeat a run; config.json of its folder. */
import type { Claim, Guarantee, OptionValues } from '../../nodes/kernel/model.ts';
import type { ScheduleEntry } from './schedule.ts';
import type { Submission } from './submission.ts';

/**
 * How nodes are connected: by links that can be cut. With `netns` there is no other way out for a node. Databases reach each
 * other by their addresses: with `netns` on a network that can be cut, with `loopback` on one that cannot.
 */
export const networkKinds = ['links', 'netns', 'loopback'] as const;
export type NetworkKind = (typeof networkKinds)[number];

/** What is known of a database beside its name, which stands in the place of the model. */
export interface TestedSystem {
  /** As `--system` takes it: the name, or the absolute folder where it is described. */
  readonly given: string;
  /** Of its servers; null where they do not say. */
  readonly version: string | null;
  readonly claim: Claim;
  /** The verdict depends on a spec or checkers in the user's file. */
  readonly hasOwnChecks?: true;
  /** The nodes of each role, if it has several roles. */
  readonly roles?: Readonly<Record<string, readonly string[]>>;
}

/** A program that was written for Maelstrom. */
export interface MaelstromProgram {
  /** A program; or the folder of a submission.json, which says how to run it. */
  readonly program: string;
  readonly isSubmission?: true;
  /** It was selected with `--bin`. */
  readonly isBin?: true;
  readonly args: readonly string[];
  /** Maelstrom's name of the workload. */
  readonly workload: string;
  readonly topology: string;
  /** The name of the challenge that was set. */
  readonly challenge?: string;
  /** Thresholds, as they were typed. */
  readonly failIf?: readonly string[];
  readonly claim: Claim;
}

export interface RunConfig {
  /** Version of this format. */
  readonly version: 1;
  readonly model: string;
  readonly workload: string;
  readonly nodes: number;
  readonly concurrency: number;
  /** Operations invoked per second over all clients, at most; null is as fast as they go. */
  readonly rate: number | null;
  /** Warm-up and faults; recovery, check and report follow. */
  readonly timeLimitSeconds: number;
  readonly faults: readonly string[];
  readonly faultIntervalSeconds: number;
  readonly seed: number;
  /** `netns`: each node in a network namespace of its own. */
  readonly network: NetworkKind;
  /** Each node sees only what it needs of this machine. Absent where it does not. */
  readonly sandbox?: true;
  /** The name of a network (harness/latency): how long messages travel between nodes. As fast as they can when absent. */
  readonly latency?: string;
  readonly options: OptionValues;
  /** The level to judge against instead of the claimed one. */
  readonly guarantee: Guarantee | null;
  readonly bug: string | null;
  readonly schedule: readonly ScheduleEntry[];
  /** The file that it was read from; absent when it was drawn from the seed. */
  readonly scheduleFile?: string;
  /** The name of the directed test that was run, instead of random operations and faults. */
  readonly test?: string;
  /** The program that was run, if it is not the model itself. */
  readonly submission?: Submission;
  /** The database that was run, if it was one. */
  readonly system?: TestedSystem;
  readonly maelstrom?: MaelstromProgram;
}
