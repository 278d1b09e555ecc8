/**
 * The two sentences on top of the report: the cheapest subject that is linearizable, and the cheapest whose reads are
 * 99.9 % fresh after 10 ms.
 *
 * Cheapest is the least mean response time of the first load, reads and writes as they are mixed there: the time that
 * clients spend waiting, and by Little's law what they keep open meanwhile. Differences below 5 % count as none; then the
 * smaller cluster is the cheaper one, and among equals what is linearizable. Subjects whose reads or writes stop when one
 * node is down come after all others, however fast: who replicates wants to survive that. Last come those whose operations
 * fail without any reason, since the mean is that of what succeeded. Both are named beside the recommendation.
 *
 * Nothing is recommended for what was not decided. Linearizable is what claims to be and was never seen otherwise, since
 * runs without a violation alone prove nothing. A share of fresh reads counts with its interval, or with a reason to expect it.
 */
import type { Recommendation, Comparison, Measured, Staleness, SubjectResults } from '../contract/bench.ts';
import { primaryMode, isBroken, wasLinearizable } from '../contract/benchFindings.ts';
import type { Validity } from '../contract/verdict.ts';
import { percent, share } from '../../reports/data/format.ts';
import {
  candidateOf,
  cheapestOf,
  claims,
  costOf,
  flawsOf,
  isAboutAsCheap,
  isLinearizable,
  namesOf,
  nodesOf,
  type Candidate,
} from './candidates.ts';

const freshShare = 0.999;
const freshAfterMs = 10;

interface Requirement {
  readonly name: Recommendation['question'];
  /** `r=1 w=2 is the cheapest …` */
  readonly is: string;
  /** `None of these …`. What nobody claims may still be so, or not: no run can show it. */
  readonly none: (candidates: readonly Candidate[]) => string;
  /** What would decide it. */
  readonly open?: string;
  decide(subject: SubjectResults): Validity;
}

const requirements: readonly Requirement[] = [
  {
    name: 'linearizable',
    is: 'that is linearizable',
    none: (candidates) =>
      candidates.every(({ results }) => isBroken(results) || wasLinearizable(results) === false)
        ? 'is linearizable'
        : 'is known to be linearizable',
    decide: isLinearizable,
  },
  {
    name: 'fresh',
    is: 'whose reads are 99.9 % fresh after 10 ms',
    none: () => 'has 99.9 % of its reads fresh after 10 ms',
    open: 'It takes some 4,000 reads without a stale one, or a reason to expect as much.',
    decide: isFresh,
  },
];

/** `comparisons` are those on real processes, where two figures may differ by chance. */
export function recommend(
  subjects: readonly SubjectResults[],
  comparisons: readonly Comparison[] = [],
): Recommendation[] {
  const mode = primaryMode(subjects);
  const candidates = subjects
    .flatMap((results) => candidateOf(results, results[mode]))
    .sort((a, b) => a.meanMs - b.meanMs);
  const missing = subjects.length - candidates.length;
  const isUnfinished = subjects.some((results) => !results[mode]);
  const found = {
    candidates,
    comparisons: mode === 'real' ? comparisons : [],
    isUnfinished,
    all: isUnfinished ? 'that was measured so far' : missing > 0 ? 'that answered' : 'of these',
  };
  return requirements.map((requirement) => {
    const recommendation = recommendationFor(requirement, found);
    if (missing === 0) return recommendation;
    return {
      ...recommendation,
      details: [
        ...recommendation.details,
        `${missing} of ${subjects.length} were not measured, or answered nothing.`,
      ],
    };
  });
}

interface Found {
  readonly candidates: readonly Candidate[];
  readonly comparisons: readonly Comparison[];
  /** What has yet to be measured may be cheaper. */
  readonly isUnfinished: boolean;
  /** What the candidates are, after `None`. */
  readonly all: string;
}

