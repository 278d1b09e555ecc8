/**
 * Generates a run's fault schedule up front from the seed. Entries start after a warm-up, one fault interval apart on
 * average, may overlap, and end before the time limit.
 *
 *   |--warm-up--|=F0=====|   |=F1=|..|=F2======|  |calm|   (then heal, recovery, final reads)
 *               ^ aimed at the leader, and long enough for another one to be elected
 *
 * In the first round, every fault occurs once (closer together in a short run) and targets the leader, where most
 * bugs show. The partition comes first, so that even a run of a few seconds isolates a leader.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import { customFault } from './custom.ts';
import type { Fault, GenerateOptions } from './fault.ts';
import { faultNamed } from './index.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';

export interface ScheduleOptions {
  readonly nodes: readonly NodeId[];
  /** Fault names. An unknown name is a bug in the caller. */
  readonly faults: readonly string[];
  /** Names of the faults that a user's test defines. */
  readonly customFaults?: readonly string[] | undefined;
  readonly faultIntervalSeconds: number;
  readonly timeLimitSeconds: number;
  readonly damages?: GenerateOptions['damages'];
  readonly hasFixedNodes?: GenerateOptions['hasFixedNodes'];
  readonly expendable?: GenerateOptions['expendable'];
  /** Whether links may deliver requests twice (only to reference models). */
  readonly duplicates?: boolean;
  /** The interval at which replicas sync with each other, if they do. */
  readonly exchangeMs?: number | undefined;
}

/** The bounds of the faulty phase, in milliseconds since the start of the run. */
export interface FaultyPhase {
  readonly startMs: number;
  readonly endMs: number;
}

/** Minimum duration of the first fault: enough for a new leader to be elected and for clients to notice. */
const firstDurationMinMs = 2500;
/** Minimum duration of the other first-round faults: longer than an election. */
const aimedDurationMinMs = 1000;
/** Limits how far a short run compresses the gaps between first-round entries. */
const firstRoundMinMs = 500;
/** No fault starts with less time than this remaining. */
const durationMinMs = 100;

/** The first tenth of a run is warm-up (0.5 to 2 s), and the last twentieth (at most 1 s) is free of faults. */
export function faultyPhase(timeLimitSeconds: number): FaultyPhase {
  const limitMs = timeLimitSeconds * 1000;
  const startMs = Math.min(Math.max(0.1 * limitMs, 500), 2000, limitMs / 2);
  return { startMs, endMs: limitMs - Math.min(0.05 * limitMs, 1000) };
}

export function generateSchedule(prng: Prng, options: ScheduleOptions): ScheduleEntry[] {
  const mix = options.faults.map((name) =>
    options.customFaults?.includes(name) ? customFault(name) : builtInFault(name),
  );
  const phase = faultyPhase(options.timeLimitSeconds);
  const intervalMs = options.faultIntervalSeconds * 1000;
  const aimed = firstRoundOf(mix, prng);
  const entries: ScheduleEntry[] = [];
  let atMs = phase.startMs + prng.next() * Math.min(300, 0.2 * intervalMs);
  while (mix.length > 0 && atMs + durationMinMs <= phase.endMs) {
    const entryPrng = prng.fork(`entry-${entries.length}`);
    const aim = aimed[entries.length];
    const fault = aim ?? entryPrng.pick(mix);
    const params = fault.generate(entryPrng, {
      nodes: options.nodes,
      duplicates: options.duplicates ?? false,
      exchangeMs: options.exchangeMs,
      damages: options.damages,
      expendable: options.expendable,
      hasFixedNodes: options.hasFixedNodes,
      ...(aim && { aim: 'leader' as const }),
    });
    const { min, max } = fault.lasts;
    const sampledMs = intervalMs * (min + entryPrng.next() * (max - min));
    const minMs = Math.min(minDurationOf(aim, entries.length), 0.4 * lengthMs(phase));
    entries.push({
      id: entries.length,
      fault: fault.name,
      atMs: Math.round(atMs),
      durationMs: Math.round(Math.min(Math.max(sampledMs, minMs), phase.endMs - atMs)),
      params,
      seed: `${prng.next()}`,
    });
    const isFirstRound = entries.length < aimed.length;
    atMs += gapMs(prng, intervalMs, isFirstRound ? lengthMs(phase) / aimed.length : Infinity);
  }
  return entries;
}

/** How long the fault lasts that strikes before the cluster's first write (engine/addedFaults.ts). Undefined if there is none. */
export function openingMsOf(schedule: readonly ScheduleEntry[]): number | undefined {
  const entry = schedule.find(({ params }) => params['beforeFirstWrite'] === true);
  return entry && entry.atMs + entry.durationMs;
}

/** For leaderless systems: retargets entries from the leader to a random node. */
export function withoutLeader(entries: readonly ScheduleEntry[]): readonly ScheduleEntry[] {
  return entries.map((entry) => {
    const { target, shape } = entry.params;
    const params = {
      ...entry.params,
      ...(target === 'leader' && { target: 'one' }),
      ...(shape === 'isolate-leader' && { shape: 'one' }),
    };
    return { ...entry, params };
  });
}

function lengthMs({ startMs, endMs }: FaultyPhase): number {
  return endMs - startMs;
}

function minDurationOf(aim: Fault | undefined, index: number): number {
  if (aim === undefined) return durationMinMs;
  return index === 0 ? firstDurationMinMs : aimedDurationMinMs;
}

/**
 * A gap that is uniform around the mean interval, capped at about `capMs`. The cap is at least `firstRoundMinMs`.
 */
function gapMs(prng: Prng, intervalMs: number, capMs: number): number {
  const sampledMs = intervalMs * (0.4 + 1.2 * prng.next());
  const shortMs = Math.max(firstRoundMinMs, capMs * (0.7 + 0.3 * prng.next()));
  return Math.min(sampledMs, shortMs);
}

/** Every fault once: partition first, the others in random order. */
function firstRoundOf(mix: readonly Fault[], prng: Prng): Fault[] {
  const distinct = prng.shuffle([...new Set(mix)]);
  return distinct.sort((a, b) => Number(b.name === 'partition') - Number(a.name === 'partition'));
}

function builtInFault(name: string): Fault {
  const fault = faultNamed(name);
  if (fault === undefined) throw new RangeError(`unknown fault "${name}"`);
  return fault;
}
