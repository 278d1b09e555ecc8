/** `--test search`: plans a run that its seed draws from the conditions of the program's statement. */
import { clusterOf } from '../checkers/promises/facts.ts';
import { promiseChecker } from '../checkers/promises/index.ts';
import type { RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import type { RuntimeAbilities } from '../contract/injection.ts';
import { message } from '../contract/messages/index.ts';
import { schemaProblems } from '../contract/schemas/validate.ts';
import { searchName, type Statement } from '../contract/statement.ts';
import { passesQuorumSizes } from '../contract/submission.ts';
import type { OptionValues, System } from '../contract/system.ts';
import { noClaim } from '../directed/directedRun.ts';
import { nodesMinDefault } from '../directed/directedTest.ts';
import { beginsAtStartUp, type SearchAction } from '../directed/search/actions.ts';
import type { Layout } from '../directed/search/drawFaults.ts';
import { drawOverlappingRun, drawRun } from '../directed/search/drawRun.ts';
import { SearchDirector } from '../directed/search/searchDirector.ts';
import type { Workload } from '../generator/workload.ts';
import { Runner } from '../run/runner.ts';
import { optionName } from '../targets/modelOptions.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { planRun, type Plan } from './plan.ts';
import type { PlanSettings } from './planner.ts';

/** Far longer than any run takes. It only stops one that hangs. */
const timeLimitSeconds = 3600;
/** A real run of overlapping clients takes a second or two. That of a slow program ends early, and is judged as far as it got. */
const realSecondsMax = 10;

export interface SearchPlan<Model extends System> extends Plan<Model> {
  readonly actions: readonly SearchAction[];
}

/** `actions` replace those that the seed draws. Throws UsageError. */
export function planSearch<Model extends System>(
  target: SystemUnderTest<Model>,
  runtime: RuntimeAbilities,
  actions?: readonly SearchAction[],
): SearchPlan<Model> {
  return planActions(target, runtime, (...drawn) => actions ?? drawRun(...drawn));
}

/** For real processes. Throws UsageError. */
export function planRealSearch<Model extends System>(target: SystemUnderTest<Model>): SearchPlan<Model> {
  return planActions(target, undefined, drawRun);
}

/** Without a `runtime`, the run is on real processes. */
function planActions<Model extends System>(
  target: SystemUnderTest<Model>,
  runtime: RuntimeAbilities | undefined,
  draw: (statement: Statement, layout: Layout, seed: number) => readonly SearchAction[],
): SearchPlan<Model> {
  const { seed = 1, set = [] } = target.settings;
  const common = { ...target.settings, seed, test: searchName, rate: 0, timeLimit: timeLimitSeconds };
  const { config } = planRun(target, { ...common, directed: { name: searchName, faults: [] } }, runtime);
  const stated = checkedStatement(config);
  const onlyOverlaps = runtime === undefined && stated.drawsRealRuns !== true;
  const statement = { ...stated, ...(onlyOverlaps && { faults: [] }) };
  const { data, overlap = 1, faults = [] } = statement;
  // The command that repeats overlapping clients has no seed.
  const drawn = optionsFor(onlyOverlaps ? 0 : seed, statement, config);
  const settings: PlanSettings = {
    ...common,
    ...(onlyOverlaps && { timeLimit: realSecondsMax }),
    nodes: Math.max(nodesMinDefault, config.nodes),
    workload: data === 'counter' ? 'counter' : 'register',
    set: [
      ...set.filter((pair) => !Object.hasOwn(drawn, optionName(pair))),
      ...Object.entries(drawn).map(([name, value]) => `${name}=${value}`),
    ],
    concurrency: `${overlap}n`,
    directed: {
      name: searchName,
      faults: [...new Set(faults.map((name) => (name === 'one-way' ? 'partition' : name)))],
    },
  };
  const plan = planRun(target, settings, runtime);
  const cluster = clusterOf(plan.config);
  const { entrances } = plan.description.roster;
  const nodes = cluster.members.map((_, at) => at + 1);
  const proxy = cluster.members.includes(entrances[0]!) ? undefined : nodes.length + 1;
  const actions = (onlyOverlaps ? drawOverlappingRun : draw)(statement, { nodes, proxy }, seed);
  const recordsLogs = data === 'log';
  const script = { actions, isReal: runtime === undefined, recordsLogs };
  return {
    ...plan,
    actions,
    workload: searchWorkload(plan.workload, plan.config),
    scripted: (options) =>
      new Runner({
        ...options,
        description: { ...options.description, deduplicates: false, claim: noClaim },
        skipsFirstWrite: beginsAtStartUp(actions),
        lead: (run) => new SearchDirector(script, statement, cluster, run),
      }),
  };
}

/** The workload with the promises as its only check. */
export function searchWorkload(workload: Workload, config: RunConfig): Workload {
  const promises = promiseChecker(checkedStatement(config), clusterOf(config));
  return { ...workload, always: [promises], checker: () => null, entails: {} };
}

/** Throws UsageError. */
export function checkedStatement({ submission }: RunConfig): Statement {
  const statement = submission?.manifest.statement;
  if (statement === undefined) throw new UsageError(message('promise.no-statement'));
  const problems = schemaProblems('statement', statement);
  if (problems.length > 0) throw new UsageError(`statement: ${problems.join('; ')}`);
  return statement;
}

/** Consecutive seeds take the statement's options in turn. A manifest with fixed quorum sizes keeps those. */
function optionsFor(seed: number, { options = [{}] }: Statement, { submission }: RunConfig): OptionValues {
  const drawn = options[seed % options.length]!;
  const { r: _, w: __, ...others } = drawn;
  return passesQuorumSizes(submission!.manifest) ? drawn : others;
}
