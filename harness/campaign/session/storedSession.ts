/** How the run folder of a session differs from that of a seed. */
import type { Op } from '../../contract/event.ts';
import { inEnglish, message, type Phrase } from '../../contract/messages/index.ts';
import type { Results } from '../../contract/results.ts';
import { faultWarnings } from '../../faults/faultReports.ts';
import { claimScopeWarnings } from '../../results/claimScope.ts';
import { injectedFaults } from '../../results/evidence/faults.ts';
import { sessionLevels } from '../../verdict/run.ts';
import type { TrialPlan } from '../trials/trialPlan.ts';
import { unfinishedEvent } from './session.ts';
import { faultEventsIn } from '../../contract/faultEvent.ts';

/** The plan by which a run is judged. A session may ignore a move, so it has to show only the faults that it injected. */
export function asPlayed(plan: TrialPlan, history: readonly Op[]): TrialPlan {
  if (plan.session === undefined) return plan;
  return { ...plan, config: { ...plan.config, faults: [...injectedFaults(faultEventsIn(history))] } };
}

/** Leaves out the warnings about random runs: a person aims the faults, and clients need not move between nodes. */
export function sessionWarnings(
  { description, config, session }: TrialPlan,
  { valid, warnings, faults, guarantee }: Results,
  history: readonly Op[],
): Phrase[] {
  const mayMove =
    sessionLevels.has(config.guarantee ?? '') || session?.moves.some(({ kind }) => kind === 'start-load');
  const misleading = [
    ...faultWarnings([], faults),
    ...(mayMove ? [] : claimScopeWarnings(description.claim, config.guarantee, guarantee)),
  ].map(inEnglish);
  const kept = warnings.filter((warning) => !misleading.includes(warning));
  if (valid === false || history.at(-1)?.f !== unfinishedEvent) return kept;
  return [message('session-unfinished'), ...kept];
}
