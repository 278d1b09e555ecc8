/** The table of system calls. A call that is not in it is refused by name. */
import { refuseCall } from '../errors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Outcome, Thread } from '../kernel/tasks.ts';
import { callNumbers, nameOfCall, type CallName } from '../x64/callNumbers.ts';
import { asyncIoCalls } from './asyncIo.ts';
import type { Calls } from './call.ts';
import { descriptorCalls } from './descriptors.ts';
import { fileCalls } from './files.ts';
import { folderCalls } from './folders.ts';
import { futexCalls } from './futex.ts';
import { identityCalls, identityQueries } from './identity.ts';
import { machineCalls } from './machine.ts';
import { memoryCalls } from './memory.ts';
import { metadataCalls } from './metadata.ts';
import { pollCalls } from './poll.ts';
import { processCalls } from './processes.ts';
import { segmentCalls } from './segments.ts';
import { signalCalls } from './signals.ts';
import { socketOptionCalls } from './socketOptions.ts';
import { socketCalls } from './sockets.ts';
import { timeCalls } from './time.ts';
import { timerCalls } from './timers.ts';
import { transferCalls } from './transfer.ts';

export const families: readonly Calls[] = [
  asyncIoCalls,
  descriptorCalls,
  fileCalls,
  folderCalls,
  futexCalls,
  identityCalls,
  machineCalls,
  memoryCalls,
  metadataCalls,
  pollCalls,
  processCalls,
  segmentCalls,
  signalCalls,
  socketCalls,
  socketOptionCalls,
  timeCalls,
  timerCalls,
  transferCalls,
];

const byNumber = new Map<number, Calls[CallName]>(
  families
    .flatMap((family) => Object.entries(family))
    .map(([name, entry]) => [callNumbers[name as CallName], entry]),
);

export function unobservedCalls(hidesRoot: boolean): readonly number[] {
  const always = [...byNumber.keys()].filter((number) => byNumber.get(number) === 'unobserved');
  if (hidesRoot) return always;
  return [...always, ...Object.keys(identityQueries).map((name) => callNumbers[name as CallName])];
}

/** Carries out the call at which the thread has stopped. */
export function dispatch(kernel: Kernel, thread: Thread): Outcome {
  const { tracee, process } = thread;
  const entry = byNumber.get(tracee.callNumber);
  if (typeof entry !== 'function') refuseCall(nameOfCall(tracee.callNumber));
  return entry({ kernel, thread, process, tracee, memory: tracee.memory });
}
