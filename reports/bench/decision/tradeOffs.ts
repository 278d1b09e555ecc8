/** The sentences that go with a recommendation: what it survives, and what it gives up against the runner-up. */
import type { Tolerance } from '../../../harness/contract/bench.ts';
import { isAboutAsCheap } from './cost.ts';
import { availabilityText, downtimeText, percentageOf } from '../../data/availability.ts';
import { listed, milliseconds, plural } from '../../data/format.ts';
import type { Profile } from './profile.ts';
import { downOf, regionsSurvived, survivesAnyRegion, type Requirements } from './requirements.ts';
import { strictnessOf, type Staleness } from './staleness.ts';
import { interruptionMinMs } from '../failureOutcome.ts';

export function describeTradeOffs(
  best: Profile,
  runnerUp: Profile | undefined,
  requirements: Requirements,
): readonly string[] {
  return [
    ...(best.geography ?? []),
    ...describeSurvival(best, requirements),
    ...(best.failures > 0 && best.interruptionMs >= interruptionMinMs
      ? [`A node failure interrupted it for ${milliseconds(best.interruptionMs)}.`]
      : []),
    ...(best.staleBecause !== null && typeof requirements.staleness === 'number'
      ? [`Its freshness was measured without faults, and is not guaranteed: ${best.staleBecause}.`]
      : []),
    ...(runnerUp ? [describeRunnerUp(best, runnerUp, requirements)] : []),
  ];
}

export function describeStaleness(staleness: Staleness): string {
  if (staleness === 'linearizable') return staleness;
  if (staleness === 0) return 'fresh at once';
  return staleness === 'any' ? 'no known bound' : `99.9 % fresh after ${staleness} ms`;
}

export function describeSurvival(profile: Profile, requirements: Requirements): readonly string[] {
  const down = downOf(profile, requirements);
  if (profile.tolerance === null || down === null) return [];
  const { regions = [] } = profile.tolerance;
  const stopping = regions.filter(({ read, write }) => !read || !write).map(({ region }) => region);
  const losing = regions.filter(({ keepsWrites }) => !keepsWrites).map(({ region }) => region);
  const risks = [
    ...(stopping.length > 0 ? [`Losing ${anyOf(stopping)} stops its reads or writes.`] : []),
    ...(losing.length > 0 ? [`Losing ${anyOf(losing)} can lose acknowledged writes.`] : []),
  ];
  return [
    `If each node is down ${percentageOf(requirements.failureProbability)} % of the time, it is available ${availabilityText(down)} of the time: down ${downtimeText(down)} a year.`,
    describeDurability(profile.tolerance),
    ...(survivesAnyRegion(profile) ? ['It survives the loss of any region.'] : risks),
  ];
}

export function describeDurability({ lostDisks, crashLosesWrites }: Tolerance): string {
  if (crashLosesWrites) return 'A crash can lose an acknowledged write, even if no disk is lost.';
  if (lostDisks === 0) return 'One lost disk can lose an acknowledged write.';
  return `An acknowledged write survives ${plural(lostDisks, 'lost disk')}.`;
}

function anyOf(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} or ${names.at(-1)}`;
}

function describeRunnerUp(best: Profile, runnerUp: Profile, requirements: Requirements): string {
  const [lost, gained] = [advantages(runnerUp, best, requirements), advantages(best, runnerUp, requirements)];
  const gains = gained.map(({ what, better, worse }) => `${what} (${better} against ${worse})`);
  const losses = lost.map(({ what, better, worse }) => `${what} (${worse} against ${better})`);
  const flaw = runnerUp.failures === 0 && requirements.failures > 0 ? ' which survives no node failure,' : '';
  const against = `Against the runner-up, ${runnerUp.name},${flaw} it gives up`;
  const loses = lost.length === 0 ? `${against} nothing that was compared.` : `${against} ${listed(losses)}.`;
  return gains.length === 0 ? loses : `${loses} It gains ${listed(gains)}.`;
}

interface Advantage {
  readonly what: string;
  readonly better: string;
  readonly worse: string;
}

/** Where `one` is better than `other`. Latencies within 5 % are equal, and what is not known is not compared. */
function advantages(one: Profile, other: Profile, requirements: Requirements): readonly Advantage[] {
  const compare = <T>(
    what: string,
    of: (profile: Profile) => T | null,
    isBetter: (a: T, b: T) => boolean,
    text: (value: T) => string,
  ): Advantage[] => {
    const [a, b] = [of(one), of(other)];
    const differs = a !== null && b !== null && isBetter(a, b) && text(a) !== text(b);
    return differs ? [{ what, better: text(a), worse: text(b) }] : [];
  };
  const isFaster = (a: number, b: number): boolean => !isAboutAsCheap(b, { meanMs: a });
  const mean = (ms: number): string => `mean ${milliseconds(ms)}`;
  const isLess = (a: number, b: number): boolean => a < b;
  const isMore = (a: number, b: number): boolean => a > b;
  return [
    ...compare('read speed', ({ readMs }) => readMs, isFaster, mean),
    ...compare('write speed', ({ writeMs }) => writeMs, isFaster, mean),
    ...compare(
      'consistency',
      ({ staleness }) => staleness,
      (a, b) => strictnessOf(a) > strictnessOf(b),
      describeStaleness,
    ),
    ...compare('availability', (profile) => downOf(profile, requirements), isLess, availabilityText),
    ...compare(
      'continuity when a node fails',
      ({ failures, interruptionMs }) => (failures === 0 ? null : interruptionMs),
      (a, b) => b - a >= interruptionMinMs,
      (ms) => (ms < interruptionMinMs ? 'no interruption' : `an interruption of ${milliseconds(ms)}`),
    ),
    ...compare('tolerance of node failures', ({ failures }) => failures, isMore, String),
    ...compare('tolerance of lost disks', ({ tolerance }) => tolerance?.lostDisks ?? null, isMore, String),
    ...compare(
      'tolerance of lost regions',
      (profile) => (profile.tolerance?.regions ? regionsSurvived(profile) : null),
      isMore,
      String,
    ),
    ...compare(
      'a smaller cluster',
      ({ nodes }) => nodes,
      isLess,
      (nodes) => plural(nodes, 'node'),
    ),
  ];
}
