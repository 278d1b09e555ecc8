/** Finds where a Go program takes its locks. That takes no system call unless another goroutine holds the lock. */
import { orElse } from '../../../base/orElse.ts';
import type { HardwareBreakpoint } from './debugRegisters.ts';
import { functionsIn } from './symbols.ts';
import type { Tracee } from './tracee.ts';

/** The compiler copies `Mutex.Lock` into its callers. Those of libraries are left out, since they would crowd out the program's. */
const callers = ['main.', 'sync.(*RWMutex).Lock\0'];
/** `lock cmpxchg`, in hex. A match inside another instruction does no harm, since the processor never stops there. */
const acquisition = /(?=f0(?:4.)?0fb1)/g;
const functionBytesMax = 2 ** 20;

/** Empty for any other program, and for one that is stripped or position-independent. */
export function goLocksOf({ pid, memory }: Tracee): readonly HardwareBreakpoint[] {
  return orElse(() => functionsIn(`/proc/${pid}/exe`, callers), []).flatMap(({ address, size }) => {
    const code = memory.readUpTo(address, Math.min(size, functionBytesMax)).toString('hex');
    const offsets = [...code.matchAll(acquisition)].map(({ index }) => index / 2).filter(Number.isInteger);
    return offsets.map((offset) => ({ address: address + offset }));
  });
}
