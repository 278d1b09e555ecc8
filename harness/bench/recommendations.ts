/**
 * The two recommendations of a benchmark: the best linearizable subject, and the best one with 99.9 % fresh reads after 10 ms.
 * With `--guarantee`, the only one is the best subject with that guarantee. Each also has to meet the user's other requirements.
 *
 * The cost of a subject is its mean response time under the primary load: the time that clients spend waiting and, by Little's
 * law, the number of requests in flight. Costs within 5 % tie; the smaller cluster then wins, and after that the linearizable
 * subject. Subjects that are unavailable with one node down rank below all others, since surviving that is the point of
 * replication. Subjects with errors in the absence of faults rank last, because the mean covers successful operations only.
 *
 * Nothing is recommended without evidence. Runs without a violation prove nothing, so a subject counts as linearizable only if
 * it also claims to be. A share of fresh reads needs its confidence interval, a prediction or a guarantee to support it.
 */
import type { Recommendation, Comparison, Staleness, SubjectResults } from '../contract/bench.ts';
import { primaryMode, isBroken, wasLinearizable, measurementsOf } from '../../reports/bench/findings.ts';
import type { Validity } from '../contract/verdict.ts';
import {
  isFresh,
  isLinearizable,
  keeps,
  recommendedFreshAfterMs as freshAfterMs,
} from '../../reports/bench/choice.ts';
import { percent, share } from '../../reports/data/format.ts';
import { candidateOf, describeCost, weaknessRank, namesOf, type Candidate } from './candidates.ts';
import { cheapestOf, isAboutAsCheap } from '../../reports/bench/decision/cost.ts';
import { displayNames } from '../../reports/bench/names.ts';
import { readPercentOf } from '../../reports/bench/decision/profile.ts';
import { unmetNeeds, withDefaults, type Requirements } from '../../reports/bench/decision/requirements.ts';

interface Requirement {
  readonly name: Recommendation['question'];
  /** Completes `r=1 w=2 is the best …`. */
  readonly is: string;
  /** Completes `No configuration …`. Runs cannot prove a guarantee that is not claimed, so it may hold or not. */
  readonly none: (candidates: readonly Candidate[]) => string;
  /** Explains what is needed for a definite result. */
  readonly open?: string;
  decide(subject: SubjectResults): Validity;
}

const requirements: readonly Requirement[] = [
  {
    name: 'linearizable',
    is: 'linearizable configuration',
    none: (candidates) =>
      candidates.every(({ results }) => isBroken(results) || wasLinearizable(results) === false)
        ? 'is linearizable'
        : 'is known to be linearizable',
    decide: isLinearizable,
  },
  {
    name: 'fresh',
    is: 'configuration with 99.9 % fresh reads after 10 ms',
    none: () => 'has 99.9 % fresh reads after 10 ms',
    open: 'Confirming 99.9 % takes about 4,000 reads, all fresh. Fewer are enough if the configuration is predicted or guaranteed to reach 99.9 %.',
    decide: (results) => isFresh(results, freshAfterMs),
  },
];

function questionsFor(guarantee: Requirements['guarantee']): readonly Requirement[] {
  if (guarantee === undefined) return requirements;
  if (guarantee === 'linearizable') return requirements.slice(0, 1);
  const required: Requirement = {
    name: 'guarantee',
    is: guarantee === 'none' ? 'configuration' : `configuration with the guarantee ${guarantee}`,
    none: () => (guarantee === 'none' ? 'keeps its claim' : `has the guarantee ${guarantee}`),
    decide: (results) => (guarantee === 'none' ? !isBroken(results) : keeps(results, guarantee)),
  };
  return [required];
}

/** `comparisons` are the significance tests on real processes, where two measurements may differ by chance. */
export function recommend(
  subjects: readonly SubjectResults[],
  comparisons: readonly Comparison[] = [],
  given: Partial<Requirements> = {},
): Recommendation[] {
  const mode = primaryMode(subjects);
  const nameOf = displayNames(subjects.map(({ subject }) => subject));
  const candidates = subjects
    .flatMap((results, position) =>
      candidateOf(nameOf(results.subject), results, results[mode], {
        position,
        mayStop: given.failures === 0,
      }),
    )
    .sort((a, b) => a.meanMs - b.meanMs);
  const missing = subjects.length - candidates.length;
  const isUnfinished = subjects.some((results) => !results[mode]);
  const readPercent = candidates[0] ? readPercentOf(candidates[0].load) : 50;
  const found = {
    wanted: wantedOf({ ...given, readPercent }, candidates),
    candidates,
    comparisons: mode === 'real' ? comparisons : [],
    isUnfinished,
    all: isUnfinished
      ? 'configuration measured so far'
      : missing > 0
        ? 'configuration that responded'
        : 'configuration',
  };
  return questionsFor(given.guarantee).map((requirement) => {
    const recommendation = recommendationFor(requirement, found);
    if (missing === 0) return recommendation;
    return {
      ...recommendation,
      details: [
        ...recommendation.details,
        `${missing} of ${subjects.length} configurations were not measured or did not respond.`,
      ],
    };
  });
}

