import assert from 'node:assert/strict';
import { cgroupMemoryBytes } from '../../../harness/runtime/cgroupMemory.ts';

const gib = 2 ** 30;
const job = 'system.slice/slurmstepd.scope/job_7';
const task = `${job}/step_batch/user/task_0`;

/** The title, /proc/self/cgroup, the files in /sys/fs/cgroup, and the limit. */
const cases: readonly (readonly [string, string, Record<string, number | string>, number])[] = [
  [
    'is that of a Slurm job in version 2',
    `0::/${task}`,
    { [`${task}/memory.max`]: 'max', [`${job}/memory.max`]: 2 * gib },
    2 * gib,
  ],
  [
    'is that of a Slurm job in version 1',
    '5:cpu,cpuacct:/other\n4:memory:/slurm/job_7/task_0\n0::/',
    {
      'memory/slurm/job_7/task_0/memory.limit_in_bytes': '9223372036854771712',
      'memory/slurm/job_7/memory.limit_in_bytes': 3 * gib,
      'memory/other/memory.limit_in_bytes': gib,
    },
    3 * gib,
  ],
  [
    'is the lowest of several',
    '0::/a/b',
    { 'a/b/memory.max': 4 * gib, 'a/memory.max': 2 * gib, 'a/memory.high': gib },
    gib,
  ],
  [
    'is found in a container that sees only its own group',
    '4:memory:/docker/1f',
    { 'memory/memory.limit_in_bytes': gib },
    gib,
  ],
  ['is not that of a sibling', '0::/a', { 'a/memory.max': 'max', 'b/memory.max': gib }, Infinity],
  ['is infinite without control groups', '', {}, Infinity],
];

describe('the memory limit of control groups', () => {
  for (const [title, groups, files, expected] of cases)
    it(title, () => {
      const read = (path: string): string =>
        path === '/proc/self/cgroup'
          ? `${groups}\n`
          : `${files[path.replace('/sys/fs/cgroup/', '')] ?? ''}\n`;
      assert.equal(cgroupMemoryBytes(read), expected);
    });
});
