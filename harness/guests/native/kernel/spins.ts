/**
 * Recognises a loop that waits without a system call, such as `while (!flag);`.
 *
 * A limit on CPU time stops such a thread at an arbitrary place. If single steps then lead back to the same registers and
 * memory, the number of rounds so far has left no trace. The thread is parked at the least state of the cycle, which is the
 * same in every run. From then on, a breakpoint there catches the loop at once. That state is in the outermost function, which
 * other code is least likely to share.
 */
import type { Tracee } from '../x64/tracee.ts';

export interface Spin {
  readonly address: number;
  readonly instructions: number;
}

const instructionsMax = 400;

/** For a thread that was stopped by chance. If it is not spinning, it has only run a little further. */
export function findSpin(tracee: Tracee): Spin | undefined {
  const cycle = findCycle(tracee);
  if (cycle === undefined) return undefined;
  const before = tracee.memory.fingerprint();
  if (!advance(tracee, cycle.length) || tracee.memory.fingerprint() !== before) return undefined;
  advance(tracee, cycle.indexOf(cycle.toSorted()[0]!));
  return { address: tracee.instructionAddress, instructions: cycle.length };
}

/** For a thread at the breakpoint. No chance is involved in that stop, so memory need not be compared. */
export function isSpinningAgain(tracee: Tracee, spin: Spin): boolean {
  const before = tracee.state();
  return advance(tracee, spin.instructions) && tracee.state() === before;
}

/** Steps until a state repeats. The cycle starts with the state in which the thread is left. */
function findCycle(tracee: Tracee): readonly string[] | undefined {
  const states = [tracee.state()];
  while (states.length <= instructionsMax && tracee.step()) {
    const state = tracee.state();
    const first = states.indexOf(state);
    if (first >= 0) return states.slice(first);
    states.push(state);
  }
  return undefined;
}

function advance(tracee: Tracee, steps: number): boolean {
  for (let left = steps; left > 0; left--) if (!tracee.step()) return false;
  return true;
}
