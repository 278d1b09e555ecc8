/**
 * A follow-up that leaves the healed cluster alone, and warns if it keeps holding elections. It is an epilogue, like catchUp.ts.
 *
 * It takes time, so it needs a suspicion: an election without a fault. But a seed's faults leave hardly any time for one, so every
 * second seed is watched in any case.
 */
import { message } from '../../contract/messages/index.ts';
import { exitWarning } from '../../faults/faultReports.ts';
import { scriptStep, type FinishedRun, type Step } from '../followUp.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import type { Waits } from '../waits.ts';
import { hasWholeRoster } from './finalDemand.ts';

/** The longest that it takes. */
export const steadyLeaderMs = 60_000;
/** This many in a row are not the aftermath of a fault. */
const electionsMin = 3;
/** A leader that lasts this long is steady. The pace is at least the time that a failover has taken. */
const steadyPaces = 2;

export function* steadyLeader(run: FinishedRun, options: RunnerOptions): Iterable<Step> {
  const { config, history, port, faults, progress } = run;
  const isNetworkSteady = options.isLive === true || options.hasSteadyNetwork === true;
  if (run.catchUpMs === 0 || !isNetworkSteady) return;
  const isDue = faults.leaderWatch.hadCalmElection || (options.isLive !== true && config.seed % 2 === 1);
  if (!isDue || !progress.watch.hasRoles || progress.stall !== undefined) return;
  if (!hasWholeRoster(history) || faults.down.length > 0) return;
  let hasExited = false;
  function* whole(): Waits {
    const startMs = port.elapsedMs();
    if (!(yield* keepsElecting(run)) || hasExited) return;
    const seconds = Math.ceil((port.elapsedMs() - startMs) / 1000);
    progress.caveats.push(message('leader-unsteady', { elections: electionsMin, seconds }));
  }
  yield {
    ...scriptStep(whole(), port.inMs(steadyLeaderMs)),
    onExited(node, why) {
      hasExited = true;
      run.warn(exitWarning(node, why));
    },
    isEpilogue: true,
  };
}

function* keepsElecting({ progress, roster }: FinishedRun): Waits<boolean> {
  const { watch, paceMs } = progress;
  const ledTerm = (): number => {
    const leader = watch.leaderOf(roster.nodes);
    return leader === undefined ? 0 : watch.views.get(leader)!.term;
  };
  // An election that is under way does not count.
  let term = Math.max(0, ...[...watch.views.values()].map((view) => view.term));
  const isElected = (): boolean => ledTerm() > term;
  for (let elections = 0; elections < electionsMin; elections++) {
    yield* watch.until(isElected, steadyPaces * paceMs);
    if (!isElected()) return false;
    term = ledTerm();
  }
  return true;
}
