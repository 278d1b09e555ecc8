/**
 * Process group utilities. Every node leads its own group and session, so that a signal also reaches the processes
 * that it spawned. A group is identified by its leader's process id, and exists until its last member exits.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { allProcesses, isEmptyGroupError, stateOf, type ProcessState } from '../../platform.ts';

const pollMs = 2;

/** Signals every member. Returns false if the group is empty. */
export function signalGroup(group: number, signal: NodeJS.Signals | 0): boolean {
  try {
    process.kill(-group, signal);
    return true;
  } catch (error) {
    if (isEmptyGroupError(error as NodeJS.ErrnoException)) return false;
    throw error;
  }
}

/** Signals every member except the leader. */
export function signalNonLeaders(group: number, signal: NodeJS.Signals): void {
  const followers = membersOf(group).filter((id) => id !== group);
  signalEach(followers, signal);
}

export function signalEach(processes: readonly number[], signal: NodeJS.Signals): void {
  for (const id of processes) {
    try {
      process.kill(id, signal);
    } catch {
      // The process has already exited.
    }
  }
}

/** The processes outside the group, in the trees of its leader and of `otherRoots`. */
export function escapeesOf(group: number, otherRoots: readonly number[]): readonly number[] {
  const all = allProcesses();
  const found = new Map<number, ProcessState>();
  for (const root of [group, ...otherRoots]) {
    if (found.has(root)) continue;
    for (const one of processTreeOf(root, all)) found.set(one.id, one);
  }
  return [...found.values()].filter((one) => one.group !== group).map(({ id }) => id);
}

/** A process and its descendants. */
export function processTreeOf(root: number, all: readonly ProcessState[]): readonly ProcessState[] {
  const tree = new Set(all.filter(({ id, parent }) => id === root || parent === root));
  for (const { id } of tree) for (const child of all) if (child.parent === id) tree.add(child);
  return [...tree];
}

/** False for zombies. */
export function isAlive(process: number): boolean {
  return !'ZX'.includes(stateOf(process)?.state ?? 'X');
}

export function isStopped(process: number): boolean {
  return isStoppedState(stateOf(process)?.state ?? 'X');
}

/** SIGKILL reaches stopped processes too. */
export function killGroup(group: number): void {
  signalGroup(group, 'SIGKILL');
}

/** Whether the group is empty, apart from zombies. */
export function isGroupGone(group: number): boolean {
  return (
    !signalGroup(group, 0) || statesOfGroup(group)?.every((state) => state === 'Z' || state === 'X') === true
  );
}

/** Whether every member is stopped. Assumed true if processes cannot be listed. */
export function isGroupStopped(group: number): boolean {
  // Check the leader first, because that is cheap and usually conclusive.
  const leader = stateOf(group);
  if (leader !== null && !isStoppedState(leader.state)) return false;
  return statesOfGroup(group)?.every(isStoppedState) ?? true;
}

/** Polls until `condition` holds. Returns false on timeout. */
export async function within(deadlineMs: number, condition: () => boolean): Promise<boolean> {
  const end = performance.now() + deadlineMs;
  while (!condition()) {
    if (performance.now() > end) return false;
    await sleep(pollMs);
  }
  return true;
}

function isStoppedState(state: string): boolean {
  return 'TtZX'.includes(state);
}

export function membersOf(group: number): readonly number[] {
  return allProcesses().flatMap((one) => (one.group === group ? [one.id] : []));
}

function statesOfGroup(group: number): string[] | null {
  const all = allProcesses();
  return all.length === 0 ? null : all.filter((one) => one.group === group).map(({ state }) => state);
}