/**
 * Subjects that a node failure stops rank last, and stay in the pool to be mentioned. But a limit may rule out all the
 * others, and surviving a failure must not be given up for it silently.
 */
function wantedOf(given: Partial<Requirements>, candidates: readonly Candidate[]): Requirements {
  const hasLimit = [given.nines, given.lostDisks, given.latencyMs].some(Boolean);
  const { failures } = withDefaults(given, candidates, hasLimit ? ['failures'] : []);
  return withDefaults({ ...given, failures, guarantee: 'none' }, candidates, []);
}

interface CandidatePool {
  /** All requirements but that of consistency. */
  readonly wanted: Requirements;
  readonly candidates: readonly Candidate[];
  readonly comparisons: readonly Comparison[];
  /** Subjects that are not measured yet may be cheaper. */
  readonly isUnfinished: boolean;
  /** Describes the candidates, after `No`. */
  readonly all: string;
}

function recommendationFor(requirement: Requirement, found: CandidatePool): Recommendation {
  const { candidates, comparisons, isUnfinished, wanted } = found;
  const decided = candidates
    .filter((candidate) => unmetNeeds(candidate, wanted).length === 0)
    .map((candidate) => ({ candidate, does: requirement.decide(candidate.results) }));
  const withVerdict = (verdict: Validity): Candidate[] =>
    decided.filter(({ does }) => does === verdict).map(({ candidate }) => candidate);
  const [suitable, unknown] = [withVerdict(true), withVerdict('unknown')];
  const best = bestOf(suitable);
  if (!best)
    return { question: requirement.name, subject: null, ...noRecommendation(requirement, found, unknown) };
  const runnerUp = bestOf(suitable.filter((other) => other !== best));
  // Faster subjects may have lost to it on this condition alone.
  const condition = survivalPhrase(best, wanted);
  const ties = suitable.filter(
    (other) =>
      other !== best && weaknessRank(other) === weaknessRank(best) && isAboutAsCheap(other.meanMs, best),
  );
  return {
    question: requirement.name,
    subject: best.results.subject.name,
    sentence: `${best.name} is the best ${requirement.is}${isUnfinished ? ' so far' : ''}${condition}: ${describeCost(best)}.`,
    details: [
      ...onFewerNodes(best, suitable),
      ...comparedWithFastest(best, candidates, requirement),
      ...failureNotes(best),
      ...claimNotes(best),
      ...(candidates.some(wasDisturbed)
        ? ['The machine was busy during the benchmark, so another run may give a different result.']
        : []),
      ...warningsOf(best, suitable, ties),
      ...significanceNotes(best, suitable, comparisons),
      ...evidenceNotes(
        unknown.filter((other) => other.meanMs < best.meanMs || weaknessRank(other) < weaknessRank(best)),
      ),
    ],
    ...(runnerUp && { runnerUp: runnerUp.results.subject.name }),
    ...(ties.length > 0 && { ties: ties.map(({ results }) => results.subject.name) }),
  };
}

function survivalPhrase(best: Candidate, { lostRegions, failures, nines, lostDisks }: Requirements): string {
  if (failures > 1 || lostRegions > 1 || nines > 0 || lostDisks > 0) return ' that meets your requirements';
  if (lostRegions > 0) return ' that survives the loss of a region';
  return best.wasNodeDown && best.stops === null ? ' that survives one node failure' : '';
}

function bestOf(suitable: readonly Candidate[]): Candidate | undefined {
  const leastFlaws = Math.min(...suitable.map(weaknessRank));
  return cheapestOf(suitable.filter((candidate) => weaknessRank(candidate) === leastFlaws));
}

function noRecommendation(
  requirement: Requirement,
  { candidates, all }: CandidatePool,
  unknown: readonly Candidate[],
): Pick<Recommendation, 'sentence' | 'details'> {
  if (candidates.length === 0)
    return {
      sentence: `Nothing has been measured yet, so the best ${requirement.is} is unknown.`,
      details: [],
    };
  if (unknown.length === 0 && candidates.some(({ results }) => requirement.decide(results) !== false))
    return { sentence: `No ${requirement.is} is known to meet all requirements.`, details: [] };
  if (unknown.length === 0)
    return {
      sentence: `No ${all} ${requirement.none(candidates)}.`,
      details: requirement.name === 'fresh' ? freshestOf(candidates) : [],
    };
  return {
    sentence: `The best ${requirement.is} is unknown.`,
    details: [...evidenceNotes(unknown), ...(requirement.open ? [requirement.open] : [])],
  };
}

