/** The fault registry. Each fault has its own file and one entry here. */
import type { FaultKind, System, OptionValues } from '../contract/system.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { MalformedEntry, type Fault } from './fault.ts';
import { corrupt, diskError, diskFull } from './badDisks.ts';
import { clock } from './clock.ts';
import { customFault } from './custom.ts';
import { disk } from './disk.ts';
import { flaky } from './flaky.ts';
import { kill } from './kill.ts';
import { membership } from './membership.ts';
import { partition } from './partition.ts';
import { pause } from './pause.ts';
import { rejoinEmpty } from './rejoinEmpty.ts';
import { restartAll } from './restartAll.ts';
import { slow } from './slow.ts';
import { stop } from './stop.ts';

export const faults: readonly Fault[] = [
  partition,
  kill,
  pause,
  stop,
  restartAll,
  membership,
  rejoinEmpty,
  slow,
  flaky,
  clock,
  disk,
  diskError,
  diskFull,
  corrupt,
];

/**
 * The faults injected by default, if the model tolerates them. These three apply to every system.
 * `--faults all` injects every fault that the model tolerates.
 */
export const faultsDefault: readonly string[] = ['partition', 'kill', 'pause'];

/** The situations of a reference model have more. Among a few timed faults, those would only displace the others. */
export function usualFaults(isModelInSituations: boolean, claimsPowerLoss = false): readonly string[] {
  if (isModelInSituations) return [...faultsDefault, 'disk', 'slow', 'flaky'];
  return claimsPowerLoss ? [...faultsDefault, ...faultsOf('disks', 'bad-disks')] : faultsDefault;
}

/** The names of the faults of these kinds, grouped by kind. */
export function faultsOf(...kinds: readonly FaultKind[]): readonly string[] {
  return kinds.flatMap((kind) => faults.filter((fault) => fault.kind === kind)).map(({ name }) => name);
}

/** Those of these faults that so many processes can have. A single one has no links. */
export function possibleAmong(processes: number, names: readonly string[]): readonly string[] {
  const needLinks = faultsOf('partitions', 'poor-links');
  return names.filter((name) => processes > 1 || !needLinks.includes(name));
}

/** The names of the faults that the model claims to survive with these options. */
export function survivedBy(
  model: Pick<System, 'survives' | 'customFaults'>,
  options: OptionValues,
): readonly string[] {
  return [...faultsOf(...model.survives(options)), ...(model.customFaults ?? [])];
}

const byName = new Map(faults.map((fault) => [fault.name, fault]));

export function faultNamed(name: string): Fault | undefined {
  return byName.get(name);
}

/** The fault of an entry. Throws MalformedEntry if it is unknown. */
export function faultOf(entry: Pick<ScheduleEntry, 'fault'> & Partial<ScheduleEntry>): Fault {
  if (entry.params?.['among'] !== undefined) return faultNamed(entry.fault) ?? customFault(entry.fault);
  const fault = faultNamed(entry.fault);
  if (fault === undefined) throw new MalformedEntry(`the schedule has an unknown fault "${entry.fault}"`);
  return fault;
}
