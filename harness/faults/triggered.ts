/**
 * Faults that a message triggers, which only the simulator injects. An entry of the fault `message` sets a trap. Any other entry
 * with the parameter `after` waits until the trap with that id springs, and then hits the message's sender or receiver. With
 * `outlastsWriteMs`, it ends that long after another node has acknowledged a write, which is when the others have moved on,
 * whatever their timeouts are. An entry with `after: 'send'` is its own trap: while it lasts, the simulator picks messages whose
 * senders may have unsynced data (guests/powerLossAfterSend.ts), and each time it strikes for `downMs`.
 *
 * The history has `start-message` only once a message was caught, so a trap that caught nothing is no evidence.
 */
import type { NodeId } from '../base/ids.ts';
import { fieldsOf, type Json, type JsonObject } from '../base/json.ts';
import { createPrng } from '../base/prng.ts';
import { nsPerMs, type NemesisEvent, type Op } from '../contract/event.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { trapModes, trapReleases, trapScopes, type Trap, type TrapReport } from '../contract/trap.ts';
import { choiceOf, numberOf } from './targets.ts';

export const messageFault = 'message';

export const afterSend = 'send';

export const triggerTargets = ['sender', 'receiver'] as const;

/** A user's own fault may have the same name. Its entries have `among`. */
export function isTrap({ fault, params }: ScheduleEntry): boolean {
  return fault === messageFault && params['among'] === undefined;
}

/** What a trap does to a message, a flaky link may do too. So a system that survives those survives traps. */
export function isCoveredBy(survived: readonly string[], fault: string): boolean {
  return survived.includes(fault) || (fault === messageFault && survived.includes('flaky'));
}

export function isAfterSend({ params }: ScheduleEntry): boolean {
  return params['after'] === afterSend;
}

export function isTriggered(entry: ScheduleEntry): boolean {
  return isTrap(entry) || entry.params['after'] !== undefined;
}

/**
 * A shorter schedule that gives the same history. It omits the traps that ended without a catch, and names the kind that each
 * other one picked, so that it picks the same in a shrunk run.
 */
export function asTriggered(
  schedule: readonly ScheduleEntry[],
  history: readonly Op[],
): readonly ScheduleEntry[] {
  const starts = history.filter(({ f }) => f === `start-${messageFault}`).map(({ value }) => fieldsOf(value));
  const kindOf = ({ id }: ScheduleEntry): Json | undefined =>
    starts.find(({ entry }) => entry === id)?.['kind'];
  const lastMs = (history.at(-1)?.timeNs ?? 0) / nsPerMs;
  const isIdle = (entry: ScheduleEntry): boolean =>
    isTrap(entry) && kindOf(entry) === undefined && entry.atMs + entry.durationMs < lastMs;
  const idle = new Set<Json | undefined>(schedule.filter(isIdle).map(({ id }) => id));
  return schedule
    .filter(({ id, params }) => !idle.has(id) && !idle.has(params['after']))
    .map((entry) => {
      const kind = kindOf(entry);
      return kind === undefined ? entry : { ...entry, params: { ...entry.params, kind } };
    });
}

/** What follows from a report: events to record, and entries to start now. */
export interface Triggered {
  readonly events: readonly NemesisEvent[];
  readonly entries: readonly ScheduleEntry[];
}

interface Strike {
  readonly entry: ScheduleEntry;
  readonly node: NodeId;
  endMs: number;
}

export class TriggeredFaults {
  readonly traps: readonly Trap[];
  private readonly schedule: readonly ScheduleEntry[];
  /** The descriptions of the traps that have caught a message and not ended, by entry. */
  private readonly started = new Map<number, JsonObject>();
  /** The latest of each fault. An entry is skipped while another of its fault lasts, since a cluster without a majority does nothing. */
  private readonly strikes = new Map<string, Strike>();

  /** Throws MalformedEntry. */
  constructor(schedule: readonly ScheduleEntry[]) {
    this.schedule = schedule;
    this.traps = [...schedule.filter(isTrap).map(trapOf), ...schedule.filter(isAfterSend).map(sendTrapOf)];
  }

  on(report: TrapReport, nowMs: number): Triggered {
    const { entry } = report;
    if (report.step === 'ended') {
      const value = this.started.get(entry);
      this.started.delete(entry);
      return { events: value ? [{ f: `stop-${messageFault}`, value }] : [], entries: [] };
    }
    const { kind, from, to } = report.message;
    if (report.step === 'caught') {
      const { mode = 'pass', scope = 'one' } = this.traps.find((trap) => trap.entry === entry) ?? {};
      const value = { entry, target: `${kind} to`, nodes: [to], mode, scope, kind, from, to };
      this.started.set(entry, value);
      return {
        events: [{ f: `start-${messageFault}`, value: { ...value, changed: mode !== 'pass' } }],
        entries: [],
      };
    }
    const repeating = this.schedule.find((one) => one.id === entry && isAfterSend(one));
    if (repeating !== undefined) return { events: [], entries: [strikeAfterSend(repeating, from, nowMs)] };
    const entries = this.schedule
      .filter(
        ({ params, fault }) => params['after'] === entry && nowMs >= (this.strikes.get(fault)?.endMs ?? 0),
      )
      .map((strike) => {
        const node = choiceOf(strike.params, 'hits', triggerTargets) === 'sender' ? from : to;
        this.strikes.set(strike.fault, { entry: strike, node, endMs: nowMs + strike.durationMs });
        return { ...strike, atMs: nowMs, params: { ...strike.params, nodes: [node] } };
      });
    return { events: [], entries };
  }

  /** Returns the entries that now end earlier, because a node has acknowledged a write. */
  onWrite(node: NodeId, nowMs: number): readonly { readonly id: number; readonly endMs: number }[] {
    return [...this.strikes.values()].flatMap((strike) => {
      const { id, params } = strike.entry;
      const { outlastsWriteMs } = params;
      const endMs = typeof outlastsWriteMs === 'number' ? Math.ceil(nowMs + outlastsWriteMs) : Infinity;
      if (strike.node === node || endMs >= strike.endMs) return [];
      strike.endMs = endMs;
      return [{ id, endMs }];
    });
  }

  /** The events that close the traps which are still open when the cluster is healed. */
  stopAll(): readonly NemesisEvent[] {
    const events = [...this.started.values()].map((value) => ({ f: `stop-${messageFault}`, value }));
    this.started.clear();
    return events;
  }
}

function strikeAfterSend(entry: ScheduleEntry, sender: NodeId, nowMs: number): ScheduleEntry {
  const durationMs = numberOf(entry.params, 'downMs', 1, Number.MAX_SAFE_INTEGER);
  return { ...entry, atMs: nowMs, durationMs, params: { ...entry.params, nodes: [sender] } };
}

/** It only tells the simulator when the entry applies, so it waits for a kind that no message has. */
function sendTrapOf(entry: ScheduleEntry): Trap {
  return trapOf({ ...entry, params: { kind: '\0', mode: 'pass', scope: 'one', until: 'end' } });
}

function trapOf({ id, atMs, durationMs, params, seed }: ScheduleEntry): Trap {
  const { kind } = params;
  return {
    entry: id,
    fromNs: atMs * nsPerMs,
    toNs: (atMs + durationMs) * nsPerMs,
    kind: typeof kind === 'string' ? kind : createPrng(seed).next(),
    mode: choiceOf(params, 'mode', trapModes),
    scope: choiceOf(params, 'scope', trapScopes),
    until: choiceOf(params, 'until', trapReleases),
  };
}
