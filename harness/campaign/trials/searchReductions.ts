/** The ways to make a generated run of a search simpler. */
import { brokenPromiseIn } from '../../checkers/promises/record.ts';
import {
  actionsOfSeries,
  keyPadding,
  valueLimit,
  type DrawnFault,
  type SearchAction,
  type Send,
} from '../../directed/search/actions.ts';
import { deltaDebug, type Current, type Reduction } from './reductions.ts';
import type { Scenario } from './scenario.ts';

/** A series this short is shrunk request by request. */
const shortSeriesMax = 8;
/** The least part of a longer one that is removed. A failure that needs a size would make each finer attempt a waste. */
const seriesPartMin = 1 / 8;

function actionsOf({ scenario: { script } }: Current): readonly SearchAction[] {
  return script.kind === 'search' ? script.steps : [];
}

function withActions({ scenario }: Current, steps: readonly SearchAction[]): Scenario {
  return { ...scenario, script: { kind: 'search', steps } };
}

/** The run is the same up to the failure, so this needs no luck. */
function* endAtFailure(current: Current): Iterable<Scenario> {
  const played = brokenPromiseIn(current.history)?.played ?? Infinity;
  if (played < actionsOf(current).length) yield withActions(current, actionsOf(current).slice(0, played));
}

/** Most failures need only the requests on their own key. */
function* oneKey(current: Current): Iterable<Scenario> {
  const { key } = brokenPromiseIn(current.history) ?? {};
  const actions = actionsOf(current).flatMap((action): SearchAction[] => {
    if ('series' in action) return filtered(action, (request) => request.key === key);
    if (!('send' in action) || action.key === key || action.retries) return [action];
    return action.interrupt === undefined ? [] : [{ faults: action.interrupt.faults }];
  });
  yield* ifChanged(current, actions);
}

function* ifChanged(current: Current, actions: readonly SearchAction[]): Iterable<Scenario> {
  if (JSON.stringify(actions) !== JSON.stringify(actionsOf(current))) yield withActions(current, actions);
}

/** What is left of an action with only these of its requests. */
function filtered(action: SearchAction, isKept: (request: Send) => boolean): SearchAction[] {
  if (!('series' in action)) return 'send' in action && !isKept(action) ? [] : [action];
  const series = action.series.filter(isKept);
  return series.length === 0 ? [] : [{ ...action, series }];
}

/** Few attempts at a large run fit the budget. These remove at once what a failure that needs its series is least likely to need. */
function* aroundSeries(current: Current): Iterable<Scenario> {
  if (!actionsOf(current).some((action) => 'series' in action)) return;
  const { key } = brokenPromiseIn(current.history) ?? {};
  const keeping = (isKept: (request: Send, action: SearchAction) => boolean): SearchAction[] =>
    actionsOf(current).flatMap((action) =>
      filtered(action, (request) => request.retries === true || isKept(request, action)),
    );
  yield* ifChanged(
    current,
    keeping((request) => request.send !== 'read' || request.key === key),
  );
  yield* ifChanged(
    current,
    keeping((request, action) => request.send === 'read' || 'series' in action),
  );
  const lastUpdates = actionsOf(current).findLastIndex(
    (action) => 'series' in action && action.series[0]?.send !== 'read',
  );
  yield* ifChanged(
    current,
    actionsOf(current).filter(
      (action, at) => at > lastUpdates || !('send' in action) || action.send !== 'read',
    ),
  );
}

/** Removes each series, or else its last or first half, then a quarter and so on. */
function* shorterSeries(current: Current): Iterable<Scenario> {
  for (const at of actionsOf(current).keys())
    for (let part = 1; part >= seriesPartMin;) {
      const actions = actionsOf(current);
      const action = actions[at]!;
      if (!('series' in action) || action.series.length <= shortSeriesMax) break;
      const count = Math.ceil(part * action.series.length);
      for (const series of part === 1 ? [[]] : [action.series.slice(0, -count), action.series.slice(count)])
        if (actionsOf(current) === actions)
          yield withActions(current, actions.with(at, { ...action, series }));
      if (actionsOf(current) === actions) part /= 2;
    }
}

function* noShortSeries(current: Current): Iterable<Scenario> {
  const actions = actionsOf(current).flatMap((action): readonly SearchAction[] =>
    'series' in action && action.series.length <= shortSeriesMax ? actionsOfSeries(action) : [action],
  );
  yield* ifChanged(current, actions);
}

/** Changes every request at once. */
function eachRequest(change: (request: Send) => Send): Reduction {
  return (current) =>
    ifChanged(
      current,
      actionsOf(current).map((action) => {
        if ('series' in action) return { ...action, series: action.series.map(change) };
        return 'send' in action ? change(action) : action;
      }),
    );
}

const shortKeys = eachRequest((request) => ({ ...request, key: request.key.replaceAll(keyPadding, '') }));
const smallValues = eachRequest((request) =>
  request.value === undefined ? request : { ...request, value: request.value % valueLimit || 1 },
);

const fewerActions: Reduction = (current) =>
  deltaDebug(
    () => actionsOf(current),
    (actions) => withActions(current, actions),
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
      yield withActions(current, actions);
    }
  };
}

/** A failure that is left with a level needs it, and so belongs to the promise about that level. */
function* noLevels(current: Current): Iterable<Scenario> {
  for (const [at, action] of actionsOf(current).entries()) {
    if (!('send' in action) || (action.level ?? action.omits) === undefined) continue;
    const { level: _, omits: __, ...plain } = action;
    yield withActions(current, actionsOf(current).with(at, plain));
  }
}

export const searchReductions: readonly Reduction[] = [
  endAtFailure,
  oneKey,
  aroundSeries,
  fewerFaultsBy(({ start }) => start),
  shortKeys,
  smallValues,
  shorterSeries,
  noShortSeries,
  fewerActions,
  fewerFaultsBy((fault) => JSON.stringify(fault)),
  noLevels,
];
