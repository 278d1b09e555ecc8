/** The interface of the work that follows the final reads (followUps.ts). */
import type { NodeId } from '../base/ids.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Op } from '../contract/event.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { Roster } from '../contract/roster.ts';
import type { DirectedRun, Director, Next } from './director.ts';
import type { RunnerOptions, RunTimings } from './runnerOptions.ts';
import type { Waits } from './waits.ts';

/** A run whose faults are healed and whose final reads are over. */
export interface FinishedRun
  extends
    Omit<DirectedRun, 'members' | 'entrances' | 'firstWrite' | 'breakpoint'>,
    Pick<RunnerOptions, 'config' | 'workload' | 'stalls'> {
  /** How long to wait for every node to catch up. 0 if that is not demanded. */
  readonly catchUpMs: number;
  readonly profile: ApiProfile;
  readonly roster: Roster;
  /** The guarantees that will be checked. */
  readonly levels: readonly Guarantee[];
  readonly timings: RunTimings;
  /** Set if a script chose the operations and faults. */
  readonly director: Director | undefined;
  /** Grows as events are recorded. */
  readonly history: readonly Op[];
  /** The operations of a user's test that have thrown `Rejected`. Grows like the history. */
  readonly rejectedKinds: ReadonlySet<string>;
  /** Whether no node could be restarted. */
  readonly isAllDown: boolean;
  /** False if the final reads were skipped or timed out. */
  readonly hasFinalReads: boolean;
  /** The node that may run other code than the rest. */
  readonly fixedLeader: NodeId | undefined;
  /** Whether a follower may be made to miss a write (progress/missedWrite.ts). */
  readonly canCutFollower: boolean;
  readonly warn: (warning: Phrase) => void;
  readonly onViewProbed: (hasChanged: boolean) => void;
}

/** Lasts until `dispatch` returns `done`, but at most until `endNs`. */
export interface Step {
  readonly endNs: number;
  dispatch(nowNs: number): Next;
  /** Takes the place of the exit's event, which would make the final reads count as made before the last fault. */
  onExited?(node: NodeId, why: string): void;
  /** See `Run`. */
  readonly isProbing?: true;
  /** See `Run`. */
  readonly isEpilogue?: true;
}

/** Is resumed whenever the step that it yielded is over. */
export type FollowUp = (run: FinishedRun, options: RunnerOptions) => Iterable<Step>;

export function pauseUntil(endNs: number): Step {
  return { endNs, dispatch: () => ({ untilNs: null }) };
}

export function scriptStep(script: Waits<unknown>, endNs: number): Step {
  return {
    endNs,
    dispatch() {
      const next = script.next();
      return next.done === true ? 'done' : next.value;
    },
  };
}
