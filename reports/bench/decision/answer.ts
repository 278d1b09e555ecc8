/** The decision, in words. The terminal, the page with its controls, and bench.json all show what `answerOf` returns. */
import type { SmallestCluster } from '../../../harness/contract/bench.ts';
import { availabilityText } from '../../data/availability.ts';
import { listed, milliseconds, plural } from '../../data/format.ts';
import type { Profile } from './profile.ts';
import { isAboutAsFast, nextFaster, ranked, suitable, type PricedProfile } from './ranking.ts';
import { describeRelaxations } from './relaxations.ts';
import { isConsistentEnough, type Requirements } from './requirements.ts';
import { describeNextFaster, describeRisks, describeStaleness } from './tradeOffs.ts';

/** Plain data, because the page carries it for its controls. */
export interface DecisionData {
  /** Subjects with a violation or with errors have none. */
  readonly profiles: readonly Profile[];
  /** From the flags and the defaults. */
  readonly initial: Requirements;
  /** Some subjects have not been measured yet. */
  readonly isUnfinished?: boolean;
  /** For the initial requirements. */
  readonly smallestCluster?: SmallestCluster | undefined;
}

export interface Answer {
  readonly best: PricedProfile | undefined;
  readonly runnerUp: PricedProfile | undefined;
  /** The others that qualify and are about as fast. */
  readonly ties: readonly PricedProfile[];
  /** Starts with the name of the best, if there is one. */
  readonly sentence: string;
  /** The requirements, the risks and the next faster choice; or else what would help. */
  readonly notes: readonly string[];
}

export function answerOf(data: DecisionData, requirements = data.initial): Answer {
  const { profiles } = data;
  const [best, runnerUp] = ranked(profiles, requirements, 2);
  if (best === undefined) return { best, runnerUp, ties: [], ...withoutChoice(data, requirements) };
  const others = suitable(profiles, requirements).filter(({ name }) => name !== best.name);
  const kind = requirements.staleness === 'linearizable' ? 'linearizable configuration' : 'configuration';
  const soFar = data.isUnfinished ? ' so far' : '';
  const faster = nextFaster(profiles, requirements, best);
  return {
    best,
    runnerUp,
    ties: others.filter((other) => isAboutAsFast(other, best)),
    sentence: `${best.name} is the best ${kind}${soFar}: ${describeLatency(best, requirements)}.`,
    notes: [
      `Required: ${describeRequirements(requirements, profiles)}.`,
      ...describeRisks(best, requirements),
      ...(faster ? [describeNextFaster(best, faster, requirements)] : []),
    ],
  };
}

export function describeLatency({ readMs, writeMs }: Profile, { readPercent }: Requirements): string {
  if (readPercent === 0) return `writes take ${milliseconds(writeMs)} on average`;
  if (readPercent === 100) return `reads take ${milliseconds(readMs)} on average`;
  return `reads take ${milliseconds(readMs)} and writes ${milliseconds(writeMs)} on average`;
}

function withoutChoice(data: DecisionData, requirements: Requirements): Pick<Answer, 'sentence' | 'notes'> {
  const { profiles, initial, smallestCluster } = data;
  const all = data.isUnfinished ? 'configuration measured so far' : 'configuration';
  const names = Object.keys(initial) as (keyof Requirements)[];
  const isInitial = names.every((name) => requirements[name] === initial[name]);
  const isTooStrict = profiles.length > 0 && !profiles.some((one) => isConsistentEnough(one, requirements));
  return {
    sentence: `No ${all} is known to ${describeRequirements(requirements, profiles)}.`,
    notes: [
      ...(smallestCluster && isInitial ? [describeSmallest(smallestCluster)] : []),
      ...describeRelaxations(profiles, requirements),
      ...(isTooStrict ? ['To accept weaker consistency, use --guarantee with another level, or none.'] : []),
    ],
  };
}

function describeSmallest({ name, nodes, regions }: SmallestCluster): string {
  const spread = regions === undefined ? '' : ` in ${regions} regions`;
  return `The smallest cluster that does has ${plural(nodes, 'node')}${spread}: ${name}. Its latency was not measured.`;
}

/** Completes `It has to …`. */
function describeRequirements(requirements: Requirements, profiles: readonly Profile[]): string {
  const { staleness, guarantee = 'none', lostRegions, nines, latencyMs = 0 } = requirements;
  const parts: string[] = [];
  if (staleness !== 'any') parts.push(`be ${describeStaleness(staleness)}`);
  if (guarantee !== 'none') parts.push(`give the guarantee ${guarantee}`);
  parts.push(...describeSurvivalWanted(requirements, profiles));
  if (lostRegions > 0) parts.push(`survive ${plural(lostRegions, 'lost region')}`);
  if (nines > 0) parts.push(`be available ${availabilityText(10 ** -nines)} of the time`);
  if (latencyMs > 0) parts.push(`take at most ${milliseconds(latencyMs)} on average`);
  return parts.length === 0 ? 'keep its own claim' : listed(parts);
}

function describeSurvivalWanted(
  { failures, lostDisks }: Requirements,
  profiles: readonly Profile[],
): string[] {
  const isComputed = profiles.some(({ tolerance }) => tolerance !== null);
  if (lostDisks === 'as-failures' && failures > 0 && isComputed)
    return [`survive ${plural(failures, 'node failure')} (keep serving, and lose no acknowledged write)`];
  const parts = failures > 0 ? [`keep serving with ${plural(failures, 'node')} down`] : [];
  if (lostDisks !== 'as-failures' && lostDisks > 0)
    parts.push(`keep acknowledged writes after ${plural(lostDisks, 'lost disk')}`);
  return parts;
}
