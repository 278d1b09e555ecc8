/** How much CPU time the simulator needs to find each planted bug. Start-up and shrinking are not counted. */
import { withDefaults } from '../../campaign/campaign.ts';
import { runInPool, type PoolOptions } from '../../engine/workerPool.ts';
import { casesOf, type BugCase, type Selection } from './cases.ts';
import type { Search, SearchTask } from './search.ts';
import { bugTimeOf, geometricMeansOf, yieldsOf, type BugTime, type FirstFailureSummary } from './summary.ts';

export interface FirstFailureSettings extends Selection {
  /** The compiled searchMain.ts. */
  readonly program: PoolOptions['program'];
  /** The first seed of each bug's first search. */
  readonly seed: number;
  /** Searches for each bug. */
  readonly starts: number;
  /** The CPU time of one search. */
  readonly budgetMs: number;
  readonly signal: AbortSignal;
  readonly onBug: (bug: BugTime) => void;
}

/** Large, so that searches share no seed, and prime, so that they begin with different profiles. */
const seedsBetweenStarts = 1_000_003;

/** The correct model runs first, so that the first bug does not pay for V8's compilation. */
const warmUpMsMax = 3000;

/** Throws UsageError. */
export async function benchFirstFailure(settings: FirstFailureSettings): Promise<FirstFailureSummary> {
  const { starts, budgetMs } = settings;
  const { cases, skipped } = casesOf(settings);
  const bugs: BugTime[] = [];
  for (const model of new Set(cases.map((one) => one.model))) {
    const own = cases.filter((one) => one.model === model);
    bugs.push(...(await measureModel(model, own, settings)));
  }
  return {
    starts,
    budgetMs,
    bugs,
    skipped,
    geometricMeans: geometricMeansOf(bugs),
    profiles: yieldsOf(bugs),
  };
}

/** Each model gets a fresh worker, as in `sim`. */
async function measureModel(
  model: string,
  cases: readonly BugCase[],
  settings: FirstFailureSettings,
): Promise<readonly BugTime[]> {
  const { program, seed, starts, budgetMs, signal, onBug } = settings;
  const warmUp = {
    options: withDefaults({ model }),
    firstSeed: 0,
    budgetMs: Math.min(budgetMs, warmUpMsMax),
  };
  const firstSeeds = Array.from({ length: starts }, (_, at) => seed + at * seedsBetweenStarts);
  const tasks = cases.flatMap(({ options }) =>
    firstSeeds.map((firstSeed) => ({ options, firstSeed, budgetMs })),
  );
  const bugs: BugTime[] = [];
  const searches: Search[] = [];
  const onResult = (search: Search, task: SearchTask): void => {
    if (task !== warmUp) searches.push(search);
    if (searches.length < starts) return;
    const { options: _, ...name } = cases[bugs.length]!;
    const bug = bugTimeOf(name, searches.splice(0));
    bugs.push(bug);
    onBug(bug);
  };
  await runInPool({ program, workers: 1, tasks: [warmUp, ...tasks].values(), signal, onResult });
  signal.throwIfAborted();
  return bugs;
}
