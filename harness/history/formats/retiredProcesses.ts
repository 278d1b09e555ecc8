/**
 * Renumbers the processes of imported histories, in which a process may continue after an indeterminate operation,
 * and an operation may have no process. This runs on the columns, after the whole file has been read.
 */
import { infoType, invokeType, nemesisProcess, type Events } from '../columns/events.ts';
import { unnamedProcess } from './ednEvents.ts';
import { clientOf, withProcesses } from '../clientNames.ts';

const retired = -3;
/**
 * New numbers follow the highest process number below this bound, which leaves more free numbers than any history
 * needs.
 */
const renumberingBound = 2 ** 52;

export interface Renumbered {
  readonly events: Events;
  /** One sentence each. */
  readonly warnings: readonly string[];
}

/** Whether some process acts after an `info`. O(events). */
export function actsAfterInfo({ length, type, process }: Events): boolean {
  const gone = new Set<number>();
  for (let index = 0; index < length; index++) {
    const code = process[index] as number;
    if (code === nemesisProcess) continue;
    if (type[index] === infoType) gone.add(code);
    else if (gone.size > 0 && gone.has(code)) return true;
  }
  return false;
}

/**
 * Gives a new number to every process that continues after an `info`. The open operation may still take effect, so
 * later operations are not ordered after it. Operations without a process are assigned to one additional process.
 * O(events).
 */
export function retireProcesses(events: Events): Renumbered {
  const { length, type, processes } = events;
  const process = Int32Array.from(events.process);
  const free = freeProcesses(events);
  /** Maps each process code in the file to its current code, or to `retired` after an `info`. */
  const current = new Map<number, number>();
  let first: number | undefined;
  for (let index = 0; index < length; index++) {
    const given = process[index] ?? 0;
    if (given === nemesisProcess) continue;
    let code = current.get(given);
    if (code === undefined) code = given === unnamedProcess ? processes.codeOf(free()) : given;
    else if (code === retired && type[index] === invokeType) {
      code = processes.codeOf(free());
      first ??= given;
    }
    // A second completion has no invocation under either number, so keep the original.
    process[index] = code === retired ? given : code;
    current.set(given, type[index] === infoType ? retired : code);
  }
  return {
    events: withProcesses(events, process),
    warnings: first === undefined ? [] : [warningOf(events, first)],
  };
}

function warningOf(events: Events, first: number): string {
  const name = first === unnamedProcess ? 'without a number' : clientOf(events, first);
  return (
    'some processes continue after an operation with an unknown outcome (for example, ' +
    `process ${name}); Ordeal assigns their later operations to new processes`
  );
}

/** Returns a source of process numbers that the history does not use. */
export function freeProcesses({ process, processes }: Events): () => number {
  let next = 0;
  for (const code of new Set(process)) {
    const number = code >= 0 ? Number(processes.processOf(code)) : 0;
    if (number < renumberingBound) next = Math.max(next, number + 1);
  }
  return () => next++;
}
