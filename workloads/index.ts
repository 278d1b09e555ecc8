/** The registry of workloads. */
import type { Workload } from '../harness/generator/workload.ts';
import { append } from './append.ts';
import { bank } from './bank.ts';
import { counter } from './counter.ts';
import { deletion } from './deletion.ts';
import { echo } from './echo.ts';
import { inventory } from './inventory.ts';
import { kafka } from './kafka.ts';
import { leader } from './leader.ts';
import { listAppend } from './listAppend.ts';
import { lock } from './lock.ts';
import { queue } from './queue.ts';
import { register } from './register.ts';
import { rwRegister } from './rwRegister.ts';
import { session } from './session.ts';
import { set } from './set.ts';
import { uniqueIds } from './uniqueIds.ts';

export const workloads: readonly Workload[] = [
  register,
  deletion,
  append,
  listAppend,
  rwRegister,
  set,
  counter,
  queue,
  kafka,
  bank,
  lock,
  inventory,
  session,
  leader,
  echo,
  uniqueIds,
];

export function workloadNamed(name: string): Workload | undefined {
  return workloads.find((workload) => workload.name === name);
}
