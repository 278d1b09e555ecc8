/** Sums up a replay: chooses the runs that count, and takes their verdict from results/manyRuns.ts. */
import { distinct, message, phrasesOf, withCoded } from '../../contract/messages/index.ts';
import type { Ledger } from '../../contract/results.ts';
import { stoppedGaps } from '../../results/evidence/campaign.ts';
import { isVacuous } from '../../results/manyRuns.ts';
import { summaryOf } from '../result.ts';
import { gaveUpIn } from '../trials/gaveUp.ts';
import type { Summary } from '../trials/tally.ts';
import type { Trial } from '../trials/trial.ts';
import { reportedRun } from './outcome.ts';
import type { Stage } from './retries.ts';

/** The totals and the hash are those of the scenario, so that they can be compared. The verdict is that of all runs. */
export function replaySummary(stages: readonly Stage[], isStopped: boolean, hasFinalReads: boolean): Summary {
  // A replay claims nothing beyond its scenario.
  const { account: _, ...own } = summaryOf(trialsOf(stages, 'scenario'));
  const { valid, gaps, firstUnknown, notInjected } = summaryOf(countedRuns(stages, hasFinalReads));
  const failing = reportedRun(stages);
  return withCoded({
    ...own,
    valid: isStopped && valid === true ? 'unknown' : valid,
    caveats: distinct([...phrasesOf(own, own.caveats), ...gaveUpIn(stages.flatMap(({ trials }) => trials))]),
    failures: failing === undefined ? [] : [failing.trial],
    unknown: firstUnknown === null ? 0 : 1,
    firstUnknown,
    notInjected,
    gaps: isStopped ? stoppedGaps(message('replay-stopped')) : gaps,
  });
}

function countedRuns(stages: readonly Stage[], hasFinalReads: boolean): readonly Trial[] {
  const exact = trialsOf(stages, 'scenario');
  const timings = trialsOf(stages, 'timings');
  // Shrinking drops the final reads if the failure needs none. The first other timing has the same steps, with those reads.
  const isSuperseded = !hasFinalReads && timings[0]?.outcome === 'passed';
  // A shrunk scenario may hold just one request, which a fixed program refuses at every timing.
  const telling = timings.filter(({ outcome }) => !isVacuous(outcome) && outcome !== 'missed');
  const further = [
    ...telling.map(asAltered),
    ...trialsOf(stages, 'seed'),
    ...trialsOf(stages, 'seed-timings').map(asAltered),
  ];
  return [...(isSuperseded ? exact.map(asAltered) : exact), ...further.map(withoutDemands)];
}

function trialsOf(stages: readonly Stage[], what: Stage['what']): readonly Trial[] {
  return stages.find((stage) => stage.what === what)?.trials ?? [];
}

/** A run whose steps were moved or dropped may miss its situation, or give the program no chance to show its recovery. */
function asAltered(trial: Trial): Trial {
  return trial.outcome === 'missed' || trial.outcome === 'stuck' ? { ...trial, outcome: 'vacuous' } : trial;
}

/** The further runs can supply the evidence that the scenario lacks, but ask for none of their own. */
function withoutDemands({ faults, ledger = {}, ...trial }: Trial): Trial {
  const supplied: Ledger = Object.fromEntries(
    Object.entries(ledger).map(([witness, all]) => [witness, all.map((one) => ({ ...one, due: 0 }))]),
  );
  const injected = faults?.injected ?? [];
  return { ...trial, ledger: supplied, faults: { requested: [], planned: [], due: [], injected } };
}
