/**
 * Detects writes whose completion has a different value from their invocation. Ordeal takes the value from the
 * invocation and Knossos from the completion, so either choice could hide a violation.
 */
import type { Json } from '../base/json.ts';
import { describeValue } from '../specs/describe.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import type { History } from './columns/history.ts';
import { okOutcome } from './columns/operations.ts';

const acknowledgement =
  /^(?:|ok|success(?:ful)?|succeeded|done|stored|written|ack(?:ed|nowledged)?|20[014])$/i;

/** Whether a result could be the written value, rather than an acknowledgement or a value with its version. */
function couldBeValue(argument: Json, result: Json): boolean {
  if (Array.isArray(argument) && Array.isArray(result)) return argument.length === result.length;
  const isScalar = typeof result === 'number' || typeof result === 'string';
  return isScalar && typeof argument === typeof result && !acknowledgement.test(String(result));
}

/**
 * Finds the first such register write or cas, and returns its completion index and an error message. O(operations).
 */
export function changedWrite(
  { operations, events }: History,
  { accesses }: SequentialSpec,
): { readonly index: number; readonly problem: string } | undefined {
  if (accesses === undefined) return undefined;
  const { length, f, input, output, outcome, completion } = operations;
  const { fNames, values } = events;
  const writes = Array.from({ length: fNames.size }, (_, id) =>
    ['write', 'cas'].includes(accesses[fNames.get(id)] ?? ''),
  );
  const isWrite = (row: number): boolean => writes[f[row] ?? 0] === true && outcome[row] === okOutcome;
  for (let row = 0; row < length; row++) {
    if (input[row] === output[row] || !isWrite(row)) continue;
    const [argument, result] = [values.get(input[row] ?? 0), values.get(output[row] ?? 0)];
    if (!couldBeValue(argument, result)) continue;
    // If there are several writes and all return the same result, it is a status code.
    const others = [...f.keys()].filter((other) => f[other] === f[row] && isWrite(other));
    if (others.length > 1 && others.every((other) => output[other] === output[row])) return undefined;
    return {
      index: completion[row] ?? 0,
      problem:
        `a ${fNames.get(f[row] ?? 0)} was invoked with ${describeValue(argument)} but completed with ` +
        `${describeValue(result)}; record its argument in both events, or null in the completion`,
    };
  }
  return undefined;
}
