/** The ways to make a generated run of a search simpler. */
import { brokenPromiseIn } from '../../checkers/promises/record.ts';
import type { DrawnFault, SearchAction } from '../../directed/search/actions.ts';
import { deltaDebug, type Current, type Reduction } from './reductions.ts';
import type { Scenario } from './scenario.ts';

function actionsOf({ scenario }: Current): readonly SearchAction[] {
  return scenario.actions ?? [];
}

/** The run is the same up to the failure, so this needs no luck. */
function* endAtFailure(current: Current): Iterable<Scenario> {
  const played = brokenPromiseIn(current.history)?.played ?? Infinity;
  if (played < actionsOf(current).length)
    yield { ...current.scenario, actions: actionsOf(current).slice(0, played) };
}

/** Most failures need only the requests on their own key. */
function* oneKey(current: Current): Iterable<Scenario> {
  const { key } = brokenPromiseIn(current.history) ?? {};
  const actions = actionsOf(current).flatMap((action): SearchAction[] => {
    if (!('send' in action) || action.key === key || action.retries) return [action];
    return action.interrupt === undefined ? [] : [{ faults: action.interrupt.faults }];
  });
  if (actions.length < actionsOf(current).length) yield { ...current.scenario, actions };
}

const fewerActions: Reduction = (current) =>
  deltaDebug(
    () => actionsOf(current),
    (actions) => ({ ...current.scenario, actions }),
  );

function faultsOf(action: SearchAction): readonly DrawnFault[] {
  if ('send' in action) return action.interrupt?.faults ?? [];
  return 'faults' in action ? action.faults : [];
}

/** Removes the faults that have the same name from all actions, one name at a time. */
function fewerFaultsBy(nameOf: (fault: DrawnFault) => string): Reduction {
  return function* (current) {
    for (const name of new Set(actionsOf(current).flatMap(faultsOf).map(nameOf))) {
      const actions = actionsOf(current).map((action) => {
        const faults = faultsOf(action).filter((fault) => nameOf(fault) !== name);
        if ('faults' in action) return { ...action, faults };
        return 'send' in action && action.interrupt
          ? { ...action, interrupt: { ...action.interrupt, faults } }
          : action;
      });
      yield { ...current.scenario, actions };
    }
  };
}

/** A failure that is left with a level needs it, and so belongs to the promise about that level. */
function* noLevels(current: Current): Iterable<Scenario> {
  for (const [at, action] of actionsOf(current).entries()) {
    if (!('send' in action) || (action.level ?? action.omits) === undefined) continue;
    const { level: _, omits: __, ...plain } = action;
    yield { ...current.scenario, actions: actionsOf(current).with(at, plain) };
  }
}

export const searchReductions: readonly Reduction[] = [
  endAtFailure,
  oneKey,
  fewerFaultsBy(({ start }) => start),
  fewerActions,
  fewerFaultsBy((fault) => JSON.stringify(fault)),
  noLevels,
];
