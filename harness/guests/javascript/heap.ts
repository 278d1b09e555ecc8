/** V8's settings for a process that runs JavaScript guests. */
import { setFlagsFromString } from 'node:v8';

/**
 * Every node of every seed leaves a dead context, which only full collections free. By default V8 lets the heap quadruple between
 * them and keeps each context for two more, so a process would reach 1 GiB instead of staying near 250 MiB.
 */
export const smallHeapFlags: readonly string[] = ['--heap-growing-percent=80', '--retain-maps-for-n-gc=0'];

export function keepHeapSmall(): void {
  for (const flag of smallHeapFlags) setFlagsFromString(flag);
}