function recommendationFor(requirement: Requirement, found: Found): Recommendation {
  const { candidates, comparisons, isUnfinished } = found;
  const decided = candidates.map((candidate) => ({ candidate, does: requirement.decide(candidate.results) }));
  const having = (wanted: Validity): Candidate[] =>
    decided.filter(({ does }) => does === wanted).map(({ candidate }) => candidate);
  const [suitable, open] = [having(true), having('unknown')];
  const leastFlaws = Math.min(...suitable.map(flawsOf));
  const best = cheapestOf(suitable.filter((candidate) => flawsOf(candidate) === leastFlaws));
  if (!best) return { question: requirement.name, subject: null, ...withoutAny(requirement, found, open) };
  return {
    question: requirement.name,
    subject: best.name,
    sentence: `${best.name} is ${isUnfinished ? 'so far ' : ''}the cheapest ${requirement.is}: ${costOf(best)}.`,
    details: [
      ...onFewerNodes(best, suitable),
      ...comparedWithFastest(best, candidates, requirement),
      ...failuresOf(best),
      ...claimOf(best),
      ...(candidates.some(wasDisturbed)
        ? ['The machine was disturbed meanwhile, so another run may say otherwise.']
        : []),
      ...warningsOf(best, suitable),
      ...perhapsByChance(best, suitable, comparisons),
      ...undecided(open.filter((other) => other.meanMs < best.meanMs || flawsOf(other) < flawsOf(best))),
    ],
  };
}

function withoutAny(
  requirement: Requirement,
  { candidates, all }: Found,
  open: readonly Candidate[],
): Pick<Recommendation, 'sentence' | 'details'> {
  if (candidates.length === 0)
    return {
      sentence: `Nothing was measured yet that could be the cheapest ${requirement.is}.`,
      details: [],
    };
  if (open.length === 0)
    return {
      sentence: `None ${all} ${requirement.none(candidates)}.`,
      details: requirement.name === 'fresh' ? freshestOf(candidates) : [],
    };
  return {
    sentence: `Which is the cheapest ${requirement.is} was not decided.`,
    details: [...undecided(open), ...(requirement.open ? [requirement.open] : [])],
  };
}

/** How far from enough they are. */
function freshestOf(candidates: readonly Candidate[]): string[] {
  const shares = candidates.flatMap(({ name, results }) => {
    const fresh = isBroken(results) ? null : leastFreshOf(results);
    return fresh === null ? [] : [{ name, fresh }];
  });
  const [first] = shares.sort((a, b) => b.fresh - a.fresh);
  return first ? [`The freshest is ${first.name}: ${share(first.fresh)}.`] : [];
}

function undecided(open: readonly Candidate[]): string[] {
  return open.length === 0 ? [] : [`Undecided: ${namesOf(open)}.`];
}

function wasDisturbed({ load }: Candidate): boolean {
  return load.runs.some(({ isDisturbed }) => isDisturbed);
}

/** Others that qualify, and are not slower by more than chance. */
function perhapsByChance(
  best: Candidate,
  suitable: readonly Candidate[],
  comparisons: readonly Comparison[],
): string[] {
  const alike = suitable.filter((other) => {
    const names = [best.name, other.name];
    const both = comparisons.filter(({ a, b }) => a !== b && names.includes(a) && names.includes(b));
    return both.length > 0 && !both.some(({ isSignificant }) => isSignificant);
  });
  return alike.length === 0 ? [] : [`No significant difference from: ${namesOf(alike, nodesOf(best))}.`];
}

function failuresOf({ failed }: Candidate): string[] {
  return failed === 0 ? [] : [`${percent(failed, 1)} of its operations failed, which no latency tells.`];
}

/** Reads may be fresh until a node is lost, and what it had acknowledged with it. */
function claimOf({ results: { claim } }: Candidate): string[] {
  return claim.guarantees.length === 0 ? [`It guarantees nothing: ${claim.because}.`] : [];
}

/** Not everybody has more machines for a little less time. */
function onFewerNodes(best: Candidate, suitable: readonly Candidate[]): string[] {
  const smaller = cheapestOf(
    suitable.filter((other) => nodesOf(other) < nodesOf(best) && flawsOf(other) <= flawsOf(best)),
  );
  return smaller ? [`On ${nodesOf(smaller)} nodes it is ${smaller.name}: ${costOf(smaller)}.`] : [];
}

