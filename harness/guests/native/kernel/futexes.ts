/** The threads of a node that wait on a futex, oldest first. */
import { has } from '../bytes.ts';
import type { Process, Thread } from './tasks.ts';

export interface Futex {
  readonly process: Process;
  readonly address: number;
  /** Otherwise it may be in memory that processes share. */
  readonly isPrivate: boolean;
}

export const anyBits = -1;

export class Futexes {
  private readonly waiters = new Map<Thread, { futex: Futex; readonly bits: number }>();

  add(thread: Thread, futex: Futex, bits: number): void {
    this.waiters.set(thread, { futex, bits });
  }

  remove(thread: Thread): void {
    this.waiters.delete(thread);
  }

  isWaiting(thread: Thread): boolean {
    return this.waiters.has(thread);
  }

  /** Returns how many were woken. */
  wake(futex: Futex, countMax: number, bits = anyBits): number {
    let count = 0;
    this.waiters.forEach((waiter, thread) => {
      if (count >= countMax || !has(waiter.bits, bits) || !areSame(waiter.futex, futex)) return;
      this.waiters.delete(thread);
      count++;
    });
    return count;
  }

  /** Returns how many were moved. */
  requeue(from: Futex, to: Futex, countMax: number): number {
    const moved = [...this.waiters.values()].filter(({ futex }) => areSame(futex, from)).slice(0, countMax);
    for (const waiter of moved) waiter.futex = to;
    return moved.length;
  }
}

function areSame(left: Futex, right: Futex): boolean {
  if (left.process === right.process) return left.address === right.address;
  if (left.isPrivate || right.isPrivate) return false;
  const place = sharedPlaceOf(left);
  return place !== undefined && place === sharedPlaceOf(right);
}

function sharedPlaceOf({ process, address }: Futex): string | undefined {
  const mapping = process.leader.memory
    .mappings()
    .find(({ start, end }) => start <= address && address < end);
  if (mapping?.permissions.endsWith('s') !== true) return undefined;
  return `${mapping.file} ${mapping.offset + address - mapping.start}`;
}
