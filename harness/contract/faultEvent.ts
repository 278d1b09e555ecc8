/**
 * The nemesis events of a history as a typed union. A history stores them as a name and free fields, as Jepsen does.
 * Code that decides anything reads them through `decodeFaultEvent`, which accepts the events of every release.
 *
 * A `kind` below is the event's `f`, with these exceptions:
 * - `start`, `stop` and `unavailable` are followed by the fault's name, as in `start-kill`. Such an event's time is when it took effect.
 * - `power-lost` is `disk-damaged` if unsynced data was destroyed, and `disk-intact` if there was none.
 * - `other` is whatever nothing decides by, such as `slow-sync` and `thread-pause` (round.ts), or `edge-case` (event.ts).
 */
import { absenceEvent, type Absence } from './absence.ts';
import { fieldsOf, type Json, type JsonObject } from '../base/json.ts';
import { recoveryWriteEvent, replicasEvent, type Op } from './event.ts';
import { decodeProcessFailure, type ProcessFailure } from './processFailure.ts';
import type { DiskWrites } from './runtime.ts';
import { situationEvents } from './situation.ts';
import { diskFailedEvent, diskFailureIn, type DiskFailure } from './diskTrouble.ts';

/** The schedule entry that an event belongs to. */
interface OfEntry {
  readonly fault: string;
  /** Undefined in another tool's history. */
  readonly entry: number | undefined;
}

/** How the leader was known (harness/run/leader/leaderWatch.ts). */
export type LeaderSource = 'state' | 'route' | 'writes' | 'unknown';

const situationCauses = ['missed', 'stalled', 'unfinished', 'no-failover'] as const;
/** Why the situation of a directed test arose in no attempt. Only `no-failover` is the program's fault. */
export type SituationCause = (typeof situationCauses)[number];

const holdOutcomes = ['replaced', 'kept', 'out-of-reach'] as const;
/** What a held fault did to the leader. `kept`: it lasted to its limit. `out-of-reach`: the test aims it at another role. */
export type HoldOutcome = (typeof holdOutcomes)[number];

type Details =
  /** `changed`: the entry's actions changed the cluster. `tookMs`: they began this long before the event; 0 if that is not recorded. */
  | (OfEntry & {
      readonly kind: 'start';
      readonly changed: boolean;
      readonly leaderHit: boolean;
      readonly isLeaderUnknown: boolean;
      readonly tookMs: number;
      readonly mode?: string;
    })
  /** `nodes` is undefined if the entry names none, as when it hits them all. */
  | (OfEntry & { readonly kind: 'stop'; readonly nodes: readonly string[] | undefined })
  /** The entry was skipped, because its target did not exist. */
  | (OfEntry & { readonly kind: 'unavailable'; readonly why: string | undefined })
  /** `bytes` is how much unsynced data was lost, if the runtime counts it. */
  | (OfEntry & { readonly kind: 'power-lost'; readonly bytes: number | undefined })
  | (DiskWrites & { readonly kind: 'disk-writes'; readonly node: string })
  | (OfEntry & { readonly kind: 'members-changed'; readonly hasLeft: boolean })
  /** The original membership could not be restored. */
  | { readonly kind: 'members-given-up' }
  /** A node exited without being killed. */
  | { readonly kind: 'node-exited'; readonly node: string; readonly why: string }
  /** The node's host ended its faults by itself, at some time before this event or within a lease after it. */
  | { readonly kind: 'lease-lost'; readonly node: string; readonly why: string }
  /** A user's own fault took its node down, or let it start again. */
  | { readonly kind: 'node-stopped' | 'node-released'; readonly node: string }
  /** A restart that outlasted the end of its fault has succeeded, or has failed. */
  | { readonly kind: 'node-ready' | 'node-not-ready'; readonly node: string }
  /** All faults have ended. `started` are the nodes that had exited, and were started again. */
  | { readonly kind: 'heal'; readonly started: readonly string[] }
  /** These nodes did not respond after healing. */
  | { readonly kind: 'no-answer'; readonly nodes: readonly string[] }
  /** Whether a write succeeded after the final reads, and otherwise where and why it failed. */
  | {
      readonly kind: 'recovery-write';
      readonly ok: boolean;
      /** The writes had stopped by themselves: without a fault, or after a recovery from the last one. */
      readonly hadStopped: boolean;
      readonly node: string | undefined;
      readonly error: string | undefined;
    }
  /** The replicas behind a proxy that were compared, directly or by cutting each off, and those that could not be. */
  | {
      readonly kind: 'replicas';
      readonly compared: readonly string[];
      readonly hidden: readonly string[];
      readonly isThroughProxy?: true;
    }
  /** A directed test did not know the leader, and gave each node a turn in its place. */
  | { readonly kind: 'each-node-tried' }
  /** A directed test leaves it to others whether writes succeed again after its faults. */
  | { readonly kind: 'recovery-waived' }
  | { readonly kind: 'disk-failed'; readonly node: string; readonly failure: DiskFailure }
  | { readonly kind: 'no-situation'; readonly cause: SituationCause }
  | { readonly kind: 'failover'; readonly outcome: HoldOutcome | undefined }
  | (Absence & { readonly kind: 'absence' })
  /** A random run began to bring about a situation, or saw it arise. */
  | { readonly kind: 'situation' | 'situation-arose'; readonly name: string }
  /** `isCutShort`: the run ended before the situation arose. */
  | { readonly kind: 'situation-ended'; readonly name: string; readonly isCutShort: boolean }
  | { readonly kind: 'other' };

