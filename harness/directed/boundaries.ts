/** Chooses the message boundaries at which a sweep injects its faults. */
import type { Boundary } from '../contract/breakpoint.ts';

/** Maximum number of boundaries per direction. If there are more, these are spread evenly from the first to the last. */
const boundariesMax = 6;

/** Received messages come first: they are what moves an operation to its next phase, and time may run out. */
export function boundariesOf(messages: readonly Pick<Boundary, 'direction'>[]): readonly Boundary[] {
  return (['received', 'sent'] as const).flatMap((direction) => {
    const total = messages.filter((message) => message.direction === direction).length;
    const length = Math.min(total, boundariesMax);
    const stride = length > 1 ? (total - 1) / (length - 1) : 0;
    return Array.from({ length }, (_, at) => ({ direction, count: 1 + Math.round(at * stride) }));
  });
}
