/**
 * Expands the drains in Jepsen's queue workloads. `:f :drain` dequeues until the queue is empty and returns all
 * elements. It becomes one dequeue per element plus one that finds the queue empty, each in its own process and
 * spanning the whole drain. Their order is left open, so no violation can rest on an order that the drain did not
 * have. A drain without a response may have dequeued anything.
 *
 * Source: jepsen.checker (`expand-queue-drain-ops`, which makes a drain take effect at its completion).
 */
import { validateCompletions } from '../columns/completions.ts';
import type { Events } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import { MalformedHistory, type Op } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import { Unchecked } from './unchecked.ts';

export interface Drained {
  readonly events: Events;
  /** The original index of each event. */
  readonly origin: readonly number[];
  /** Its places are original indices. */
  readonly unchecked: Unchecked;
}

/** The results of a drain's dequeues. */
type Drain = readonly Json[];

/**
 * Expands drains into dequeues, or returns undefined if there are none. All client processes must be numbered.
 * O(events).
 */
export function withoutDrains(events: Events): Drained | undefined {
  const { fNames } = events;
  const isQueue = fNames.find('enqueue') !== noName || fNames.find('dequeue') !== noName;
  if (fNames.find('drain') === noName || !isQueue) return undefined;
  const given = new History(events);
  // Validate first: expansion hides which process ran a drain, and whether its operations overlapped.
  validateCompletions(given);
  const drains = drainsIn(given);
  const builder = new HistoryBuilder(events.length);
  const origin: number[] = [];
  const unchecked = new Unchecked();
  let free = freeProcess(given);
  const inFlight = new Map<Op['process'], InFlight>();
  for (const op of given.ops()) {
    const isDrain = isClientOp(op) && op.f === 'drain';
    if (isDrain && op.type === 'info' && Array.isArray(op.value) && op.value.length > 0)
      unchecked.add('the elements of a drain whose outcome is unknown', op.index);
    if (isDrain && op.type === 'invoke') {
      const drain = drains.get(op.index) ?? [];
      inFlight.set(op.process, { drain, first: free });
      free += drain.length;
    }
    for (const one of isDrain ? dequeues(op, inFlight.get(op.process)) : [op]) {
      builder.append(one);
      origin.push(op.index);
    }
  }
  return { events: builder.build().events, origin, unchecked };
}

/** A drain, and the first process number used for its dequeues. */
interface InFlight {
  readonly drain: Drain;
  readonly first: number;
}

/** Expands one event of a drain. A failed drain has no dequeues, and those of an indeterminate drain stay open. */
function dequeues(op: Op, inFlight: InFlight | undefined): Op[] {
  if (inFlight === undefined || op.type === 'fail' || op.type === 'info') return [];
  const { drain, first } = inFlight;
  return drain.map((element, at) => {
    const value = op.type === 'ok' ? element : null;
    return {
      ...op,
      process: first + at,
      processName: op.processName ?? String(op.process),
      f: 'dequeue',
      value,
    };
  });
}

const isClientOp = ({ process }: Op): boolean => process !== 'nemesis';

/** Keyed by invocation index. */
function drainsIn(history: History): Map<number, Drain> {
  const drains = new Map<number, Drain>();
  const open = new Map<Op['process'], number>();
  let enqueues = 0;
  for (const op of history.ops()) {
    enqueues += +(op.f === 'enqueue' && op.type === 'invoke');
    if (!isClientOp(op) || op.f !== 'drain') continue;
    const invocation = open.get(op.process);
    if (op.type === 'invoke') open.set(op.process, op.index);
    else if (invocation !== undefined && op.type !== 'info') {
      open.delete(op.process);
      drains.set(invocation, op.type === 'ok' ? [...elementsOf(op), null] : []);
    }
  }
  for (const invocation of open.values()) drains.set(invocation, Array<null>(enqueues).fill(null));
  return drains;
}

function elementsOf({ value, index }: Op): Drain {
  if (value === null) return [];
  if (Array.isArray(value)) return value as Drain;
  throw new MalformedHistory(
    index,
    `expected a drain to return a list of elements, found ${JSON.stringify(value).slice(0, 60)}`,
  );
}

function freeProcess(history: History): number {
  let free = 0;
  for (const { process } of history.ops()) if (process !== 'nemesis') free = Math.max(free, process + 1);
  return free;
}
