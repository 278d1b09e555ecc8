/** Tells the recorded history of a counterexample, one sentence for each fault and operation. */
import { fieldsOf } from '../../base/json.ts';
import { operationsOf, type Op, type Operation } from '../../contract/event.ts';
import { decodeFaultEvent } from '../../contract/faultEvent.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { describeFault } from '../../faults/faultReports.ts';

/** Ends with the last response that succeeded. An operation takes two steps only if something happened during it. */
export function stepsOf(history: readonly Op[], schedule: readonly ScheduleEntry[]): readonly string[] {
  const last = history.findLastIndex(({ process, type }) => process !== 'nemesis' && type === 'ok');
  const events = history
    .slice(0, last + 1)
    .filter((op) => op.process !== 'nemesis' || ['start', 'stop'].includes(decodeFaultEvent(op).kind));
  const operations = operationsOf(history.filter(({ process }) => process !== 'nemesis'));
  const steps: string[] = [];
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
    if (fault.kind === 'stop') steps.push(`The fault of step ${stepOfEntry.get(fault.entry)} ends.`);
    if (fault.kind !== 'start') continue;
    const entry = schedule.find(({ id }) => id === fault.entry);
    steps.push(
      (entry && scriptedFault(entry)) ?? `Fault: ${describeFault(fault.fault, fieldsOf(event.value))}.`,
    );
    stepOfEntry.set(fault.entry, steps.length);
  }
  return steps;
}

function operationStep(
  { invocation, completion }: Operation,
  events: readonly Op[],
  at: number,
): readonly string[] {
  const { f, key, value } = invocation;
  const target = f === 'read' ? key : `${key} = ${JSON.stringify(value)}`;
  const name = `${f} of ${target} at ${completion?.node ?? invocation.node}`;
  if (completion === undefined) return [`A ${name} begins.`];
  if (events[at] === invocation) return events[at + 1] === completion ? [] : [`A ${name} begins.`];
  return [`${events[at - 1] === invocation ? 'A' : 'The'} ${name} ${outcomeOf(completion)}.`];
}

function outcomeOf({ type, f, value }: Op): string {
  if (type !== 'ok') return type === 'fail' ? 'fails' : 'ends with an unknown outcome';
  if (f !== 'read') return 'is acknowledged';
  return value === null ? 'finds no value' : `returns ${JSON.stringify(value)}`;
}

/** Undefined unless the entry names its nodes, as those of a script do. */
function scriptedFault({ fault, params }: ScheduleEntry): string | undefined {
  const { from, to, nodes, delayMs, offsetMs, mode } = params;
  if (fault === 'clock' && Array.isArray(nodes) && Number(offsetMs) < 0)
    return `The clock of ${nodes.join(', ')} falls ${-Number(offsetMs)} ms behind.`;
  if (!Array.isArray(from) || !Array.isArray(to)) return undefined;
  const messages = `Messages from ${from.join(', ')} to ${to.join(', ')}`;
  if (fault === 'slow') return `${messages} are delayed by ${Number(delayMs)} ms.`;
  return fault === 'partition' && mode === 'drop' ? `${messages} are lost.` : undefined;
}
