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

export function signalEach(processes: readonly number[], signal: NodeJS.Signals): void {
  for (const id of processes) {
    try {
      process.kill(id, signal);
    } catch {
      // The process has already exited.
    }
  }
}

/**
 * The members of the group and the `others`, with their descendants, but without zombies. This
 * process is never among them, even if it could not get rid of a node's mark.
 */
export function liveProcessesOf(group: number | null, others: readonly number[]): readonly ProcessState[] {
  const all = allProcesses().filter(({ id }) => id !== process.pid);
  const found = new Set(all.filter((one) => one.group === group || others.includes(one.id)));
  return [...addDescendants(found, all)].filter(({ state }) => !'ZX'.includes(state));
}

/** A process and its descendants. `orphans` are those that have lost their parent. */
export function processTreeOf(
  root: number,
  all: readonly ProcessState[],
  orphans: readonly ProcessState[] = [],
): readonly ProcessState[] {
  const tree = new Set([...all.filter(({ id, parent }) => id === root || parent === root), ...orphans]);
  return [...addDescendants(tree, all)];
}

function addDescendants(found: Set<ProcessState>, all: readonly ProcessState[]): Set<ProcessState> {
  for (const { id } of found) for (const child of all) if (child.parent === id) found.add(child);
  return found;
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

function statesOfGroup(group: number): string[] | null {
  const all = allProcesses();
  return all.length === 0 ? null : all.filter((one) => one.group === group).map(({ state }) => state);
}
