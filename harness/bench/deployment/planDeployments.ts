/**
 * Decides which deployments a benchmark measures:
 *
 *   flags → families → search, by formula → finalists
 *
 * No step uses the seed, and regions are taken in alphabetical order, so the result depends on neither.
 */
import { ranked, relaxations } from '../../../reports/bench/decision/ranking.ts';
import { unmetNeeds, withDefaults } from '../../../reports/bench/decision/requirements.ts';
import type { BenchResults, BenchSubject } from '../../contract/bench.ts';
import { regionsOf } from '../../latency/networks.ts';
import { requirementsIn } from '../plan/requirements.ts';
import { selectSubjects } from '../plan/selection.ts';
import { defaultSweeps, type BenchSetup } from '../plan/setup.ts';
import type { SubjectSelection } from '../plan/subjects.ts';
import { familiesOf, inOneRound } from './families.ts';
import { closestOf, contendersOf, subjectsFor } from './finalists.ts';
import { Search } from './search.ts';

export type Deployments = SubjectSelection & Pick<BenchResults, 'requirements' | 'search'>;

type Given = NonNullable<BenchResults['requirements']>;

export function planDeployments(setup: BenchSetup): Deployments {
  const given = requirementsIn(setup.config, setup.network);
  if (setup.isPlanned) return acrossRegions(setup, given);
  const { subjects, skipped } = selectSubjects(setup, defaultSweeps(setup.config));
  if (Object.keys(given).length === 0) return { subjects, skipped };
  const larger = regionsOf(setup.network).length === 0 ? largerClusters(setup, given) : [];
  return { subjects: [...subjects, ...larger], skipped, requirements: given };
}

function acrossRegions(setup: BenchSetup, given: Given): Deployments {
  const { requested, others, skipped } = familiesOf(setup);
  const search = searchFor(setup, given);
  const byFamily = requested.map((family) => search.deploymentsOf(family));
  const all = [...byFamily.flat(), ...others.flatMap((family) => search.deploymentsOf(family))];
  const requirements = withDefaults({ ...given, ...assumptionsOf(setup) }, all, ['failures', 'lostRegions']);
  // For the second answer: without faults, quorums that intersect give fresh reads in one round.
  const oneRound = given.guarantee === undefined ? others.flatMap(inOneRound) : [];
  const fresh = oneRound.flatMap((family) =>
    ranked(search.deploymentsOf(family), { ...requirements, staleness: 'any' }, 1),
  );
  const subjects = subjectsFor(
    byFamily.flatMap((deployments) => closestOf(deployments, requirements) ?? []),
    [...contendersOf(all, requirements), ...fresh],
  );
  // What a user's program survives is not known beforehand, and a default must not rule it out for that.
  const isKnown = requested.every(({ model }) => model !== undefined);
  const { failures, lostRegions } = requirements;
  return {
    subjects,
    skipped,
    requirements: { ...given, ...(isKnown && { failures, lostRegions }) },
    search: { deployments: search.compared, isPruned: search.isPruned },
  };
}

/**
 * For each configuration that is too small for the requirements, the smallest clusters that meet them. Without regions,
 * latency is all jitter, which the formula leaves out, so all of them are measured. If none qualifies, the closest are.
 */
function largerClusters(setup: BenchSetup, given: Given): readonly BenchSubject[] {
  const { requested, others } = familiesOf(setup);
  const search = searchFor(setup, given);
  const byFamily = [...requested, ...others].map((family) => search.deploymentsOf(family));
  const all = byFamily.flat();
  const requirements = withDefaults({ ...given, ...assumptionsOf(setup), latencyMs: 0 }, all, ['failures']);
  const smallest = byFamily.flatMap((deployments) => {
    const suitable = deployments.filter((one) => unmetNeeds(one, requirements).length === 0);
    const size = Math.min(...suitable.map(({ nodes }) => nodes));
    return suitable.filter(({ nodes }) => nodes === size);
  });
  const closest = relaxations(all, requirements).map(({ profile }) => profile);
  const larger = [...smallest, ...closest].filter(({ nodes, family }) => nodes > family.subject.nodes);
  return subjectsFor([], larger);
}

function searchFor({ network, loads: [load] }: BenchSetup, { guarantee }: Given): Search {
  return new Search(network, load?.readShare ?? 0.5, (guarantee ?? 'linearizable') === 'linearizable');
}

function assumptionsOf({ loads: [load], config }: BenchSetup): Parameters<typeof withDefaults>[0] {
  const { failureProbability } = config;
  return {
    readPercent: 100 * (load?.readShare ?? 0.5),
    ...(failureProbability !== undefined && { failureProbability }),
  };
}
