/**
 * Prolongs a run with a held fault (harness/faults/heldFault.ts), unless that fault has already caused a failover.
 *
 *   time limit |== leader removed ==== another node leads ==|-- old leader returns --| heal
 */
import { nsPerMs, type NemesisEvent } from '../../contract/event.ts';
import type { HoldOutcome } from '../../contract/faultEvent.ts';
import type { Roles } from '../../contract/roster.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { holdsLeader } from '../../faults/heldFault.ts';
import { waitUntil, type Waits } from '../waits.ts';
import type { LeaderWatch } from './leaderWatch.ts';

export interface FailoverHoldOptions {
  /** The held entries, best first. */
  readonly entries: readonly ScheduleEntry[];
  readonly roles: Roles;
  readonly leaders: Pick<LeaderWatch, 'target' | 'observed'>;
  readonly start: (entry: ScheduleEntry, nowMs: number) => void;
  readonly endAt: (id: number, endMs: number) => void;
  readonly record: (outcome: HoldOutcome) => void;
}

const stepMs = 100;
/** The old leader gets as long to return as it was away, up to this. */
const returnMaxMs = 10_000;

/** How far the held fault of a schedule may prolong its run. */
export function holdMaxMs(schedule: readonly ScheduleEntry[]): number {
  return Math.max(0, ...schedule.filter(holdsLeader).map(({ durationMs }) => durationMs + returnMaxMs));
}

/** All times are whole milliseconds since the start of the run. */
export class FailoverHold {
  private readonly options: FailoverHoldOptions;
  /** The faults during which the leader changed, with no other fault active. */
  private readonly exercised = new Set<string>();
  private leaderChanges = 0;
  private held: { readonly id: number; readonly script: Waits } | undefined;
  /** The latest event of the held entry. */
  private event: NemesisEvent | undefined;
  /** When the workload may end: undefined before the time limit, and infinite while the fault is held. */
  private endMs: number | undefined;
  private nowMs = 0;

  constructor(options: FailoverHoldOptions) {
    this.options = options;
  }

  get nowNs(): number {
    return this.nowMs * nsPerMs;
  }

  /** Call it from the time limit on. Returns when to ask again, or null if the workload may end. */
  untilMs(nowMs: number): number | null {
    if (this.endMs === undefined) this.begin(nowMs);
    return nowMs >= this.endMs! ? null : nowMs + stepMs;
  }

  onLeaderChange(activeFaults: readonly string[], nowMs: number): void {
    if (new Set(activeFaults).size === 1) this.exercised.add(activeFaults[0]!);
    this.leaderChanges++;
    this.advance(nowMs);
  }

  /** Receives the events of the nemesis, until the cluster is healed. */
  onEvent(event: NemesisEvent, nowMs: number): void {
    if (this.held === undefined || event.value['entry'] !== this.held.id) return;
    this.event = event;
    this.advance(nowMs);
  }

  private advance(nowMs: number): void {
    this.nowMs = nowMs;
    this.held?.script.next();
  }

  private begin(nowMs: number): void {
    const { entries, leaders, start, record } = this.options;
    this.endMs = nowMs;
    // A shorter time limit cuts off these entries of a saved schedule, like any others.
    const due = entries.filter(({ atMs }) => atMs <= nowMs);
    if (due.length === 0 || !leaders.observed.isKnown) return;
    const entry = due.find((one) => this.reachesLeader(one));
    if (entry === undefined) return record('out-of-reach');
    if (this.exercised.has(entry.fault)) return;
    this.endMs = Infinity;
    this.held = { id: entry.id, script: this.hold(entry) };
    start(entry, nowMs);
  }

  /** No wait needs a limit, since the nemesis ends the entry after its duration. */
  private *hold({ id, fault, params }: ScheduleEntry): Waits {
    const { endAt, record } = this.options;
    yield* waitUntil(this, () => this.event !== undefined);
    const { nowMs: sinceMs, leaderChanges } = this;
    if (this.event?.f === `start-${fault}` && this.event.value['problems'] === undefined) {
      const hasEnded = (): boolean => this.event?.f === `stop-${fault}`;
      yield* waitUntil(this, () => this.leaderChanges > leaderChanges || hasEnded());
      const isReplaced = !hasEnded();
      if (isReplaced) endAt(id, Math.ceil(this.nowMs + Number(params['outlastsLeaderMs'])));
      yield* waitUntil(this, hasEnded);
      record(isReplaced ? 'replaced' : 'kept');
    }
    this.endMs = this.nowMs + Math.min(this.nowMs - sinceMs, returnMaxMs);
  }

  private reachesLeader({ params: { role } }: ScheduleEntry): boolean {
    const { roles, leaders } = this.options;
    if (typeof role !== 'string' || leaders.target === null) return true;
    return roles[role]?.includes(leaders.target) === true;
  }
}
