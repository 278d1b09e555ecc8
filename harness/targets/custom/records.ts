/** Operations and faults in the form in which the functions of a user's test see them. */
import { fieldsOf } from '../../base/json.ts';
import { nsPerMs, type Op, type Operation } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import { attemptOf } from '../../faults/faultReports.ts';
import type { RecordedFault, TimedOperation } from './defineTest.ts';
import { badDiskFaults } from '../../contract/diskTrouble.ts';
import { ownFaultName } from '../../contract/ownFaultName.ts';

export function recordOf({ invocation, completion }: Operation): TimedOperation {
  const { f, key, value } = invocation;
  const common = {
    ...{ f, key, value, start: invocation.index, startMs: invocation.timeNs / nsPerMs },
    process: Number(invocation.process),
    node: (completion ?? invocation).node,
    ...(completion?.error !== undefined && { error: completion.error }),
  };
  if (completion === undefined || completion.type === 'info') return { ...common, type: 'info', ...never };
  return completion.type === 'ok'
    ? { ...common, type: 'ok', ...endOf(completion), result: completion.value }
    : { ...common, type: 'fail', ...endOf(completion) };
}

/** While the run lasts, a user's function must not be able to change the history through its arguments. */
export function copiedRecordOf(operation: Operation): TimedOperation {
  return structuredClone(recordOf(operation));
}

/** The faults that were injected, in order. `events` are those of the nemesis. */
export function faultRecords(events: readonly Op[]): readonly RecordedFault[] {
  const stops = new Map(
    events
      .filter((op) => decodeFaultEvent(op).kind === 'stop')
      .map((op) => [fieldsOf(op.value)['entry'], op]),
  );
  return events.flatMap((op) => {
    const attempt = attemptOf(decodeFaultEvent(op));
    if (attempt === undefined || attempt.failure !== undefined) return [];
    const details = fieldsOf(op.value);
    const { nodes, entry } = details;
    const stop = stops.get(entry);
    return {
      fault: badDiskFaults.find((name) => ownFaultName(name) === attempt.fault) ?? attempt.fault,
      nodes: Array.isArray(nodes) ? nodes.map(String) : [],
      details,
      ...{ start: op.index, startMs: op.timeNs / nsPerMs },
      ...(stop === undefined ? never : endOf(stop)),
    };
  });
}

interface End {
  readonly end: number;
  readonly endMs: number;
}

const never: End = { end: Infinity, endMs: Infinity };

function endOf({ index, timeNs }: Op): End {
  return { end: index, endMs: timeNs / nsPerMs };
}
