/** Generates histories of a stack with unique values, in which operations overlap heavily. */
import type { Op } from '../../../../../harness/contract/event.ts';
import type { Draw } from '../../randomHistory.ts';

export interface StackShape {
  readonly operations: number;
  /** An operation starts and ends up to this many operations away from its effect. */
  readonly overlap: number;
  readonly pushPercent: number;
  /** How many operations have an unknown outcome, and how many of those had no effect. */
  readonly openPercent: number;
  readonly lostPercent: number;
  /** How many pops take an element near the top instead of the top one, or miss it, or drop it. */
  readonly wrongPercent: number;
}

export function stackHistory(draw: Draw, shape: StackShape): Op[] {
  const { operations, overlap, pushPercent, openPercent, lostPercent, wrongPercent } = shape;
  const held: number[] = [];
  const events: Omit<Op, 'index'>[] = [];
  const pop = (): number | null => {
    if (draw(100) >= wrongPercent) return held.pop() ?? null;
    const fault = draw(6);
    if (fault === 0) return null;
    if (fault === 1) held.pop();
    return held.splice(Math.max(0, held.length - 1 - draw(3)), 1)[0] ?? null;
  };
  const margin = (): number => 1 + draw(draw(2) === 0 ? 10 : 10 * overlap);
  for (let process = 0; process < operations; process++) {
    const f = draw(100) < pushPercent ? 'push' : 'pop';
    const isOpen = draw(100) < openPercent;
    const isLost = isOpen && draw(100) < lostPercent;
    const value = f === 'push' ? process : null;
    if (!isLost && f === 'push') held.push(process);
    const output = f === 'pop' && !isLost ? pop() : value;
    const type = isLost && draw(4) === 0 ? 'fail' : isOpen ? 'info' : 'ok';
    const effectNs = 10 * (process + overlap + 1);
    events.push(
      { timeNs: effectNs - margin(), process, type: 'invoke', f, value },
      { timeNs: effectNs + margin(), process, type, f, value: isOpen ? value : output },
    );
  }
  return inOrder(events);
}

const inOrder = (events: Omit<Op, 'index'>[]): Op[] =>
  events.sort((a, b) => a.timeNs - b.timeNs).map((event, index) => ({ ...event, index }));

/** A few values whose pushes and pops lie anywhere, which reaches conflicts that need three or more of them. */
export function tangledHistory(draw: Draw): Op[] {
  const events: Omit<Op, 'index'>[] = [];
  const add = (
    f: string,
    value: number | null,
    [from = 0, to = 0]: number[],
    type: Op['type'] = 'ok',
  ): void => {
    const process = events.length;
    events.push(
      { timeNs: from, process, type: 'invoke', f, value: f === 'push' ? value : null },
      { timeNs: to, process, type, f, value },
    );
  };
  const times = (count: number): number[] =>
    Array.from({ length: count }, () => draw(100)).sort((a, b) => a - b);
  const brief = (): number[] => times(1).flatMap((from) => [from, from + draw(25)]);
  for (let value = 2 + draw(4); value > 0; value--) {
    const four = times(4);
    add('push', value, four);
    add('pop', value, four.slice(2));
  }
  for (let count = draw(4); count > 0; count--) {
    add('push', -count, brief());
    if (draw(5) > 0) add('pop', null, brief(), 'info');
  }
  if (draw(3) === 0) add('pop', null, times(2));
  return inOrder(events);
}

/** A shape that is small enough for brute force. */
export const smallShape = (draw: Draw, operationsMax: number): StackShape => ({
  operations: 4 + draw(operationsMax - 3),
  overlap: 1 + draw(4),
  pushPercent: 45 + draw(20),
  openPercent: 15 * draw(3),
  lostPercent: 50 * draw(3),
  wrongPercent: 30 * draw(4),
});
