/**
 * How a schedule stores situations (harness/contract/situation.ts). Each attempt at one is a *turn*, and has one entry for each
 * kind of fault that it may inject, with the parameters `situation` and `turn`. Such an entry has no target, and its time is
 * only the span within which the turns follow each other. harness/run/situations executes them.
 */
import { testsReferenceModel, type RunConfig } from '../contract/config.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { situationNames, type SituationName } from '../contract/situation.ts';
import type { OptionValues, System } from '../contract/system.ts';
import { choiceOf, numberOf } from './targets.ts';

export interface Turn {
  readonly situation: SituationName;
  /** Never empty. */
  readonly entries: readonly ScheduleEntry[];
}

/** A shorter run would end after a few situations. Timed faults can fit every kind into it. */
export const situationSecondsMin = 15;

export function isOfSituation({ params }: Pick<ScheduleEntry, 'params'>): boolean {
  return params['situation'] !== undefined;
}

/**
 * Whether such a run gets situations, unless the user sets its timing. A test with several roles has brief faults instead,
 * and a fault on a user's host takes too long to start and stop.
 */
export function suitsSituations({
  nodes,
  timeLimitSeconds,
  system,
}: Pick<RunConfig, 'nodes' | 'timeLimitSeconds' | 'system'>): boolean {
  if (system?.roles !== undefined || system?.hostFaults === true) return false;
  return nodes > 1 && timeLimitSeconds >= situationSecondsMin;
}

/** The defaults that replace the model's own in such a run on real processes. */
export function situationDefaultsOf(
  config: RunConfig,
  model: Pick<System, 'situationDefaults'>,
): OptionValues {
  const applies = testsReferenceModel(config) && config.schedule.some(isOfSituation);
  return (applies ? model.situationDefaults : undefined) ?? {};
}

/** In the order of their numbers. Throws MalformedEntry. */
export function turnsIn(schedule: readonly ScheduleEntry[]): readonly Turn[] {
  const turns = new Map<number, Turn>();
  for (const entry of schedule.filter(isOfSituation)) {
    const { situation, turn } = placeOf(entry.params);
    turns.set(turn, { situation, entries: [...(turns.get(turn)?.entries ?? []), entry] });
  }
  return [...turns].sort(([one], [other]) => one - other).map(([, turn]) => turn);
}

/** The situation and the turn that an entry belongs to. Throws MalformedEntry. */
export function placeOf(params: ScheduleEntry['params']): {
  readonly situation: SituationName;
  readonly turn: number;
} {
  return {
    situation: choiceOf(params, 'situation', situationNames),
    turn: numberOf(params, 'turn', 0, Number.MAX_SAFE_INTEGER),
  };
}
