/** The moment at which a history shows its violation, for events.txt and the debugger. */
import type { Op } from '../contract/event.ts';
import type { Results } from '../contract/results.ts';
import { decidingVerdicts } from '../results/standing.ts';

export interface Violation {
  readonly checker: string;
  readonly explanation: string;
  /** The end of the last operation of its proof. Undefined if the proof names none. */
  readonly event: Op | undefined;
}

/** The first anomaly of the first checker that rejects the history. */
export function violationOf(results: Results, history: readonly Op[]): Violation | undefined {
  const [checker, verdict] = decidingVerdicts(results).find(([, { valid }]) => valid === false) ?? [];
  const anomaly = verdict?.anomalies[0];
  if (checker === undefined || anomaly === undefined) return undefined;
  const rest = history.slice(anomaly.ops.at(-1) ?? history.length);
  const event =
    rest.find(({ process, type }) => process === rest[0]!.process && type !== 'invoke') ?? rest[0];
  return { checker, explanation: anomaly.explanation, event };
}
