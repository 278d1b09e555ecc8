/** The registry of sequential specs. */
import { bank, overdraftBank } from './bank.ts';
import { boundedCounter, counter, summingCounter } from './counter.ts';
import { echo } from './echo.ts';
import { etcd } from './etcd.ts';
import { fencedLock } from './fencedLock.ts';
import { inventory } from './inventory.ts';
import { append, kv } from './kv.ts';
import { leader } from './leader.ts';
import { lock } from './lock.ts';
import { log } from './log.ts';
import { ownerLock, reentrantLock } from './ownerLock.ts';
import { queue } from './queue.ts';
import { casRegister, register } from './register.ts';
import { set } from './set.ts';
import type { SequentialSpec } from './spec.ts';
import { stack } from './stack.ts';
import { listAppend, longForkStore, rwRegister } from './txn.ts';
import { uniqueIds } from './uniqueIds.ts';
import { atLeastOnceQueue, unorderedQueue } from './unorderedQueue.ts';
import { versionedRegister } from './versionedRegister.ts';
import { writeOrder } from './writeOrder.ts';

export { defineSpec, type SpecDefinition } from './define.ts';
export { whyNotInitial } from './initial.ts';
export { preexistingBankOf } from './preexistingBank.ts';
export { determinised, type NondeterministicSpec } from './nondeterministic.ts';

/** All built-in specs. If a history's operations fit several, the first is used. */
export const specs: readonly SequentialSpec[] = [
  register,
  casRegister,
  versionedRegister,
  append,
  kv,
  set,
  writeOrder,
  counter,
  queue,
  unorderedQueue,
  atLeastOnceQueue,
  stack,
  lock,
  ownerLock,
  reentrantLock,
  fencedLock,
  boundedCounter,
  summingCounter,
  bank,
  overdraftBank,
  inventory,
  log,
  uniqueIds,
  echo,
  leader,
  etcd,
  listAppend,
  rwRegister,
  longForkStore,
];

/** The spec with this name, or undefined. */
export function specNamed(name: string): SequentialSpec | undefined {
  return specs.find((spec) => spec.name === name);
}
