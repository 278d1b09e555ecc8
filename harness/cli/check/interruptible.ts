/**
 * Lets Ctrl-C stop synchronous work. A signal handler would only run after the check had finished, but Node can
 * terminate a `vm` script from another thread.
 */
import { runInNewContext } from 'node:vm';

/**
 * Runs the work, and returns false if Ctrl-C stopped it. It can stop anywhere: no `finally` runs, state it was changing
 * is unusable, and a stream it was writing to stalls (see unbuffered.ts).
 */
export function runInterruptibly(work: () => void): boolean {
  try {
    runInNewContext('work()', { work }, { breakOnSigint: true, displayErrors: false });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') return false;
    throw error;
  }
}
