/** Gives a generated history the timeouts that every run with faults has. */
import { infoType } from '../../history/columns/events.ts';
import { History } from '../../history/columns/history.ts';

/** Changes a case's history. The operations in the rows that are spared stay as they are. */
export type Variant = (history: History, isSpared?: (row: number) => boolean) => History;

const operationsPerTimeout = 500;

/**
 * A copy in which one operation in 500 loses its response, and its client goes on as a new process. That only removes
 * constraints, so a valid history stays valid. O(events).
 */
export const withTimeouts: Variant = (history, isSpared = () => false) => {
  const { events, operations } = history;
  const [type, value] = [events.type.slice(), events.value.slice()];
  for (let row = operationsPerTimeout / 2; row < operations.length; row += operationsPerTimeout) {
    if (isSpared(row)) continue;
    type[operations.completion[row]!] = infoType;
    value[operations.completion[row]!] = value[operations.start[row]!]!;
  }
  let unused = events.process.reduce((most, client) => Math.max(most, client), 0) + 1;
  const current = new Map<number, number>();
  const process = events.process.map((client, at) => {
    const own = current.get(client) ?? client;
    if (type[at] === infoType) current.set(client, unused++);
    return own;
  });
  return new History({ ...events, type, value, process }, history.reading);
};
