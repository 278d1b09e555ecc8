/** The decision, in words. The terminal, the page with its controls, and bench.json all show what `answerOf` returns. */
import type { BenchView } from '../view.ts';
import type { Mode, SmallestCluster } from '../../../harness/contract/bench.ts';
import { availabilityText } from '../../data/availability.ts';
import { listed, milliseconds } from '../../data/format.ts';
import type { Language } from '../../../harness/contract/language.ts';
import { answerWords } from '../words/answer.ts';
import type { Profile } from '../../../harness/decision/profile.ts';
import {
  isAboutAsFast,
  nextFaster,
  ranked,
  suitable,
  type PricedProfile,
} from '../../../harness/decision/ranking.ts';
import { describeRelaxations } from './relaxations.ts';
import { isConsistentEnough, type Requirements } from '../../../harness/decision/requirements.ts';
import { describeNextFaster, describeRisks, describeStaleness } from './tradeOffs.ts';

export interface DecisionData {
  /** Subjects with a violation or with errors have none. */
  readonly profiles: readonly Profile[];
  /** Where the latencies come from, unless they are computed. */
  readonly mode: Mode;
  readonly size?: BenchView['size'];
  /** From the flags, the defaults and the page's controls. */
  readonly initial: Requirements;
  /** Some subjects have not been measured yet. */
  readonly isUnfinished?: boolean;
  /** Some subjects have no profile because their operations failed. */
  readonly hasFailing?: boolean;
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
  /** Which figures of the best were simulated, measured or computed. */
  readonly basis?: string;
  /** The requirements, the risks and the next faster choice; or else what would help. */
  readonly notes: readonly string[];
}

export function answerOf(data: DecisionData, language: Language, requirements = data.initial): Answer {
  const words = answerWords[language];
  const { profiles } = data;
  const [best, runnerUp] = ranked(profiles, requirements, 2);
  if (best === undefined) return { best, runnerUp, ties: [], ...withoutChoice(data, requirements, language) };
  const others = suitable(profiles, requirements).filter(({ name }) => name !== best.name);
  const kind =
    requirements.staleness === 'linearizable' ? words.linearizableConfiguration : words.configuration;
  const soFar = data.isUnfinished ? words.soFar : '';
  const faster = nextFaster(profiles, requirements, best);
  return {
    best,
    runnerUp,
    ties: others.filter((other) => isAboutAsFast(other, best)),
    sentence: words.best(
      best.name,
      kind + withSize(data, language),
      soFar,
      describeLatency(best, requirements, language),
    ),
    basis: describeBasis(best, data.mode, language),
    notes: [
      words.required(describeRequirements(requirements, [best], language)),
      ...describeRisks(best, requirements, language),
      ...(faster ? [describeNextFaster(best, faster, requirements, language)] : []),
    ],
  };
}

/** `3 nodes` or `n=3`. */
export function describeSize(
  { option, count }: NonNullable<DecisionData['size']>,
  language: Language,
): string {
  return option === 'n' ? `n=${count}` : answerWords[language].nodes(count);
}

/** A name for a chart whose title already says the size. */
export function withoutSize(name: string, size: DecisionData['size']): string {
  const words = name.split(' ');
  return words.filter((word) => size === undefined || word !== `${size.option}=${size.count}`).join(' ');
}

function withSize({ size }: DecisionData, language: Language): string {
  return size ? answerWords[language].withSize(describeSize(size, language)) : '';
}

function describeBasis(
  { isComputed, tolerance, isUntested }: Profile,
  mode: Mode,
  language: Language,
): string {
  const words = answerWords[language];
  const observed = isUntested ? words.unknown : words[mode];
  return words.basis(isComputed ? words.computed : words[mode], tolerance ? words.computed : observed);
}

export function describeLatency(
  { readMs, writeMs }: Profile,
  { readPercent }: Requirements,
  language: Language,
): string {
  const words = answerWords[language];
  if (readPercent === 0) return words.writesTake(milliseconds(writeMs, language));
  if (readPercent === 100) return words.readsTake(milliseconds(readMs, language));
  return words.bothTake(milliseconds(readMs, language), milliseconds(writeMs, language));
}

function withoutChoice(
  data: DecisionData,
  requirements: Requirements,
  language: Language,
): Pick<Answer, 'sentence' | 'notes'> {
  const words = answerWords[language];
  const { profiles, initial, smallestCluster } = data;
  const measured = data.isUnfinished ? words.measuredSoFar : words.configuration;
  const all = (data.hasFailing ? words.withoutErrors(measured) : measured) + withSize(data, language);
  const names = Object.keys(initial) as (keyof Requirements)[];
  const isInitial = names.every((name) => requirements[name] === initial[name]);
  const isTooStrict = profiles.length > 0 && !profiles.some((one) => isConsistentEnough(one, requirements));
  return {
    sentence: words.noneQualifies(all, describeRequirements(requirements, profiles, language)),
    notes: [
      ...(smallestCluster && isInitial ? [describeSmallest(smallestCluster, language)] : []),
      ...describeRelaxations(profiles, requirements, language),
      ...(isTooStrict ? [words.acceptWeaker] : []),
    ],
  };
}

function describeSmallest({ name, nodes, regions }: SmallestCluster, language: Language): string {
  const words = answerWords[language];
  const spread = regions === undefined ? '' : words.inRegions(regions);
  return words.smallestCluster(nodes, spread, name);
}

/** What a plot's recommendation answers. */
export function describeQuestion(data: DecisionData, language: Language): string {
  const { initial, profiles } = data;
  const requirements = describeRequirements(initial, profiles, language);
  return answerWords[language].requiredFor(initial.readPercent, withSize(data, language), requirements);
}

/** Completes `It has to …`. */
function describeRequirements(
  requirements: Requirements,
  profiles: readonly Profile[],
  language: Language,
): string {
  const words = answerWords[language];
  const { staleness, guarantee = 'none', lostRegions, nines, latencyMs = 0 } = requirements;
  const parts: string[] = [];
  if (staleness !== 'any') parts.push(words.beConsistent(describeStaleness(staleness, language)));
  if (guarantee !== 'none') parts.push(words.giveGuarantee(guarantee));
  parts.push(...describeSurvivalWanted(requirements, profiles, language));
  if (lostRegions > 0) parts.push(words.surviveRegions(lostRegions));
  if (nines > 0) parts.push(words.beAvailable(availabilityText(10 ** -nines, language)));
  if (latencyMs > 0) parts.push(words.takeAtMostOnAverage(milliseconds(latencyMs, language)));
  return parts.length === 0 ? words.keepClaim : listed(parts, language);
}

function describeSurvivalWanted(
  { failures, lostDisks }: Requirements,
  profiles: readonly Profile[],
  language: Language,
): string[] {
  const words = answerWords[language];
  const isComputed = profiles.some(({ tolerance }) => tolerance !== null);
  if (lostDisks === 'as-failures' && failures > 0 && isComputed) return [words.surviveNodes(failures)];
  const parts = failures > 0 ? [words.keepServing(failures)] : [];
  const isCounted = profiles.some(({ lostWrites }) => lostWrites !== undefined);
  if (lostDisks === 'as-failures' && failures > 0 && isCounted) parts.push(words.loseNoWrite);
  if (lostDisks !== 'as-failures' && lostDisks > 0) parts.push(words.keepWrites(lostDisks));
  return parts;
}
