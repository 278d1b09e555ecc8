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

/** The first anomaly of each checker that rejects the history. */
export function violationsOf(results: Results, history: readonly Op[]): readonly Violation[] {
  return decidingVerdicts(results).flatMap(([checker, { valid, anomalies }]) => {
    const [first] = anomalies;
    if (valid !== false || first === undefined) return [];
    return [{ checker, explanation: first.explanation, event: endOf(first.ops.at(-1), history) }];
  });
}

/** The event itself, if its operation never ends. */
function endOf(index: number | undefined, history: readonly Op[]): Op | undefined {
  if (index === undefined) return undefined;
  const event = history[index];
  return (
    history.slice(index).find(({ process, type }) => process === event?.process && type !== 'invoke') ?? event
  );
}