/** Shows how close the best candidate comes. */
function freshestOf(candidates: readonly Candidate[]): string[] {
  const shares = candidates.flatMap(({ name, results }) => {
    const fresh = isBroken(results) ? null : leastFreshOf(results);
    return fresh === null ? [] : [{ name, fresh }];
  });
  const [first] = shares.sort((a, b) => b.fresh - a.fresh);
  return first ? [`The closest is ${first.name}, with ${share(first.fresh)}.`] : [];
}

function evidenceNotes(unknown: readonly Candidate[]): string[] {
  return unknown.length === 0 ? [] : [`Not enough evidence for: ${namesOf(unknown)}.`];
}

function wasDisturbed({ load }: Candidate): boolean {
  return load.runs.some(({ isDisturbed }) => isDisturbed);
}

/** Lists the other suitable candidates that are not significantly slower. */
function significanceNotes(
  best: Candidate,
  suitable: readonly Candidate[],
  comparisons: readonly Comparison[],
): string[] {
  const similar = suitable.filter((other) => {
    const names = [best, other].map(({ results }) => results.subject.name);
    const both = comparisons.filter(({ a, b }) => a !== b && names.includes(a) && names.includes(b));
    return both.length > 0 && !both.some(({ isSignificant }) => isSignificant);
  });
  return similar.length === 0 ? [] : [`No significant difference from: ${namesOf(similar, best.nodes)}.`];
}

function failureNotes({ failed }: Candidate): string[] {
  return failed === 0
    ? []
    : [`${percent(failed, 1)} of its operations failed; the latencies do not include them.`];
}

/** Reads may be fresh only until a node fails and loses the writes that it acknowledged. */
function claimNotes({ results: { claim } }: Candidate): string[] {
  return claim.guarantees.length === 0 ? [`It guarantees nothing: ${claim.because}.`] : [];
}

/** A slightly lower latency may not be worth more machines. */
function onFewerNodes(best: Candidate, suitable: readonly Candidate[]): string[] {
  const smaller = cheapestOf(
    suitable.filter((other) => other.nodes < best.nodes && weaknessRank(other) <= weaknessRank(best)),
  );
  return smaller ? [`On ${smaller.nodes} nodes, the best is ${smaller.name}: ${describeCost(smaller)}.`] : [];
}

function comparedWithFastest(
  best: Candidate,
  candidates: readonly Candidate[],
  { name }: Requirement,
): string[] {
  const broken = candidates.filter(({ results, meanMs }) => isBroken(results) && meanMs < best.meanMs);
  const fastest = cheapestOf(candidates.filter(({ results }) => !isBroken(results)));
  const scope = broken.length > 0 ? 'without a violation' : 'overall';
  const fresh = name === 'fresh' && fastest ? pointOf(fastest.probes) : undefined;
  const freshnessNote = fresh
    ? `, and ${share(fresh.fresh)} of its reads are fresh after ${freshAfterMs} ms`
    : '';
  return [
    ...(fastest && fastest !== best
      ? [`The fastest ${scope} is ${fastest.name}: ${describeCost(fastest)}${freshnessNote}.`]
      : []),
    ...(fastest === best && broken.length === 0
      ? [`No other configuration is faster${candidates[0] === best ? '' : ' by more than 5 %'}.`]
      : []),
    ...(broken.length > 0
      ? [`Faster configurations that violated their claimed guarantee: ${namesOf(broken, best.nodes)}.`]
      : []),
  ];
}

function warningsOf(
  best: Candidate,
  suitable: readonly Candidate[],
  similar: readonly Candidate[],
): string[] {
  const others = suitable.filter((other) => other !== best);
  const [unreliable] = others.filter(({ failed, meanMs }) => failed > best.failed && meanMs < best.meanMs);
  const errorNotes = unreliable
    ? [`${unreliable.name} is faster, but ${percent(unreliable.failed, 1)} of its operations failed.`]
    : [];
  if (best.stops !== null)
    return [
      `Its ${best.stops} fail while one node is down${others.every(({ stops }) => stops !== null) ? ', as in every configuration that qualifies' : ''}.`,
      ...errorNotes,
    ];
  const [fragile] = others.filter(
    (other) => other !== unreliable && other.stops !== null && other.meanMs < best.meanMs,
  );
  return [
    ...errorNotes,
    ...(best.wasNodeDown ? [] : ['Its availability with one node down was not measured.']),
    ...(fragile ? [`${fragile.name} is faster, but its ${fragile.stops} fail while one node is down.`] : []),
    ...(similar.length > 0 ? [`Within 5 % of its latency: ${namesOf(similar, best.nodes)}.`] : []),
  ];
}

function pointOf(staleness: Staleness | null): Staleness['fresh'][number] | undefined {
  return staleness?.fresh.find(({ afterMs }) => afterMs === freshAfterMs);
}

/** In the mode where fewer reads were fresh; null if staleness was not measured. */
function leastFreshOf(results: SubjectResults): number | null {
  const found = measurementsOf(results).flatMap(({ staleness }) => pointOf(staleness)?.fresh ?? []);
  return found.length === 0 ? null : Math.min(...found);
}
