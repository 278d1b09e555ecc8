/** Writes into nemesis events how restarts failed, and reads it back. */
import type { NemesisEvent } from '../contract/event.ts';
import type { FaultEvent } from '../contract/faultEvent.ts';
import { inEnglish, message } from '../contract/messages/index.ts';
import { storedStart } from '../contract/messages/stored.ts';
import type { ProcessFailure } from '../contract/processFailure.ts';
import { errorLineIn, lastComplaintIn } from '../text/errorLine.ts';

/** Holds the failures that the runtime has reported, until the nemesis lists their nodes as `notStarted`. */
export class FailedStarts {
  private readonly pending = new Map<string, ProcessFailure>();

  add(node: string, failure: ProcessFailure): void {
    this.pending.set(node, failure);
  }

  /** The events of one step, with the `failures` of their nodes. */
  attachTo(events: readonly NemesisEvent[]): readonly NemesisEvent[] {
    const pending = [...this.pending];
    return events.map((event) => {
      const { notStarted } = event.value;
      const own = pending.filter(([node]) => Array.isArray(notStarted) && notStarted.includes(node));
      for (const [node] of own) this.pending.delete(node);
      return own.length === 0 ? event : withFailures(event, Object.fromEntries(own));
    });
  }
}

export function withFailures(
  { f, value }: NemesisEvent,
  failures: Readonly<Record<string, ProcessFailure>>,
): NemesisEvent {
  return { f, value: { ...value, failures } };
}

export interface FailedStart {
  /** One line, for people. */
  readonly error: string;
  readonly failure: ProcessFailure | undefined;
}

/** Undefined unless the node failed to start during this event. `isRestart`: the event started it. */
export function startFailureIn(event: FaultEvent, node: string, isRestart: boolean): FailedStart | undefined {
  const stored = storedStart(event.problems, node, isRestart);
  if (!(event.notStarted?.includes(node) ?? stored.namesNode)) return undefined;
  const failure = event.failures?.get(node);
  const line = errorLineIn(failure?.output ?? stored.output);
  // A process that hangs has not chosen its last line.
  const isRoutine = failure?.ending.kind === 'overdue' && lastComplaintIn(line) === undefined;
  if (line === '' || isRoutine || failure?.ending.kind === 'limit')
    return { error: stored.headline, failure };
  if (failure?.ending.kind !== 'signal') return { error: line, failure };
  // The last line of a process that was killed may be routine.
  const killed = message('killed-by', { signal: failure.ending.signal });
  return { error: `${inEnglish(killed)}: ${line}`, failure };
}
