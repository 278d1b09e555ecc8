/** Reads of values that were never written (ThinAirRead), which no causal level allows. */
import { explainUnwritten, anomalyOfRows } from '../explain.ts';
import { valueSeenBy, describeAction, processName } from '../describe.ts';
import type { ReadsFrom } from '../readsFrom.ts';
import { explainedMax } from './explain.ts';
import type { Anomaly } from '../../contract/verdict.ts';

/** Explains the first few such reads. Each mentions a failed write of the value, if there is one. */
export function explainThinAir({ history, thinAir }: ReadsFrom): Anomaly[] {
  return thinAir.slice(0, explainedMax).map((row) => {
    const operation = history.operation(row);
    const { words, rows } = explainUnwritten(
      history,
      row,
      history.events.values.idOf(valueSeenBy(operation)),
    );
    const read = `process ${processName(operation.invocation)} ${describeAction(operation, { isRead: true })}`;
    return anomalyOfRows(history, 'ThinAirRead', [row, ...rows], `${read}, but ${words}`);
  });
}
