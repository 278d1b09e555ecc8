/**
 * Behind a proxy, responses that stop changing do not show that the replicas agree: the proxy may always read the same one.
 * Unless two were compared, convergence is therefore left out of a pass. A pass that rested on it alone is unknown.
 */
import type { FaultEvent } from '../contract/faultEvent.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { message, withCoded } from '../contract/messages/index.ts';
import type { Gap } from '../contract/results.ts';
import { strongest } from '../verdict/levels.ts';
import type { CheckOutcome } from '../verdict/runChecks.ts';
import { bypassesLinks } from './evidence/links.ts';
import type { RunFacts } from './evidence/scene.ts';

const level: Guarantee = 'convergence';

export function withoutHiddenConvergence(
  outcome: CheckOutcome,
  events: readonly FaultEvent[],
  { config: { test }, observed }: Pick<RunFacts, 'config' | 'observed'>,
): CheckOutcome {
  const { plan, levels, checkers, deciding } = outcome;
  const verdict = checkers.get(level);
  const isHidden = events.some((event) => hidesReplicas(event, observed));
  if (!isHidden || verdict?.valid !== true) return outcome;
  const isOther = (name: string): boolean => name !== level;
  const held = levels.held.filter(isOther);
  const reason = message('convergence-hidden');
  // A directed test is about its own steps.
  const isOnlyLevel = plan.levels.includes(level) && !plan.levels.some(isOther) && test === undefined;
  const isUnknown = isOnlyLevel && outcome.valid === true;
  const gap: Gap = withCoded({ code: 'no-read', owner: 'setup', text: reason });
  return {
    ...outcome,
    ...(isUnknown && { valid: 'unknown' }),
    plan: isUnknown
      ? { ...plan, gaps: [...(plan.gaps ?? []), gap] }
      : { ...plan, levels: plan.levels.filter(isOther) },
    levels: { ...levels, held, strongestHeld: strongest(held), undecided: [...levels.undecided, level] },
    checkers: new Map(checkers).set(level, withCoded({ ...verdict, valid: 'unknown', reason })),
    deciding: isUnknown ? deciding : deciding.filter(isOther),
  };
}

/** Reads with a node cut off compare nothing if the proxy gets around the cut. */
function hidesReplicas(event: FaultEvent, observed: RunFacts['observed']): boolean {
  if (event.kind !== 'replicas') return false;
  return event.compared.length === 0 || (event.isThroughProxy === true && bypassesLinks(observed));
}
