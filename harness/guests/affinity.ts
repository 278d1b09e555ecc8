/**
 * Keeps this thread and its guests' processes on one CPU while any of them lives. They take turns anyway, and waking another CPU
 * costs more than the rest of a turn. Between two runs, Linux is free to choose a better CPU.
 */
import type { DynamicLibraryResult } from 'node:ffi';
import { orElse } from '../base/orElse.ts';
import { isLinux } from '../runtime/platform.ts';
import { withoutWarnings } from './experimental.ts';

const maskCall = { arguments: ['i32', 'u64', 'pointer'], return: 'i32' } as const;
const signatures = {
  sched_getcpu: { arguments: [], return: 'i32' },
  sched_getaffinity: maskCall,
  sched_setaffinity: maskCall,
} as const;

const allowed = Buffer.alloc(1024);
const maskBytes = BigInt(allowed.length);
let library: DynamicLibraryResult<typeof signatures> | null | undefined;
let holders = 0;
let held: number | null = null;

/** Returns the CPU, or null if this system cannot do it. Processes that this thread starts inherit it. */
export function holdCpu(): number | null {
  if (holders++ > 0) return held;
  library ??= isLinux ? orElse(openLibrary, null) : null;
  const calls = library?.functions;
  if (calls?.sched_getaffinity(0, maskBytes, allowed) !== 0) return null;
  const cpu = calls.sched_getcpu();
  const only = Buffer.alloc(allowed.length);
  only[cpu >> 3] = 1 << (cpu & 7);
  if (calls.sched_setaffinity(0, maskBytes, only) === 0) held = cpu;
  return held;
}

export function releaseCpu(): void {
  if (--holders > 0 || held === null) return;
  library?.functions.sched_setaffinity(0, maskBytes, allowed);
  held = null;
}

function openLibrary(): DynamicLibraryResult<typeof signatures> {
  return withoutWarnings(() => process.getBuiltinModule('node:ffi').dlopen(null, signatures));
}
