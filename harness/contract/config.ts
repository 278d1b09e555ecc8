/** Everything needed to reproduce a run, stored as config.json in its folder. */
import type { Claim } from './claim.ts';
import type { FailoverDemand } from './failover.ts';
import type { Guarantee } from './guarantee.ts';
import type { OptionValues } from './system.ts';
import type { ScheduleEntry } from './schedule.ts';
import type { Submission } from './submission.ts';

/**
 * How nodes are connected. `links` can be cut, and `netns` also prevents nodes from bypassing them. Databases connect
 * to each other directly by address, so their network can be cut with `netns` but not with `loopback`.
 */
export const networkKinds = ['links', 'netns', 'loopback'] as const;
export type NetworkKind = (typeof networkKinds)[number];

/** Details of a database under test. Its name is stored in `model`. */
export interface TestedSystem {
  /** The argument of `--system`: a name, or the absolute path of the folder that defines it. */
  readonly given: string;
  /** The server version, or null if the servers do not report one. */
  readonly version: string | null;
  readonly claim: Claim;
  /** The verdict depends on a spec or checkers in the user's file. */
  readonly hasOwnChecks?: true;
  /** The user allowed faults on the test's hosts. */
  readonly hostFaults?: true;
  /** The nodes of each role, if it has several roles. */
  readonly roles?: Readonly<Record<string, readonly string[]>>;
}

/** A program that was written for Maelstrom. */
export interface MaelstromProgram {
  /** The program, or a folder whose submission.json describes how to run it. */
  readonly program: string;
  readonly isSubmission?: true;
  /** Its submission.json claims that it survives crashes. */
  readonly isDurable?: true;
  /** It also claims that it survives power loss. */
  readonly survivesPowerLoss?: true;
  /** It was selected with `--bin`. */
  readonly isBin?: true;
  readonly args: readonly string[];
  /** Maelstrom's name for the workload. */
  readonly workload: string;
  readonly topology: string;
  /** The name of the selected challenge. */
  readonly challenge?: string;
  /** Thresholds, as given on the command line. */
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
  /** Maximum invocations per second across all clients, or null for no limit. */
  readonly rate: number | null;
  /** Covers warm-up and faults. Recovery, checking and reporting follow. */
  readonly timeLimitSeconds: number;
  readonly faults: readonly string[];
  readonly faultIntervalSeconds: number;
  /** Set if the generated power losses tear writes. */
  readonly tornWrites?: true;
  readonly seed: number;
  /** With `netns`, each node has its own network namespace. */
  readonly network: NetworkKind;
  /** Set if each node can access only the parts of the machine that it needs. */
  readonly sandbox?: true;
  /** The network profile (harness/latency) that delays messages between nodes. No delay is added if absent. */
  readonly latency?: string;
  readonly options: OptionValues;
  /** The guarantee to check instead of the claimed one. */
  readonly guarantee: Guarantee | null;
  readonly bug: string | null;
  readonly schedule: readonly ScheduleEntry[];
  /** The file that the schedule was loaded from. Absent if it was generated from the seed. */
  readonly scheduleFile?: string;
  /** Absent for leaderless systems and directed tests. */
  readonly failover?: FailoverDemand;
  /** The name of the directed test that was run, instead of random operations and faults. */
  readonly test?: string;
  /** The submission under test, if any. */
  readonly submission?: Submission;
  /** The database under test, if any. */
  readonly system?: TestedSystem;
  readonly maelstrom?: MaelstromProgram;
}

/** The part of a configuration that says which system is tested. */
export type SystemConfig = Pick<RunConfig, 'options' | 'nodes' | 'submission' | 'system' | 'maelstrom'>;

/** Whether the nodes are Ordeal's own, so that their behaviour need not be learnt. */
export function testsReferenceModel({ submission, system, maelstrom }: SystemConfig): boolean {
  return submission === undefined && system === undefined && maelstrom === undefined;
}
