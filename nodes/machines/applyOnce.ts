/** Deduplication of client requests, for every model that replicates a state machine. */
import type { Machine, Operation } from './index.ts';
import type { MachineResult } from './machine.ts';
import type { Serial, Sessions } from './sessions.ts';

/** Applies an operation. For a retry of one that was already applied, returns the earlier result instead. */
export function applyOnce(
  { machine, sessions }: { readonly machine: Machine; readonly sessions: Sessions },
  { operation, serial }: { readonly operation: Operation; readonly serial?: Serial },
  out?: { probe(name: string): void },
): MachineResult {
  if (serial === undefined) return machine.apply(operation);
  const earlier = sessions.resultOf(serial);
  if (earlier !== null) {
    out?.probe('request-deduplicated');
    return earlier;
  }
  const result = machine.apply(operation);
  sessions.record(serial, result);
  return result;
}
