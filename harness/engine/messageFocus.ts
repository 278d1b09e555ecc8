/** Which times of a run matter most, for when its messages do not all fit in the log. */
import { operationsOf, type Op } from '../contract/event.ts';
import { orElse } from '../base/orElse.ts';
import type { Results } from '../contract/results.ts';
import type { Anomaly } from '../contract/verdict.ts';

/** A group of related moments. The distance from them is multiplied by `weight`. */
interface Focus {
  readonly timesNs: readonly number[];
  readonly weight: number;
}

/** As many as a report draws. */
const anomaliesMax = 5;
const eventsMax = 16;
const writesMax = 3;
/** How much less a checker's later violations count than its first, and times outside a violation than inside. */
const discount = 8;

/** The distance of a time from the violations, or from the slowest operation if there is none. */
export function distanceIn(
  history: readonly Op[],
  { checkers, internalFailure }: Pick<Results, 'checkers' | 'internalFailure'>,
): (timeNs: number) => number {
  const violations = Object.values(checkers).flatMap(({ anomalies }) =>
    anomalies
      .slice(0, anomaliesMax)
      .map((anomaly, at) => ({ timesNs: timesOf(anomaly, history), weight: at === 0 ? 1 : discount })),
  );
  const all = [...violations, ...(internalFailure ? [{ timesNs: [internalFailure.timeNs], weight: 1 }] : [])];
  const foci = all.length > 0 ? all : [{ timesNs: slowestIn(history), weight: 1 }];
  return (timeNs) => Math.min(...foci.map((focus) => distanceFrom(focus, timeNs)));
}

function distanceFrom({ timesNs, weight }: Focus, timeNs: number): number {
  const nearest = Math.min(Number.MAX_SAFE_INTEGER, ...timesNs.map((atNs) => Math.abs(atNs - timeNs)));
  const isInside = timesNs.some((atNs) => atNs <= timeNs) && timesNs.some((atNs) => atNs >= timeNs);
  return nearest * weight * (isInside ? 1 : discount);
}

/** The violation's events, and the writes behind them: final reads that disagree come long after their cause. */
function timesOf({ ops, minimal = ops, key }: Anomaly, history: readonly Op[]): readonly number[] {
  const indices = [...new Set([...minimal.slice(-eventsMax), ...ops.slice(-eventsMax)])];
  const events = indices.flatMap((index) => history[index] ?? []);
  const seen = new Set(events.map(({ value }) => value));
  const writes = history
    .slice(0, Math.max(0, ...indices))
    .filter((op) => op.type === 'invoke' && op.key === key && op.value !== null);
  const sources = writes.filter(({ value }) => seen.has(value));
  return [...events, ...writes.slice(-writesMax), ...sources.slice(-writesMax)].map(({ timeNs }) => timeNs);
}

function slowestIn(history: readonly Op[]): readonly number[] {
  let [fromNs, toNs] = [0, 0];
  for (const { invocation, completion } of orElse(() => operationsOf(history), []))
    if (completion?.type === 'ok' && completion.timeNs - invocation.timeNs > toNs - fromNs)
      [fromNs, toNs] = [invocation.timeNs, completion.timeNs];
  return [fromNs, toNs];
}