function comparedWithFastest(
  best: Candidate,
  candidates: readonly Candidate[],
  { name }: Requirement,
): string[] {
  const broken = candidates.filter(({ results, meanMs }) => isBroken(results) && meanMs < best.meanMs);
  const fastest = cheapestOf(candidates.filter(({ results }) => !isBroken(results)));
  const ofWhich = broken.length > 0 ? 'that keeps what it claims' : 'of all';
  const fresh = name === 'fresh' && fastest ? pointOf(fastest.staleness) : undefined;
  const butStale = fresh ? `, and ${share(fresh.fresh)} of its reads are fresh` : '';
  return [
    ...(fastest && fastest !== best
      ? [`The fastest ${ofWhich} is ${fastest.name}: ${costOf(fastest)}${butStale}.`]
      : []),
    ...(fastest === best && broken.length === 0
      ? [`Nothing that was measured is faster${candidates[0] === best ? '' : ' by more than 5 %'}.`]
      : []),
    ...(broken.length > 0
      ? [`Faster, but seen to break what is claimed: ${namesOf(broken, nodesOf(best))}.`]
      : []),
  ];
}

function warningsOf(best: Candidate, suitable: readonly Candidate[]): string[] {
  const others = suitable.filter((other) => other !== best);
  const [unreliable] = others.filter(({ failed, meanMs }) => failed > best.failed && meanMs < best.meanMs);
  const beside = unreliable
    ? [`${unreliable.name} is faster, but ${percent(unreliable.failed, 1)} of its operations failed.`]
    : [];
  if (best.stops !== null)
    return [
      `Its ${best.stops} fail while one node is down${others.every(({ stops }) => stops !== null) ? ', as with all that qualify' : ''}.`,
      ...beside,
    ];
  const [fragile] = others.filter(
    (other) => other !== unreliable && other.stops !== null && other.meanMs < best.meanMs,
  );
  const alike = others.filter(
    (other) => flawsOf(other) === flawsOf(best) && isAboutAsCheap(other.meanMs, best),
  );
  return [
    ...beside,
    ...(best.wasNodeDown ? [] : ['Whether it goes on while one node is down was not measured.']),
    ...(fragile ? [`${fragile.name} is faster, but its ${fragile.stops} fail while one node is down.`] : []),
    ...(alike.length > 0 ? [`About as cheap, within 5 %: ${namesOf(alike, nodesOf(best))}.`] : []),
  ];
}

function pointOf(staleness: Staleness | null): Staleness['fresh'][number] | undefined {
  return staleness?.fresh.find(({ afterMs }) => afterMs === freshAfterMs);
}

/** In the mode where fewer reads were fresh; null where nobody looked. */
function leastFreshOf(results: SubjectResults): number | null {
  const found = measurementsOf(results).flatMap(({ staleness }) => pointOf(staleness)?.fresh ?? []);
  return found.length === 0 ? null : Math.min(...found);
}

function measurementsOf({ sim, real }: SubjectResults): Measured[] {
  return [sim, real].filter((measured) => measured !== undefined);
}

/**
 * A share of 1 in a thousand reads does not yet show 99.9 %. It counts all the same if something else says so, too: the
 * prediction from the latencies, or the claim, since a regular register returns the last acknowledged write or a later one.
 * In the same way a share below it counts with a prediction below it.
 */
function isFresh(results: SubjectResults): Validity {
  if (isBroken(results)) return false;
  const isRegular =
    claims(results, 'regular') && measurementsOf(results).some(({ verdict }) => verdict.valid === true);
  const verdicts = measurementsOf(results).flatMap(({ staleness }): Validity[] => {
    const point = pointOf(staleness);
    if (!point || point.reads === 0) return [];
    const isDoubted = point.fresh < freshShare && (point.predicted ?? 1) < freshShare;
    if (point.high < freshShare || isDoubted) return [false];
    const isExpected = isRegular || (point.predicted ?? 0) >= freshShare;
    return [point.low >= freshShare || (point.fresh >= freshShare && isExpected) || 'unknown'];
  });
  if (verdicts.includes(false)) return false;
  return verdicts.includes(true) || (verdicts.length === 0 && isRegular) || 'unknown';
}
