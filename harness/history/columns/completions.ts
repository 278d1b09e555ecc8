/** Validates that each completion matches its invocation. Pairing alone compares only processes. */
import { MalformedHistory } from '../../contract/event.ts';
import type { History } from './history.ts';
import { noName, type Values } from './interner.ts';
import { MicroScanner, readMicro } from './microScanner.ts';
import { noEvent, okOutcome } from './operations.ts';

/**
 * Throws MalformedHistory if a completion has a different operation name or key from its invocation. A completion may
 * omit the key. A transaction's completion may have any name, since only its value identifies it as a transaction,
 * but it must list the invoked micro-operations, with read results filled in. O(operations + size of the inputs).
 */
export function refuseOtherCompletions({ operations, events }: History): void {
  const { length, completion, f, key, input, output, outcome } = operations;
  if (events.twoKeys !== undefined)
    throw new MalformedHistory(
      0,
      `key ${events.twoKeys} is a string in some events and not in others; use the same type in all events`,
    );
  refuseUnaskedKeys(operations, events);
  const transaction = events.fNames.find('txn');
  const transactions = new Transactions(events.values);
  for (let row = 0; row < length; row++) {
    const at = completion[row] ?? noEvent;
    if (at === noEvent) continue;
    const asked = f[row] ?? 0;
    const answered = events.f[at] ?? 0;
    if (asked !== answered && asked !== transaction) {
      const [invoked, completed] = [asked, answered].map((id) => events.fNames.get(id));
      throw malformed(events, at, `invoked '${invoked}' but completed '${completed}'`);
    }
    if (asked === transaction && outcome[row] === okOutcome) {
      const differing = transactions.difference(input[row] ?? 0, output[row] ?? 0);
      if (differing !== undefined) throw malformed(events, at, differing);
    }
    const keyAsked = key[row] ?? noName;
    const keyAnswered = events.key[at] ?? noName;
    if (keyAsked === keyAnswered || keyAsked === noName || keyAnswered === noName) continue;
    const [of, as] = [keyAsked, keyAnswered].map((id) => events.keyNames.get(id));
    throw malformed(events, at, `invoked an operation on key '${of}' but completed it on key '${as}'`);
  }
}

/**
 * Operations are grouped by the keys of their invocations, so if only completions have keys, they must all be the
 * same.
 */
function refuseUnaskedKeys(
  { length, completion, key }: History['operations'],
  events: History['events'],
): void {
  if (events.keyNames.size === 0) return;
  let first = noName;
  let isAsked = false;
  let at = noEvent;
  for (let row = 0; row < length; row++) {
    const completed = completion[row] ?? noEvent;
    if (key[row] !== noName) isAsked = true;
    else if (completed !== noEvent) {
      const answered = events.key[completed] ?? noName;
      if (answered === noName) continue;
      if (first === noName) first = answered;
      else if (answered !== first) isAsked = true;
      at = completed;
    }
    if (isAsked && at !== noEvent)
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
  private readonly asked: MicroScanner;
  private readonly answered: MicroScanner;

  constructor(values: Values) {
    this.values = values;
    this.asked = new MicroScanner(values.textBytes);
    this.answered = new MicroScanner(values.textBytes);
  }

  /**
   * Describes the first micro-operation whose completion differs from its invocation. Transactions with no recorded
   * input, or with unknown micro-operations, are left to the checkers.
   */
  difference(input: number, output: number): string | undefined {
    const { values, asked, answered } = this;
    if (input === output) return undefined;
    for (const [scanner, id] of [
      [asked, input],
      [answered, output],
    ] as const)
      if (!scanner.open(values.textStart(id), values.textEnd(id))) return undefined;
    for (let number = 1; ; number++) {
      const [next, nextAnswered] = [asked.next(), answered.next()];
      if (next < 0 || nextAnswered < 0 || (next === 0 && nextAnswered === 0)) return undefined;
      if (next === nextAnswered && this.isAnswer()) continue;
      const [was, is] = [asked, answered].map((scanner, at) =>
        [next, nextAnswered][at] === 0 ? 'nothing' : scanner.text(),
      );
      return `invoked ${was} but completed ${is} (operation ${number} of the transaction)`;
    }
  }

  /** Whether the function and key match, and for a write also the value. */
  private isAnswer(): boolean {
    const { asked, answered } = this;
    if (asked.kind !== answered.kind) return false;
    if (!this.isSame(asked.keyStart, asked.keyEnd, answered.keyStart, answered.keyEnd)) return false;
    return (
      asked.kind === readMicro ||
      this.isSame(asked.valueStart, asked.valueEnd, answered.valueStart, answered.valueEnd)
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

function malformed({ processes, process }: History['events'], index: number, what: string): MalformedHistory {
  return new MalformedHistory(index, `process ${processes.processOf(process[index] ?? 0)} ${what}`);
}