export type FaultEvent = Details &
  Pick<Op, 'index' | 'timeNs'> & {
    /** A message for each action that failed while the event took effect. */
    readonly problems: readonly string[];
    /** The nodes whose start was among those actions. Undefined in the events of earlier releases. */
    readonly notStarted: readonly string[] | undefined;
    /** By node: how it exited or failed to start, if the runtime saw that. */
    readonly failures?: ReadonlyMap<string, ProcessFailure | undefined>;
  };

/** The nemesis events among these. O(events). */
export function faultEventsIn(history: readonly Op[]): readonly FaultEvent[] {
  return history.filter(({ process }) => process === 'nemesis').map(decodeFaultEvent);
}

/** Decodes an event of the nemesis. Never throws: an unknown event is `other`, and a malformed field is absent. */
export function decodeFaultEvent({ index, timeNs, f, value }: Op): FaultEvent {
  const fields = fieldsOf(value);
  const details = entryDetails(f, fields) ?? namedDetails(f, fields);
  const notStarted = 'notStarted' in fields ? stringsIn(fields['notStarted']) : undefined;
  if ('failures' in fields) Object.assign(details, { failures: failuresIn(fields['failures']) });
  // Spreading objects of so many shapes is several times slower.
  return Object.assign(details, { index, timeNs, problems: stringsIn(fields['problems']), notStarted });
}

/** Decodes `start-FAULT`, `stop-FAULT` and `unavailable-FAULT`. */
function entryDetails(name: string, fields: JsonObject): Details | undefined {
  const [, kind, fault] = /^(start|stop|unavailable)-(.+)$/.exec(name) ?? [];
  if (fault === undefined) return undefined;
  const entry = numberIn(fields['entry']);
  const { changed, leaderHit, mode, nodes, why } = fields;
  if (kind === 'start')
    return {
      kind,
      fault,
      entry,
      changed: changed === true,
      leaderHit: leaderHit === true,
      isLeaderUnknown: fields['leaderFrom'] === 'unknown',
      tookMs: numberIn(fields['tookMs']) ?? 0,
      ...(typeof mode === 'string' && { mode }),
    };
  if (kind === 'stop')
    return { kind, fault, entry, nodes: nodes === undefined ? undefined : stringsIn(nodes) };
  return { kind: 'unavailable', fault, entry, why: stringIn(why) };
}

