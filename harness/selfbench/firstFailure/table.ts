/** The times to the first failure, as text. */
import { aligned, plural } from '../../../reports/data/format.ts';
import { duration } from '../checkers/table.ts';
import type { CaseName } from './cases.ts';
import type { BugTime, FirstFailureSummary, MeanTime, ProfileYield } from './summary.ts';

export function firstFailureLines(summary: FirstFailureSummary): readonly string[] {
  const { bugs, skipped, profiles, geometricMeans, starts, budgetMs } = summary;
  return [
    ...aligned([['bug', 'found', 'CPU time to failure', 'from each starting seed'], ...bugs.map(bugRow)]),
    ...skipped.map((one) => `skipped ${labelOf(one)}: ${one.reason}`),
    '',
    ...aligned([
      ['profile', 'seeds', 'CPU time', 'finds', 'finds per CPU second'],
      ...profiles.map(profileRow),
    ]),
    '',
    ...geometricMeans.map(meanLine),
    `${plural(starts, 'starting seed')} for each bug; a miss is ${duration(budgetMs)} of CPU time without a failure`,
  ];
}

export function bugRow(bug: BugTime): string[] {
  const { finds, searches, cpuMsToFailure } = bug;
  return [
    labelOf(bug),
    `${finds}/${searches.length}`,
    `${finds === 0 ? '> ' : ''}${duration(cpuMsToFailure)}`,
    searches.map(({ failure, cpuMs }) => (failure === null ? 'miss' : duration(cpuMs))).join(', '),
  ];
}

function labelOf({ model, bug, profile }: CaseName): string {
  return profile === undefined ? `${model} ${bug}` : `${model} ${bug} (${profile})`;
}

function profileRow({ profile, seeds, cpuMs, finds, findsPerCpuSecond }: ProfileYield): string[] {
  return [profile, String(seeds), duration(cpuMs), String(finds), findsPerCpuSecond.toFixed(2)];
}

function meanLine({ profile, bugs, missed, cpuMsToFailure }: MeanTime): string {
  const label = `geometric mean of ${plural(bugs, 'bug')}${profile === undefined ? '' : ` (${profile})`}`;
  const time = duration(cpuMsToFailure);
  return missed === 0 ? `${label}: ${time}` : `${label}: > ${time}, with ${missed} never found`;
}
