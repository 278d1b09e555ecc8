/**
 * Ctrl-C handling. The first signal stops the work gracefully; the second exits at once, and the supervisor cleans
 * up.
 */
import { stopSignals } from '../build/hangUp.js';
import { exitCodes } from '../contract/exit.ts';

/** One key press may arrive twice: from the terminal, and forwarded by npm. */
const samePressMs = 500;

export function stopOnSignals(
  onFirst: () => void,
  isIgnored?: (signal: NodeJS.Signals) => boolean,
): { readonly signal: AbortSignal; release(): void } {
  const controller = new AbortController();
  let firstMs = -Infinity;
  const onSignal = (signal: NodeJS.Signals): void => {
    if (isIgnored?.(signal) === true) return;
    if (!controller.signal.aborted) {
      firstMs = performance.now();
      onFirst();
      controller.abort();
    } else if (performance.now() - firstMs > samePressMs) process.exit(exitCodes.interrupted);
  };
  for (const name of stopSignals) process.on(name, onSignal);
  return {
    signal: controller.signal,
    release: () => {
      // Keep the handlers after an abort: results are still being written, and the duplicate signal may yet arrive.
      if (controller.signal.aborted) return;
      for (const name of stopSignals) process.off(name, onSignal);
    },
  };
}
