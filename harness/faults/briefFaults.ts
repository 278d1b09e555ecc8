/**
 * Short, frequent faults on roles. An application's bugs need a fault at one step of one request, such as a late reply
 * from its database, so many short faults find more than a few long ones. They follow each other in rounds, in which
 * every aim occurs in random order.
 */
import type { Prng } from '../base/prng.ts';
import type { DeclaredFault, ScheduleEntry } from '../contract/schedule.ts';
import { isLinkFault } from './entryEffect.ts';
import type { Fault } from './fault.ts';
import { faultNamed, faultOf } from './index.ts';
import { namesLinks } from './roles.ts';
import { faultyPhase, type ScheduleOptions } from './schedule.ts';

type Params = ScheduleEntry['params'];
type Range = readonly [min: number, max: number];

interface Pace {
  readonly lastsMs: Range;
  /** The calm that follows, at the default interval between faults. */
  readonly gapMs: Range;
  /** How often it occurs in a round after the first, unless the test declares it. */
  readonly perRound: number;
}

/** Shorter than most clients' timeouts, so that the late message still has an effect that they can see. */
const linkPace: Pace = { lastsMs: [150, 450], gapMs: [100, 300], perRound: 2 };
/** A restart takes a while, and holds up every other fault. */
const crashPace: Pace = { lastsMs: [100, 500], gapMs: [700, 1500], perRound: 0.25 };
const pausePace: Pace = { lastsMs: [200, 900], gapMs: [150, 450], perRound: 1 };
/** Outlasts a typical lease or lock timeout. */
const longPauseMs: Range = [1200, 3000];
const longPauseChance = 1 / 3;
const intervalDefaultSeconds = 5;
/** The first round is compressed to fit a run of this length, or the actual run if that is longer. */
const coveredSeconds = 30;

/** Splits a run's faults into the aims that its test declares for them, and the names that are scheduled at random. */
export function splitFaults(
  faults: readonly string[],
  declared: readonly DeclaredFault[] = [],
): { readonly plain: readonly string[]; readonly aimed: readonly DeclaredFault[] } {
  const isAimed = ({ params, durationMs }: DeclaredFault): boolean =>
    durationMs !== undefined || Object.keys(params).length > 0;
  const isPlain = (name: string): boolean => {
    const own = declared.filter(({ fault }) => fault === name);
    return own.length === 0 || !own.every(isAimed);
  };
  return {
    plain: faults.filter(isPlain),
    aimed: declared.filter((one) => isAimed(one) && faults.includes(one.fault)),
  };
}

/**
 * The brief faults of a run. `declared` are the test's own aims. Each of `options.faults` also hits every role, or every
 * ordered pair of roles. Ids start at `firstId`.
 */
export function briefFaults(
  prng: Prng,
  options: ScheduleOptions,
  {
    roles,
    declared,
    firstId,
  }: { roles: readonly string[]; declared: readonly DeclaredFault[]; firstId: number },
): ScheduleEntry[] {
  const implied = options.faults.flatMap((name) => aimsOf(name, roles));
  if (implied.length + declared.length === 0) return [];
  const { startMs, endMs } = faultyPhase(options.timeLimitSeconds);
  const covered = faultyPhase(Math.max(coveredSeconds, options.timeLimitSeconds));
  const entries: ScheduleEntry[] = [];
  for (let atMs = startMs, round = 0; atMs < endMs; round++) {
    const again = round === 0 ? implied : implied.flatMap((aim) => repeated(aim, roles.length, prng));
    const steps = prng.shuffle([...declared, ...again]).map((aim) => stepOf(aim, prng, options));
    const roundMs = steps.reduce((sum, { stepMs }) => sum + stepMs, 0);
    const scale = Math.min(1, (covered.endMs - covered.startMs) / roundMs);
    for (const { stepMs, durationMs, ...step } of steps) {
      // A fault that the end of the run would cut short is left out, unless it is the only chance for its aim.
      if (atMs + (round === 0 ? 0 : durationMs) < endMs)
        entries.push({
          ...{ id: firstId + entries.length, ...step, atMs: Math.floor(atMs) },
          ...{ durationMs: Math.floor(Math.min(durationMs, endMs - atMs)), seed: `${prng.next()}` },
        });
      atMs += stepMs * scale;
    }
  }
  return entries;
}

function aimsOf(name: string, roles: readonly string[]): readonly DeclaredFault[] {
  const fault = faultNamed(name);
  if (
    fault === undefined ||
    roles.length < 2 ||
    fault.kind === 'members' ||
    fault.kind === 'bad-disks' ||
    name === 'restart-all'
  )
    return [];
  if (!isLinkFault(fault)) return roles.map((role) => ({ fault: name, params: { role } }));
  return roles.flatMap((from) =>
    roles.filter((to) => to !== from).map((to) => ({ fault: name, params: { from, to } })),
  );
}

function repeated(aim: DeclaredFault, roleCount: number, prng: Prng): readonly DeclaredFault[] {
  const pace = paceOf(faultOf(aim));
  // Two roles have only two directions, which would get a small share of the time.
  const perRound = pace.perRound * (pace === linkPace && roleCount === 2 ? 3 : 1);
  return Array.from({ length: Math.floor(perRound + prng.next()) }, () => aim);
}

function paceOf(fault: Fault): Pace {
  if (isLinkFault(fault)) return linkPace;
  return ['crashes', 'disks', 'bad-disks', 'members'].includes(fault.kind) ? crashPace : pausePace;
}

/** `stepMs` is the time until the next fault starts. */
function stepOf(
  aim: DeclaredFault,
  prng: Prng,
  options: ScheduleOptions,
): Pick<ScheduleEntry, 'fault' | 'params' | 'durationMs'> & { readonly stepMs: number } {
  const fault = faultOf(aim);
  const pace = paceOf(fault);
  const within = ([min, max]: Range): number => min + prng.next() * (max - min);
  const isLong = pace === pausePace && prng.chance(longPauseChance);
  const durationMs = aim.durationMs ?? within(isLong ? longPauseMs : pace.lastsMs);
  const gapMs = (within(pace.gapMs) * options.faultIntervalSeconds) / intervalDefaultSeconds;
  const params = { ...variedParams(fault, aim.params, prng, options), ...aim.params };
  return { fault: fault.name, params, durationMs, stepMs: durationMs + gapMs };
}

/** Random values for the parameters that an aim leaves open. */
function variedParams(
  fault: Fault,
  given: Params,
  prng: Prng,
  { nodes, duplicates = false, damages, hasFixedNodes, expendable }: ScheduleOptions,
): Params {
  const {
    target: _,
    shape: _shape,
    nodes: victims,
    ...random
  } = fault.generate(prng, { nodes, duplicates, damages, hasFixedNodes, expendable });
  const isAimed = 'target' in given || 'role' in given;
  // A race needs one node that is held up and another that is not.
  const target = namesLinks(given) && { target: prng.chance(0.75) ? 'one' : 'all' };
  return {
    ...(victims !== undefined && !isAimed && { nodes: victims }),
    ...random,
    ...fault.varyBrief?.(prng, given),
    ...target,
  };
}
