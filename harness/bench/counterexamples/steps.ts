/** Tells the recorded history of a counterexample, one sentence for each fault and operation. */
import { fieldsOf } from '../../base/json.ts';
import { operationsOf, type Op, type Operation } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { describeFault } from '../../faults/faultReports.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

/** Ends with the last response that succeeded. An operation takes two steps only if something happened during it. */
export function stepsOf(history: readonly Op[], schedule: readonly ScheduleEntry[]): readonly Phrase[] {
  const last = history.findLastIndex(({ process, type }) => process !== 'nemesis' && type === 'ok');
  const events = history
    .slice(0, last + 1)
    .filter((op) => op.process !== 'nemesis' || ['start', 'stop'].includes(decodeFaultEvent(op).kind));
  const operations = operationsOf(history.filter(({ process }) => process !== 'nemesis'));
  const steps: Phrase[] = [];
  const stepOfEntry = new Map<number | undefined, number>();
  for (const [at, event] of events.entries()) {
    const operation = operations.find(({ invocation, completion }) =>
      [invocation, completion].includes(event),
    );
    if (operation !== undefined) {
      steps.push(...operationStep(operation, events, at));
      continue;
    }
    const fault = decodeFaultEvent(event);
    if (fault.kind === 'stop')
      steps.push(message('bench-fault-ends', { step: stepOfEntry.get(fault.entry)! }));
    if (fault.kind !== 'start') continue;
    const entry = schedule.find(({ id }) => id === fault.entry);
    steps.push(
      (entry && scriptedFault(entry)) ??
        message('bench-fault', { fault: describeFault(fault.fault, fieldsOf(event.value)) }),
    );
    stepOfEntry.set(fault.entry, steps.length);
  }
  return steps;
}

function operationStep(
  { invocation, completion }: Operation,
  events: readonly Op[],
  at: number,
): readonly Phrase[] {
  const { f, key, value } = invocation;
  const node = String(completion?.node ?? invocation.node);
  const name =
    f === 'read'
      ? message('bench-read', { key: String(key), node })
      : message('bench-update', { f, key: String(key), value: JSON.stringify(value), node });
  if (completion === undefined) return [message('bench-operation-begins', { name })];
  if (events[at] === invocation)
    return events[at + 1] === completion ? [] : [message('bench-operation-begins', { name })];
  const outcome = outcomeOf(completion);
  return [
    events[at - 1] === invocation
      ? message('bench-whole-operation', { name, outcome })
      : message('bench-operation-ends', { name, outcome }),
  ];
}

function outcomeOf({ type, f, value }: Op): Phrase {
  if (type !== 'ok') return type === 'fail' ? message('bench-fails') : message('bench-outcome-unknown');
  if (f !== 'read') return message('bench-is-acknowledged');
  return value === null
    ? message('bench-finds-no-value')
    : message('bench-returns', { value: JSON.stringify(value) });
}

/** Undefined unless the entry names its nodes, as those of a script do. */
function scriptedFault({ fault, params }: ScheduleEntry): Phrase | undefined {
  const { from, to, nodes, delayMs, offsetMs, mode } = params;
  if (fault === 'clock' && Array.isArray(nodes) && Number(offsetMs) < 0)
    return message('bench-clock-behind', { nodes: nodes.join(', '), offsetMs: -Number(offsetMs) });
  if (!Array.isArray(from) || !Array.isArray(to)) return undefined;
  const messages = message('bench-messages', { from: from.join(', '), to: to.join(', ') });
  if (fault === 'slow') return message('bench-delayed', { messages, delayMs: Number(delayMs) });
  return fault === 'partition' && mode === 'drop' ? message('bench-lost', { messages }) : undefined;
}
