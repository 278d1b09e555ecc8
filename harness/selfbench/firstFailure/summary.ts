/** Condenses searches to a time for each bug, their geometric mean, and the yield of each profile. */
import type { CaseName, SkippedCase } from './cases.ts';
import { totalOf, type Effort, type Search } from './search.ts';

export interface BugTime extends CaseName {
  readonly finds: number;
  /**
   * The time of all searches, misses included, for each find. Seeds are independent, so this estimates the mean time to the
   * first failure whatever the budget. Without a find it is the time spent, a lower bound.
   */
  readonly cpuMsToFailure: number;
  readonly searches: readonly Search[];
}

export interface MeanTime extends Pick<CaseName, 'profile'> {
  readonly bugs: number;
  /** Bugs that no search found. With any, the mean is a lower bound. */
  readonly missed: number;
  readonly cpuMsToFailure: number;
}

export interface ProfileYield extends Effort {
  readonly profile: string;
  readonly finds: number;
  readonly findsPerCpuSecond: number;
}

/** The output of `--json`; see benchFirstFailure.schema.json. */
export interface FirstFailureSummary {
  readonly starts: number;
  readonly budgetMs: number;
  readonly bugs: readonly BugTime[];
  readonly skipped: readonly SkippedCase[];
  /** One for the default campaign, or one for each selected profile. */
  readonly geometricMeans: readonly MeanTime[];
  readonly profiles: readonly ProfileYield[];
}

export function bugTimeOf(name: CaseName, searches: readonly Search[]): BugTime {
  const finds = searches.filter(({ failure }) => failure !== null).length;
  return { ...name, finds, cpuMsToFailure: totalOf(searches).cpuMs / Math.max(finds, 1), searches };
}

export function geometricMeansOf(all: readonly BugTime[]): readonly MeanTime[] {
  return [...new Set(all.map(({ profile }) => profile))].map((profile) => {
    const bugs = all.filter((bug) => bug.profile === profile);
    const logSum = bugs.reduce((sum, { cpuMsToFailure }) => sum + Math.log(cpuMsToFailure), 0);
    return {
      ...(profile !== undefined && { profile }),
      bugs: bugs.length,
      missed: bugs.filter(({ finds }) => finds === 0).length,
      cpuMsToFailure: Math.exp(logSum / bugs.length),
    };
  });
}

export function yieldsOf(bugs: readonly BugTime[]): readonly ProfileYield[] {
  const searches = bugs.flatMap((bug) => bug.searches);
  const names = new Set(searches.flatMap(({ profiles }) => Object.keys(profiles)));
  return [...names].sort().map((profile) => {
    const effort = totalOf(searches.map(({ profiles }) => profiles[profile]));
    const finds = searches.filter(({ failure }) => failure?.profile === profile).length;
    return { profile, ...effort, finds, findsPerCpuSecond: (1000 * finds) / effort.cpuMs };
  });
}
