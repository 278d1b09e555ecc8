/** A scenario is one simulated run as data. A seed draws it (drawSeed.ts), `planScenario` plays it, and users keep it. */
import type { Round } from '../../contract/round.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { ThreadPauses } from '../../contract/threadPauses.ts';
import type { SearchAction } from '../../directed/search/actions.ts';
import type { ScriptedOperation } from '../../generator/script.ts';
import type { NetworkConditions } from '../../simulator/network.ts';
import type { Personality, SlowSyncs } from '../../simulator/personality.ts';
import type { TimedMove } from '../session/session.ts';

/**
 * It holds everything that a profile decides, so that only the system, the user's flags and the simulator are left to shape its run.
 * An edit that keeps to scenario.schema.json can be played, if the system has the nodes, faults and operations that it names.
 *
 * Invariants: `operations`, `rate` and `bursts` act only under the script `schedule`, and the last two only if `operations` is null.
 * `slowSyncs` and `threadPauses` act only under `rounds`. A test, a search and a session choose their own nodes, clients and faults.
 */
export interface Scenario {
  /** Seeds the workload's generator and the nodes. */
  readonly seed: number;
  /** The profile that drew it. It names the original seed in commands, and has no effect on the run. */
  readonly profile: string;
  readonly world: World;
  /** Selects other random latencies and timeouts of the world. 0 selects those that were drawn. */
  readonly timing: number;
  /** The model's options that were drawn, as `name=value`. */
  readonly options: readonly string[];
  readonly nodes: number;
  readonly concurrency: number;
  readonly timeLimitMs: number;
  readonly script: Script;
  /** The kinds of fault that it may inject, besides those in `schedule`. */
  readonly faults: readonly string[];
  readonly schedule: readonly ScheduleEntry[];
  /** Null if the workload's generator produces them: in `bursts`, or else at `rate` per second. */
  readonly operations: readonly ScriptedOperation[] | null;
  readonly rate: number | null;
  readonly bursts?: Bursts | undefined;
  readonly hasFinalReads: boolean;
  /** Whether the cluster has to accept a write at the end. Listed operations may not last to show that it is stuck. */
  readonly demandsProgress?: boolean;
  /** Whether every node has to catch up at the end. */
  readonly demandsCatchUp?: boolean | undefined;
  /** Whether the workload's edge cases are played at the end. */
  readonly asksEdgeCases?: boolean | undefined;
  /** Whether printing takes no virtual time and no random number, so that an added log line leaves the run as it is. */
  readonly hasFreeOutput?: boolean;
  /** Stalls of a program's disks. */
  readonly slowSyncs?: SlowSyncs;
  /** Pauses of its threads. */
  readonly threadPauses?: ThreadPauses | undefined;
}

/** What drives the run. */
export type Script =
  /** The scenario's `schedule` and `operations`, by the clock. */
  | { readonly kind: 'schedule' }
  | { readonly kind: 'rounds'; readonly steps: readonly Round[] }
  | { readonly kind: 'search'; readonly steps: readonly SearchAction[] }
  /** What a person did in the playground. */
  | { readonly kind: 'session'; readonly steps: readonly TimedMove[] }
  /** The campaign's directed test or test function, without the steps at these indexes. */
  | { readonly kind: 'test'; readonly omittedSteps: readonly number[] };

/** The network, disks and clocks. What follows from the flags or the schedule is left out. */
export interface World extends Pick<
  Personality,
  'client' | 'fsync' | 'crashKeeps' | 'start' | 'wallSkewMs' | 'preempts'
> {
  /** The name of the random stream that its latencies and timeouts come from. */
  readonly stream: string;
  readonly network: Omit<NetworkConditions, 'travel' | 'quietFromMs' | 'hasTraps'>;
}

/** A few operations that overlap (generator/bursts.ts). */
export interface Bursts {
  /** The name of the random stream of their times. */
  readonly stream: string;
  readonly count: number;
  /** For a program of the ordinary pace. */
  readonly seconds: number;
}

/** Empty under any other script. */
export function roundsIn({ script }: Scenario): readonly Round[] {
  return script.kind === 'rounds' ? script.steps : [];
}

export function withRounds(scenario: Scenario, steps: readonly Round[]): Scenario {
  return { ...scenario, script: { kind: 'rounds', steps } };
}