function namedDetails(kind: string, fields: JsonObject): Details {
  const fault = stringIn(fields['fault']) ?? '';
  const entry = numberIn(fields['entry']);
  const node = stringIn(fields['node']);
  switch (kind) {
    // These name no fault if it was healed while it took effect.
    case 'disk-damaged':
      return { kind: 'power-lost', fault: fault || 'disk', entry, bytes: numberIn(fields['bytes']) };
    case 'disk-intact':
      return { kind: 'power-lost', fault: fault || 'disk', entry, bytes: 0 };
    case diskFailedEvent: {
      const failure = diskFailureIn(fields);
      return node === undefined || failure === undefined ? { kind: 'other' } : { kind, node, failure };
    }
    case 'disk-writes':
      return node === undefined ? { kind: 'other' } : { kind, node, ...diskWritesIn(fields) };
    case 'members-changed':
      return { kind, fault, entry, hasLeft: fields['is'] === 'outside' };
    case 'each-node-tried':
    case 'recovery-waived':
    case 'members-given-up':
      return { kind };
    case 'node-exited':
    case 'lease-lost':
      return node === undefined
        ? { kind: 'other' }
        : { kind, node, why: stringIn(fields['why']) ?? 'exited' };
    case 'node-stopped':
    case 'node-ready':
    case 'node-not-ready':
    case 'node-released':
      return node === undefined ? { kind: 'other' } : { kind, node };
    case 'no-situation':
      return { kind, cause: situationCauses.find((cause) => cause === fields['cause']) ?? 'unfinished' };
    case 'failover':
      return { kind, outcome: holdOutcomes.find((outcome) => outcome === fields['outcome']) };
    case absenceEvent:
      return node === undefined ? { kind: 'other' } : { kind, node, ...absenceIn(fields) };
    case situationEvents.tried:
    case situationEvents.arose:
      return { kind, name: stringIn(fields['name']) ?? '' };
    case situationEvents.ended: {
      const isCutShort = fields['ending'] === 'cut-short' && fields['arose'] === false;
      return { kind, name: stringIn(fields['name']) ?? '', isCutShort };
    }
    case 'heal':
      return { kind, started: stringsIn(fields['started']) };
    case 'no-answer':
      return { kind, nodes: stringsIn(fields['nodes']) };
    case recoveryWriteEvent:
      return {
        kind,
        ok: fields['ok'] === true,
        hadStopped: fields['hadStopped'] === true,
        node,
        error: stringIn(fields['error']),
      };
    case replicasEvent:
      return {
        kind,
        compared: stringsIn(fields['compared']),
        hidden: stringsIn(fields['hidden']),
        ...(fields['isThroughProxy'] === true && { isThroughProxy: true }),
      };
    default:
      return { kind: 'other' };
  }
}

function failuresIn(value: Json | undefined): FaultEvent['failures'] {
  const stored = Object.entries(fieldsOf(value));
  return new Map(stored.map(([node, failure]) => [node, decodeProcessFailure(failure)]));
}

function absenceIn({ awayMs, servedMs, isUnasked, isShard }: JsonObject): Omit<Absence, 'node'> {
  return {
    awayMs: numberIn(awayMs) ?? 0,
    servedMs: numberIn(servedMs) ?? null,
    ...(isUnasked === true && { isUnasked }),
    ...(isShard === true && { isShard }),
  };
}

function diskWritesIn({ watched, synced, unfollowed, spared, readBack, unseen }: JsonObject): DiskWrites {
  return {
    watched: numberIn(watched) ?? 0,
    synced: numberIn(synced) ?? 0,
    unfollowed: numberIn(unfollowed) ?? 0,
    spared: stringsIn(spared),
    readBack: stringsIn(readBack),
    unseen: stringsIn(unseen),
  };
}

function numberIn(value: Json | undefined): number | undefined {
  return typeof value === 'number' ? value : undefined;
}

function stringIn(value: Json | undefined): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

function stringsIn(value: Json | undefined): readonly string[] {
  return Array.isArray(value) ? (value as readonly Json[]).filter((item) => typeof item === 'string') : [];
}
