/**
 * Reads results that are not in the form of a built-in spec. The specs take anything but `false` for a success, and anything
 * that a read returns for data. So `{"swapped": false}` becomes `false` here, and an operation whose result is unclear gets an
 * unknown outcome. A violation then holds whatever those results mean, but a pass does not.
 */
import { isObject, type Json } from '../base/json.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { describeValue } from '../specs/describe.ts';
import { specs } from '../specs/index.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { infoType } from './columns/events.ts';
import { History } from './columns/history.ts';
import { falseId, nullId, trueId } from './columns/interner.ts';
import { okOutcome } from './columns/operations.ts';
import { retireProcesses } from './formats/retiredProcesses.ts';
import { pairOf, readerOf, type Call } from './resultReaders.ts';

export interface ReadResults {
  readonly history: History;
  /** Names the first unclear result, and says what to record instead. If it is set, the history must not pass. */
  readonly unclear?: Phrase;
}

/** O(operations × kinds of operation). */
export function readResults(history: History, spec: SequentialSpec, initial: Json = null): ReadResults {
  if (!specs.includes(spec)) return { history };
  const { operations, events } = history;
  const flags = new Map<number, boolean>();
  const unclearRows: number[] = [];
  let unclear: Phrase | undefined;
  for (const { f } of spec.operations) {
    const reader = readerOf(spec, f);
    if (reader === undefined) continue;
    const rows = rowsToRead(history, f, reader.mayReturnData);
    const calls = rows.map((row) => callAt(history, row));
    const meaningOf = reader.among(calls, () => storesObjects(history, initial));
    for (const [index, row] of rows.entries()) {
      const meaning = meaningOf(calls[index]!);
      const at = operations.completion[row]!;
      if (typeof meaning === 'boolean') flags.set(at, meaning);
      if (meaning !== 'unclear') continue;
      unclearRows.push(row);
      unclear ??= message('check.unclear-result', {
        returned: message('check.returned', { f, value: describeValue(calls[index]!.result), at }),
        advice: reader.advice,
      });
    }
  }
  if (flags.size === 0 && unclear === undefined) return { history };
  const value = Int32Array.from(events.value);
  for (const [at, flag] of flags) value[at] = flag ? trueId : falseId;
  if (unclear === undefined) return { history: new History({ ...events, value }, history.reading) };
  const type = Uint8Array.from(events.type);
  for (const row of unclearRows) {
    type[operations.completion[row]!] = infoType;
    value[operations.completion[row]!] = operations.input[row]!;
  }
  return {
    history: new History(retireProcesses({ ...events, type, value }).events, history.reading),
    unclear,
  };
}

/** The successful operations named `name`, except those that return nothing, their argument, or known data. */
function rowsToRead({ operations, events }: History, name: string, mayReturnData: boolean): number[] {
  const { length, f, input, output, outcome } = operations;
  const id = events.fNames.find(name);
  const isData = new Uint8Array(events.values.size);
  if (mayReturnData) for (let row = 0; row < length; row++) isData[input[row]!] = 1;
  const rows: number[] = [];
  for (let row = 0; row < length; row++) {
    if (f[row] !== id || outcome[row] !== okOutcome) continue;
    const result = output[row]!;
    if (result !== nullId && result !== input[row] && isData[result] === 0) rows.push(row);
  }
  return rows;
}

function callAt({ operations: { input, output }, events: { values } }: History, row: number): Call {
  return { argument: values.get(input[row]!), result: values.get(output[row]!) };
}

function storesObjects({ operations, events }: History, initial: Json): boolean {
  const hasObject = (value: Json): boolean =>
    Array.isArray(value) ? value.some(hasObject) : isObject(value);
  const cas = events.fNames.find('cas');
  const storesObject = (id: number, row: number): boolean => {
    const argument = events.values.get(id);
    return hasObject(operations.f[row] === cas ? pairOf(argument) : argument);
  };
  return hasObject(initial) || operations.input.some(storesObject);
}
