/** Keeps a foreground command running until Ctrl-C. */
import { stopSignals } from '../../build/hangUp.js';

/** Catches every signal while `work` runs, during start-up and shutdown too, so that no temporary folder is left behind. */
export async function untilSignal(work: (stopped: Promise<void>) => Promise<void>): Promise<void> {
  const { promise: stopped, resolve: stop } = Promise.withResolvers<void>();
  for (const name of stopSignals) process.on(name, stop);
  try {
    await work(stopped);
  } finally {
    for (const name of stopSignals) process.off(name, stop);
  }
}
