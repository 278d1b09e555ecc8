/** Validates that each completion matches its invocation. Pairing alone compares only processes. */
import { MalformedHistory } from '../../contract/event.ts';
import type { History } from './history.ts';
import { noName, type Values } from './interner.ts';
import { MicroScanner, readMicro } from './microScanner.ts';
import { noEvent, okOutcome } from './operations.ts';
import { clientOf } from '../clientNames.ts';

/**
 * Throws MalformedHistory if a completion has a different operation name or key from its invocation. A completion may
 * omit the key. A transaction's completion may have any name, since only its value identifies it as a transaction,
 * but it must list the invoked micro-operations, with read results filled in. O(operations + size of the inputs).
 */
export function validateCompletions({ operations, events }: History): void {
  const { length, completion, f, key, input, output, outcome } = operations;
  if (events.twoKeys !== undefined)
    throw new MalformedHistory(
      0,
      `key ${events.twoKeys} is a string in some events and not in others; use the same type in all events`,
    );
  validateCompletionKeys(operations, events);
  const transaction = events.fNames.find('txn');
  const transactions = new Transactions(events.values);
  for (let row = 0; row < length; row++) {
    const at = completion[row] ?? noEvent;
    if (at === noEvent) continue;
    const invokedF = f[row] ?? 0;
    const completedF = events.f[at] ?? 0;
    if (invokedF !== completedF && invokedF !== transaction) {
      const [invoked, completed] = [invokedF, completedF].map((id) => events.fNames.get(id));
      throw malformed(events, at, `invoked '${invoked}' but completed '${completed}'`);
    }
    if (invokedF === transaction && outcome[row] === okOutcome) {
      const differing = transactions.difference(input[row] ?? 0, output[row] ?? 0);
      if (differing !== undefined) throw malformed(events, at, differing);
    }
    const invokedKey = key[row] ?? noName;
    const completedKey = events.key[at] ?? noName;
    if (invokedKey === completedKey || invokedKey === noName || completedKey === noName) continue;
    const [of, as] = [invokedKey, completedKey].map((id) => events.keyNames.get(id));
    throw malformed(events, at, `invoked an operation on key '${of}' but completed it on key '${as}'`);
  }
}

/**
 * Operations are grouped by the keys of their invocations, so if only completions have keys, they must all be the
 * same.
 */
function validateCompletionKeys(
  { length, completion, key }: History['operations'],
  events: History['events'],
): void {
  if (events.keyNames.size === 0) return;
  let first = noName;
  let needsKey = false;
  let at = noEvent;
  for (let row = 0; row < length; row++) {
    const completed = completion[row] ?? noEvent;
    if (key[row] !== noName) needsKey = true;
    else if (completed !== noEvent) {
      const completedKey = events.key[completed] ?? noName;
      if (completedKey === noName) continue;
      if (first === noName) first = completedKey;
      else if (completedKey !== first) needsKey = true;
      at = completed;
    }
    if (needsKey && at !== noEvent)
      throw malformed(
        events,
        at,
        `completed an operation on key '${events.keyNames.get(events.key[at] ?? 0)}' ` +
          'that it invoked without a key; add the key to the invocation',
      );
  }
}

/** Compares transaction inputs and outputs as text. Parsing them would take as long as reading the file. */
class Transactions {
  private readonly values: Values;
  private readonly invoked: MicroScanner;
  private readonly completed: MicroScanner;

  constructor(values: Values) {
    this.values = values;
    this.invoked = new MicroScanner(values.textBytes);
    this.completed = new MicroScanner(values.textBytes);
  }

  /**
   * Describes the first micro-operation whose completion differs from its invocation. Transactions with no recorded
   * input, or with unknown micro-operations, are left to the checkers.
   */
  difference(input: number, output: number): string | undefined {
    const { values, invoked, completed } = this;
    if (input === output) return undefined;
    for (const [scanner, id] of [
      [invoked, input],
      [completed, output],
    ] as const)
      if (!scanner.open(values.textStart(id), values.textEnd(id))) return undefined;
    for (let number = 1; ; number++) {
      const [next, nextCompleted] = [invoked.next(), completed.next()];
      if (next < 0 || nextCompleted < 0 || (next === 0 && nextCompleted === 0)) return undefined;
      if (next === nextCompleted && this.isMatch()) continue;
      const [was, is] = [invoked, completed].map((scanner, at) =>
        [next, nextCompleted][at] === 0 ? 'nothing' : scanner.text(),
      );
      return `invoked ${was} but completed ${is} (operation ${number} of the transaction)`;
    }
  }

  /** Whether the function and key match, and for a write also the value. */
  private isMatch(): boolean {
    const { invoked, completed } = this;
    if (invoked.kind !== completed.kind) return false;
    if (!this.isSame(invoked.keyStart, invoked.keyEnd, completed.keyStart, completed.keyEnd)) return false;
    return (
      invoked.kind === readMicro ||
      this.isSame(invoked.valueStart, invoked.valueEnd, completed.valueStart, completed.valueEnd)
    );
  }

  private isSame(start: number, end: number, otherStart: number, otherEnd: number): boolean {
    const { textBytes } = this.values;
    if (end - start !== otherEnd - otherStart) return false;
    for (let at = 0; at < end - start; at++)
      if (textBytes[start + at] !== textBytes[otherStart + at]) return false;
    return true;
  }
}

function malformed(events: History['events'], index: number, what: string): MalformedHistory {
  return new MalformedHistory(index, `process ${clientOf(events, events.process[index] ?? 0)} ${what}`);
}
