/** Histories given as whole operations with call and return times, as in Porcupine. */
import { MalformedHistory } from '../contract/event.ts';
import { unknownOption } from '../text/optionNames.ts';
import { History } from './columns/history.ts';
import { byTime } from './formats/byTime.ts';
import type { GivenValue } from './givenValue.ts';

export interface OperationInput {
  /** The client. Without it, guarantees that depend on session order cannot be shown to hold. */
  readonly process?: number;
  readonly f: string;
  readonly key?: string;
  readonly input?: GivenValue;
  readonly output?: GivenValue;
  /** BigInts are nanoseconds, as from `process.hrtime.bigint()`. Numbers may have any unit, and only give the order. */
  readonly call: number | bigint;
  /** Absent if there was no response: the operation may take effect at any later time, or never. */
  readonly return?: number | bigint;
  /** Default: `ok` if the operation returned, and otherwise `info`. */
  readonly outcome?: 'ok' | 'fail' | 'info';
  readonly error?: string;
  readonly node?: string;
}

const fields: Readonly<Record<keyof OperationInput, true>> = {
  process: true,
  f: true,
  key: true,
  input: true,
  output: true,
  call: true,
  return: true,
  outcome: true,
  error: true,
  node: true,
};

/** Whether an element of a history is an operation rather than an event. */
export function isOperation(element: unknown): element is OperationInput {
  return typeof element === 'object' && element !== null && 'call' in element && !('type' in element);
}

/**
 * Builds a history from operations in any order. Intervals are closed: if one client returns at the same time as
 * another calls, the two operations are concurrent. `build` validates events and stores them. Throws
 * MalformedHistory.
 */
export function historyOfOperations(
  given: readonly unknown[],
  build: (events: readonly object[]) => History,
): History {
  const operations = given.map(validated);
  const hasProcesses = operations.every(({ process }) => process !== undefined);
  const times = operations.flatMap(({ call, return: returned = call }) => [call, returned]);
  // Ranks keep the order exact where a double would round a BigInt.
  const sorted = times.toSorted(compareTimes);
  const rankOf = new Map(sorted.map((time, rank) => [String(time), rank]));
  const processes = hasProcesses ? sessionsOf(operations) : operations.map((_, at) => at);
  const events = operations.flatMap((operation, at) => {
    const { f, key, node, error, input, output, call, return: returned } = operation;
    const common = { process: processes[at], f, key, node };
    return [
      { ...common, type: 'invoke', value: input, timeNs: rankOf.get(String(call)) },
      {
        ...common,
        type: outcomeOf(operation),
        value: output ?? null,
        error,
        timeNs: rankOf.get(String(returned ?? call)),
      },
    ];
  });
  const unordered = withOperationIndices(() => build(events));
  const strict = byTime(unordered);
  // If ties make the order ambiguous, split sessions rather than assume an order.
  const ordered = (strict.isOrderChosen ? byTime(unordered, true) : strict).events;
  ordered.processes.areKnown = hasProcesses && !strict.isOrderChosen && !strict.isSplit;
  const timeNs = ordered.timeNs.map((rank, index) => {
    const [first, time] = [sorted[0], sorted[rank]];
    return typeof first === 'bigint' && typeof time === 'bigint' ? Number(time - first) : index;
  });
  return new History({ ...ordered, timeNs }, unordered.reading);
}

function compareTimes(one: number | bigint, other: number | bigint): number {
  return one < other ? -1 : Number(one > other);
}

function outcomeOf({ outcome, return: returned }: OperationInput): string {
  return outcome ?? (returned === undefined ? 'info' : 'ok');
}

/** An indeterminate operation never ends, so its client continues as a new process, as in Jepsen. */
function sessionsOf(operations: readonly OperationInput[]): number[] {
  const sessions = operations.map(({ process = 0 }) => process);
  let unused = sessions.reduce((most, process) => (process > most ? process : most), 0) + 1;
  const successors = new Map<number | undefined, number>();
  for (const [at, operation] of [...operations.entries()].sort(([, a], [, b]) =>
    compareTimes(a.call, b.call),
  )) {
    const successor = successors.get(operation.process);
    if (successor !== undefined) sessions[at] = successor;
    if (outcomeOf(operation) === 'info') successors.set(operation.process, unused++);
  }
  return sessions;
}

function validated(element: unknown, at: number): OperationInput {
  const problem = isOperation(element)
    ? problemOf(element)
    : 'expected an object with the fields "f" and "call", and no "type" field';
  if (problem !== undefined) throw new MalformedHistory(at, `operation ${at}: ${problem}`);
  return element as OperationInput;
}

function problemOf(operation: OperationInput): string | undefined {
  const { call, return: returned, outcome = 'info' } = operation;
  const isTime = (time: unknown): boolean => typeof time === 'bigint' || Number.isFinite(time);
  if (!isTime(call)) return `call must be a number or a BigInt, not ${String(call)}`;
  if (returned !== undefined && !isTime(returned))
    return `return must be a number or a BigInt, not ${String(returned)}; omit it if there was no response`;
  if (returned !== undefined && returned < call)
    return `it returns at ${returned}, before its call at ${call}`;
  if (!['ok', 'fail', 'info'].includes(outcome)) return `outcome must be ok, fail or info, not ${outcome}`;
  if (returned === undefined && outcome === 'ok') return 'an ok operation needs a return time';
  return unknownOption(operation, Object.keys(fields))
    ?.replace('unknown option', 'unknown field')
    .replace('the options', 'the fields');
}

/** Reports errors by operation index, because the caller never saw the two events that each operation became. */
function withOperationIndices(build: () => History): History {
  try {
    return build();
  } catch (error) {
    if (!(error instanceof MalformedHistory)) throw error;
    const at = Math.floor(error.index / 2);
    throw new MalformedHistory(at, error.message.replace(/^event \d+/, `operation ${at}`));
  }
}
