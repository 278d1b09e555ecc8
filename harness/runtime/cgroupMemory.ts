/**
 * The memory limit that Linux's control groups put on this process. Node.js reads only the process's own group, but the limit
 * of every ancestor applies too: Slurm limits a job, and runs its tasks in groups below it.
 */
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { orElse } from '../base/orElse.ts';

/** Returns an empty string for a file that cannot be read. */
type ReadText = (path: string) => string;

const mount = '/sys/fs/cgroup';

/** The lowest limit of the process's group and its ancestors. Infinite if there is none, as on other systems. */
export function cgroupMemoryBytes(read: ReadText = readText): number {
  const files = read('/proc/self/cgroup').split('\n').flatMap(limitFilesOf);
  // A group without a limit has `max` in version 2, and a huge number in version 1.
  const limits = files.map((file) => Number(read(file))).filter((bytes) => bytes > 0);
  return Math.min(...limits);
}

/** A line is `ID:CONTROLLERS:GROUP`. That of version 2 names no controllers. */
function limitFilesOf(line: string): readonly string[] {
  const [, controllers, group] = /^\d+:([^:]*):(\/.*)$/.exec(line) ?? [];
  if (controllers === undefined || group === undefined) return [];
  const groups = withAncestors(group);
  if (controllers === '')
    return groups.flatMap((each) =>
      ['memory.max', 'memory.high'].map((name) => posix.join(mount, each, name)),
    );
  if (!controllers.split(',').includes('memory')) return [];
  return groups.map((each) => posix.join(mount, 'memory', each, 'memory.limit_in_bytes'));
}

/** Includes the root, which is where a container has its own group mounted. */
function withAncestors(group: string): readonly string[] {
  const parent = posix.dirname(group);
  return parent === group ? [group] : [group, ...withAncestors(parent)];
}

function readText(path: string): string {
  return orElse(() => readFileSync(path, 'utf8'), '');
}
