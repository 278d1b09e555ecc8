/** Keeps a test's own fault apart from the built-in one of the same name. */
import { isBadDisk } from './diskTrouble.ts';

/** The name under which runs know a test's own fault. A test may call one like a failing disk, and then means its own. */
export function ownFaultName(name: string): string {
  return isBadDisk(name) ? `own-${name}` : name;
}

/** The fault that a name in `--faults` or in a schedule stands for, in a test with these faults of its own. */
export function meantFault(name: string, customFaults: readonly string[] = []): string {
  return customFaults.includes(ownFaultName(name)) ? ownFaultName(name) : name;
}
