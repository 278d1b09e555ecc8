/**
 * Keeps this thread, and the processes that it starts, on one CPU while any of them lives. They take turns anyway, and
 * waking another CPU costs more than the rest of a stop. Between two runs, Linux is free to choose a better CPU.
 */
import { hostCall } from './tracer.ts';

const allowed = Buffer.alloc(1024);
let holders = 0;

export function holdCpu(): void {
  if (holders++ > 0) return;
  const current = Buffer.alloc(4);
  hostCall('getcpu', current, 0);
  const cpu = current.readUInt32LE();
  const only = Buffer.alloc(allowed.length);
  only[cpu >> 3] = 1 << (cpu & 7);
  hostCall('sched_getaffinity', 0, allowed.length, allowed);
  hostCall('sched_setaffinity', 0, only.length, only);
}

export function releaseCpu(): void {
  if (--holders === 0) hostCall('sched_setaffinity', 0, allowed.length, allowed);
}
