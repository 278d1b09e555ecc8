/**
 * Lets a stored failure survive an added log line. A system call usually advances the clock, counts towards a time slice and may
 * draw a random number, which changes the rest of the run. Requests for pauses are free too, so that only a pause changes it.
 */
import { Output } from '../descriptors/pipe.ts';
import { callNumbers } from '../x64/callNumbers.ts';
import type { Thread } from './tasks.ts';

/** Their first argument is a descriptor. Before its first write, a C library asks what kind of file that is. */
const outputCalls = new Set<number>([
  callNumbers.write,
  callNumbers.writev,
  callNumbers.fstat,
  callNumbers.newfstatat,
  callNumbers.ioctl,
]);

/** The option of `prctl` for ../calls/pauseRequests.ts. It spells "ORDL". */
export const pauseOption = 0x4f52444c;

/** In a row. Further calls count as usual, so that a loop which only prints still yields. */
const freeCallsMax = 1000;

/** Counts the call at which the thread has stopped, and returns whether it is free. */
export function takeFreeCall(thread: Thread): boolean {
  const { tracee } = thread;
  const isPauseRequest = tracee.callNumber === callNumbers.prctl && tracee.intArgument(0) === pauseOption;
  const isFree = isPauseRequest || outputOf(thread)?.isFree === true;
  thread.freeCalls = isFree ? thread.freeCalls + 1 : 0;
  return isFree && thread.freeCalls <= freeCallsMax;
}

/** The standard stream that the thread's current call is about, if any. */
export function outputOf({ tracee, process }: Thread): Output | undefined {
  if (!outputCalls.has(tracee.callNumber)) return undefined;
  const file = process.descriptors.find(tracee.intArgument(0));
  return file instanceof Output ? file : undefined;
}
