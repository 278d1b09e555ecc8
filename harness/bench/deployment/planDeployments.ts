/**
 * Decides which deployments a benchmark measures:
 *
 *   flags → families → search, by formula → finalists
 *
 * No step uses the seed, and regions are taken in alphabetical order, so the result depends on neither.
 */
import { sweptSize } from '../../../reports/bench/sizes.ts';
import { copiesOf } from '../../decision/profile.ts';
import { suitable } from '../../decision/ranking.ts';
import { withDefaults, type Requirements } from '../../decision/requirements.ts';
import { protocolOf } from '../../decision/findings.ts';
import type { BenchResults, BenchSubject } from '../../contract/bench.ts';
import { defaultOptions } from '../../contract/options.ts';
import { regionsOf } from '../../latency/networks.ts';
import { requirementsIn } from '../plan/requirements.ts';
import { selectSubjects, type Selection } from '../plan/selection.ts';
import { gridOf, type BenchSetup } from '../plan/setup.ts';
import { familiesOf, inOneRound } from './families.ts';
import { bestOf, closestOf, compromisesOf, contendersOf, subjectOf, subjectsFor } from './finalists.ts';
import { Search, type Deployment } from './search.ts';

export type Deployments = Selection & Pick<BenchResults, 'requirements' | 'search'>;

type Given = NonNullable<BenchResults['requirements']>;

export function planDeployments(setup: BenchSetup): Deployments {
  const given = { ...ownClaimOf(setup), ...requirementsIn(setup.config, setup.network) };
  if (setup.isPlanned) return acrossRegions(setup, given);
  const selection = selectSubjects(setup, gridOf(setup));
  const { subjects } = selection;
  if (Object.keys(given).length === 0) return selection;
  const isSearched = regionsOf(setup.network).length === 0 && setup.program === undefined;
  const added = isSearched ? alternativesTo(subjects, setup, given) : [];
  return { ...selection, subjects: [...subjects, ...added], requirements: given };
}

/** By default, a simulated program has to keep the strongest guarantee that it claims with its own options. */
function ownClaimOf({ program }: BenchSetup): Given {
  if (program === undefined) return {};
  const { model } = program;
  return { guarantee: model.claim(defaultOptions(model)).guarantees[0] ?? 'none' };
}

function acrossRegions(setup: BenchSetup, given: Given): Deployments {
  const { requested, others, skipped } = familiesOf(setup);
  const search = searchFor(setup, given);
  const byFamily = requested.map((family) => search.deploymentsOf(family));
  const all = [...byFamily.flat(), ...others.flatMap((family) => search.deploymentsOf(family))];
  // Whoever needs to survive no node failure does not need to survive the loss of a region either.
  const wanted = { lostRegions: given.failures === 0 ? 0 : 1, ...given };
  const requirements = requirementsFor(all, setup, wanted);
  const comparesSizes = sweptSize(requested.map(({ subject }) => subject)) !== undefined;
  const closest = (deployments: readonly Deployment[]): Deployment | undefined =>
    closestOf(deployments, comparesSizes ? requirementsFor(deployments, setup, wanted) : requirements);
  // For the second answer: without faults, quorums that intersect give fresh reads in one round.
  const oneRound = given.guarantee === undefined ? others.flatMap(inOneRound) : [];
  const fresh = oneRound.flatMap((family) =>
    bestOf(suitable(search.deploymentsOf(family), { ...requirements, staleness: 'any' }), requirements),
  );
  const subjects = subjectsFor(
    byFamily.flatMap((deployments) => closest(deployments) ?? []),
    [...contendersOf(all, requirements), ...fresh],
  );
  // What a user's program survives is not known beforehand, and a default must not rule it out for that.
  const isKnown =
    requested.every(({ model }) => model !== undefined) && all.some(({ tolerance }) => tolerance !== null);
  const { failures, lostRegions } = requirements;
  return {
    subjects,
    skipped,
    requirements: { ...given, ...(isKnown && (comparesSizes ? { lostRegions } : { failures, lostRegions })) },
    search: { deployments: search.compared, isPruned: search.isPruned },
  };
}

/**
 * What the search adds on a network without regions: for each configuration, the smallest clusters that meet the requirements, if
 * they are larger or use another protocol. Latency is then all jitter, which the formula leaves out, so all of them are measured.
 * If none qualifies, the closest are.
 */
function alternativesTo(
  subjects: readonly BenchSubject[],
  setup: BenchSetup,
  given: Given,
): readonly BenchSubject[] {
  const { requested, others } = familiesOf(setup);
  const search = searchFor(setup, given);
  const byFamily = [...requested, ...others].map((family) => search.deploymentsOf(family));
  const all = byFamily.flat();
  const requirements = requirementsFor(all, setup, { ...given, latencyMs: 0 });
  const smallest = byFamily.flatMap((deployments) => {
    const meeting = suitable(deployments, requirements);
    const size = Math.min(...meeting.map(({ nodes }) => nodes));
    return meeting.filter(({ nodes }) => nodes === size);
  });
  const isNew = (deployment: Deployment): boolean => {
    if (deployment.nodes > deployment.family.subject.nodes) return true;
    const added = subjectOf(deployment);
    return !subjects.some((one) => one.model === added.model && protocolOf(one) === protocolOf(added));
  };
  return subjectsFor([], [...smallest, ...compromisesOf(all, requirements)].filter(isNew));
}

function searchFor({ network, loads: [load] }: BenchSetup, { guarantee }: Given): Search {
  return new Search(network, load?.readShare ?? 0.5, (guarantee ?? 'linearizable') === 'linearizable');
}

function requirementsFor(all: readonly Deployment[], setup: BenchSetup, given: Given): Requirements {
  const { failureProbability } = setup.config;
  const assumptions = {
    readPercent: 100 * (setup.loads[0]?.readShare ?? 0.5),
    ...(failureProbability !== undefined && { failureProbability }),
  };
  const copies = all.map(
    ({ family, nodes, tolerance }) => tolerance && copiesOf({ ...family.subject, nodes }),
  );
  return withDefaults({ ...given, ...assumptions }, copies);
}
