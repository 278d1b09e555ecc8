/**
 * Prolongs a run with a held fault (harness/faults/heldFault.ts), unless that fault has already caused a failover.
 *
 *   time limit |== leader removed ==== another node leads ==|-- old leader returns --| heal
 */
import type { NemesisEvent } from '../../contract/event.ts';
import type { HoldOutcome } from '../../contract/faultEvent.ts';
import type { Roles } from '../../contract/roster.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { isHeld } from '../../faults/heldFault.ts';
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

type Stage =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'starting'; readonly entry: ScheduleEntry }
  | { readonly kind: 'held' | 'replaced'; readonly entry: ScheduleEntry; readonly sinceMs: number }
  | { readonly kind: 'over'; readonly endMs: number };

const stepMs = 100;
/** The old leader gets as long to return as it was away, up to this. */
const returnMaxMs = 10_000;

/** How far the held fault of a schedule may prolong its run. */
export function holdMaxMs(schedule: readonly ScheduleEntry[]): number {
  return Math.max(0, ...schedule.filter(isHeld).map(({ durationMs }) => durationMs + returnMaxMs));
}

/** All times are whole milliseconds since the start of the run. */
export class FailoverHold {
  private readonly options: FailoverHoldOptions;
  private stage: Stage = { kind: 'waiting' };
  /** The faults during which the leader changed, with no other fault active. */
  private readonly exercised = new Set<string>();

  constructor(options: FailoverHoldOptions) {
    this.options = options;
  }

  /** Call it from the time limit on. Returns when to ask again, or null if the workload may end. */
  untilMs(nowMs: number): number | null {
    if (this.stage.kind === 'waiting') this.begin(nowMs);
    const { stage } = this;
    return stage.kind === 'over' && nowMs >= stage.endMs ? null : nowMs + stepMs;
  }

  onLeaderChange(activeFaults: readonly string[], nowMs: number): void {
    const { stage } = this;
    if (new Set(activeFaults).size === 1) this.exercised.add(activeFaults[0]!);
    if (stage.kind !== 'held') return;
    this.stage = { ...stage, kind: 'replaced' };
    const { id, params } = stage.entry;
    this.options.endAt(id, Math.ceil(nowMs + Number(params['outlastsLeaderMs'])));
  }

  /** Receives the events of the nemesis, until the cluster is healed. */
  onEvent({ f, value }: NemesisEvent, nowMs: number): void {
    const { stage } = this;
    if (!('entry' in stage) || value['entry'] !== stage.entry.id) return;
    const { entry } = stage;
    if (stage.kind === 'starting') {
      const isInEffect = f === `start-${entry.fault}` && value['problems'] === undefined;
      this.stage = isInEffect ? { kind: 'held', entry, sinceMs: nowMs } : { kind: 'over', endMs: nowMs };
    } else if (f === `stop-${entry.fault}`) {
      this.options.record(stage.kind === 'held' ? 'kept' : 'replaced');
      this.stage = { kind: 'over', endMs: nowMs + Math.min(nowMs - stage.sinceMs, returnMaxMs) };
    }
  }

  private begin(nowMs: number): void {
    const { entries, leaders, start, record } = this.options;
    this.stage = { kind: 'over', endMs: nowMs };
    // A shorter time limit cuts off these entries of a saved schedule, like any others.
    const due = entries.filter(({ atMs }) => atMs <= nowMs);
    if (due.length === 0 || !leaders.observed.isKnown) return;
    const entry = due.find((one) => this.reachesLeader(one));
    if (entry === undefined) return record('out-of-reach');
    if (this.exercised.has(entry.fault)) return;
    this.stage = { kind: 'starting', entry };
    start(entry, nowMs);
  }

  private reachesLeader({ params: { role } }: ScheduleEntry): boolean {
    const { roles, leaders } = this.options;
    if (typeof role !== 'string' || leaders.target === null) return true;
    return roles[role]?.includes(leaders.target) === true;
  }
}
