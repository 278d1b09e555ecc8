/**
 * The user that a node sees. A server that refuses root is told that it is `nobody`, and owns root's files, as in the user
 * namespace of a real run. The real user does not change.
 */
import type { Launch } from '../machine.ts';

const nobody = 65_534;

export function hidesRoot({ dropsRoot }: Launch): boolean {
  return dropsRoot === true && process.getuid!() === 0;
}

/** For the id of a user or a group. */
export function shownId(launch: Launch, real: number): number {
  return real === 0 && hidesRoot(launch) ? nobody : real;
}
