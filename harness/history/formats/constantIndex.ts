/**
 * Some libraries write an `index` field that they never set. If the first two events have the same index, that value says
 * nothing about positions, and is ignored.
 */
import { fieldsOf, type Json } from '../../base/json.ts';
import { HistoryBuilder } from '../columns/history.ts';
import { appendEvent, type Reject } from './jsonEvent.ts';

export class ConstantIndex {
  /** The index of the first event. A reader may skip `append` for an event whose index is its position. */
  private first: Json | undefined = 0;
  private isConstant = false;
  /** Rejects the first event for its index, which only the second event can excuse. */
  private rejectFirst: (() => void) | undefined;

  /** Whether the next event must go through `append`. */
  get needsNext(): boolean {
    return this.rejectFirst !== undefined;
  }

  /** Like `appendEvent`. */
  append(builder: HistoryBuilder, found: unknown, reject: Reject, shown: string): void {
    const { index = null } = fieldsOf(found);
    const position = builder.length;
    if (position === 0) {
      this.first = index ?? undefined;
      if (index !== null && index !== 0)
        this.rejectFirst = () => appendEvent(new HistoryBuilder(), found, reject, shown);
    } else if (position === 1) {
      this.isConstant = index === this.first;
      if (!this.isConstant) this.rejectFirst?.();
      this.rejectFirst = undefined;
    }
    const isIgnored = this.needsNext || (this.isConstant && index === this.first);
    appendEvent(builder, isIgnored ? { ...fieldsOf(found), index: position } : found, reject, shown);
  }

  /** Runs `read`, which appends the events, and returns the warnings. The first event's error comes before any other. */
  during(file: string, read: () => void): string[] {
    try {
      read();
    } finally {
      this.rejectFirst?.();
    }
    return this.isConstant ? [renumberedWarning(file)] : [];
  }
}

export const renumberedWarning = (file: string): string =>
  `${file}: the index values do not match the positions of the events, so events were renumbered from 0`;
