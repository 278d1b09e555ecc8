/**
 * What a program in a sandbox may use. Its processes are looked at a few times a second: the kernel has no limit on the memory
 * that several processes really use, but for cgroups, which few users may make, and which outlive a harness that is killed. A
 * limit on addresses would end Node, Go and Java, which reserve far more than they use.
 */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';

export interface Limits {
  readonly memoryMiB: number;
  readonly processes: number;
  readonly cpuSeconds: number;
  readonly fileMiB: number;
  /** More than there was at the start, in all folders that it may write to. */
  readonly diskMiB: number;
}

/** A program that is watched: its first process, and all that come from it. */
export interface Watched {
  readonly processId: number;
  readonly limits: Limits;
  readonly folders: readonly string[];
  /** Called once, with the reason, as in "using more than …". */
  readonly onBroken: (why: string) => void;
}

const lookMs = 200;
/** Counting files takes time, so the next count waits at least so many times longer. */
const diskPause = { leastMs: 1_000, times: 20 };
/** Of the times in /proc, on all common processors. */
const ticksPerSecond = 100;

export class LimitWatch {
  private readonly watched = new Set<Watched>();
  /** What was in the folders when they were first looked at. */
  private readonly diskAtStart = new Map<string, number>();
  private timer: NodeJS.Timeout | undefined;

  /** Watches a program until the answered function is called. */
  add(program: Watched): () => void {
    this.watched.add(program);
    this.timer ??= setInterval(() => this.look(), lookMs);
    void this.watchDisk(program);
    return () => this.remove(program);
  }

  private remove(program: Watched): void {
    this.watched.delete(program);
    if (this.watched.size > 0) return;
    clearInterval(this.timer);
    this.timer = undefined;
  }

  private look(): void {
    const all = allProcesses();
    for (const program of [...this.watched]) {
      const broken = brokenLimit(program.limits, family(all, program.processId));
      if (broken !== null) this.end(program, broken);
    }
  }

  private async watchDisk(program: Watched): Promise<void> {
    const key = program.folders.join('\n');
    while (this.watched.has(program)) {
      const startedMs = performance.now();
      const used = await diskMiB(program.folders);
      const before = this.diskAtStart.get(key) ?? used;
      this.diskAtStart.set(key, before);
      if (used - before > program.limits.diskMiB)
        return this.end(program, `writing more than ${program.limits.diskMiB} MiB to the disk`);
      const pauseMs = Math.max(diskPause.leastMs, diskPause.times * (performance.now() - startedMs));
      await new Promise((resolve) => setTimeout(resolve, pauseMs).unref());
    }
  }

  private end(program: Watched, why: string): void {
    if (!this.watched.has(program)) return;
    this.remove(program);
    program.onBroken(why);
  }
}

interface Process {
  readonly id: number;
  readonly parent: number;
  readonly cpuSeconds: number;
}

function brokenLimit(limits: Limits, processes: readonly Process[]): string | null {
  if (processes.length > limits.processes) return `having more than ${limits.processes} processes`;
  const cpuSeconds = processes.reduce((sum, process) => sum + process.cpuSeconds, 0);
  if (cpuSeconds > limits.cpuSeconds) return `using more than ${limits.cpuSeconds} s of processor time`;
  const mebibytes = (file: string, field: string): number =>
    processes.reduce((sum, { id }) => sum + kibibytes(id, file, field), 0) / 1024;
  // What processes share counts for each of them at first; the second look is fair, and takes longer.
  const isOver =
    mebibytes('status', 'VmRSS') > limits.memoryMiB && mebibytes('smaps_rollup', 'Pss') > limits.memoryMiB;
  return isOver ? `using more than ${limits.memoryMiB} MiB of memory` : null;
}

/** A process, and whatever came from it. In a sandbox orphans stay in the family, since its first process adopts them. */
function family(all: readonly Process[], first: number): readonly Process[] {
  const found = all.filter(({ id }) => id === first);
  for (const { id } of found) found.push(...all.filter(({ parent }) => parent === id));
  return found;
}

function allProcesses(): readonly Process[] {
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .flatMap((name) => {
      const stat = read(`/proc/${name}/stat`);
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      if (fields.length < 15) return [];
      // User and system time, of itself and of the children that it has waited for.
      const ticks = fields.slice(11, 15).reduce((sum, time) => sum + Number(time), 0);
      return [{ id: Number(name), parent: Number(fields[1]), cpuSeconds: ticks / ticksPerSecond }];
    });
}

function kibibytes(processId: number, file: string, field: string): number {
  const [, value = '0'] =
    new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(read(`/proc/${processId}/${file}`)) ?? [];
  return Number(value);
}

/** Empty once the process is gone. */
function read(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return '';
  }
}

async function diskMiB(folders: readonly string[]): Promise<number> {
  // Files come and go while they are counted, which it complains about.
  const { stdout } = await promisify(execFile)('du', ['-smc', ...folders]).catch((error: unknown) => ({
    stdout: String((error as { stdout?: string }).stdout ?? ''),
  }));
  return Number.parseInt(stdout.trimEnd().split('\n').at(-1) ?? '', 10) || 0;
}
