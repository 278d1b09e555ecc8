/** What this side and the Python side tell each other. The settings mirror those in ordeal_guest/settings.py. */
import type { Message } from '../effects.ts';
import { threadsMax, type OutputStream } from '../machine.ts';
import { fileLimits } from '../fileLimits.ts';
import { guestLimits } from '../watchdog.ts';

export const pythonLimits = {
  /** The first step also imports whatever the fork server could not. */
  startCpuSeconds: 10,
  stepCpuSeconds: guestLimits.stepCpuMs / 1000,
  /** Below the worker's own limit, which could not name the line. */
  stepWallSeconds: (0.75 * guestLimits.stepWallMs) / 1000,
  memoryBytes: guestLimits.memoryBytes,
  threads: threadsMax,
  ...fileLimits,
};

/** How long `while` loops may compute without waiting, over several steps. */
export const loopLimits = {
  cpuSeconds: pythonLimits.stepCpuSeconds,
  /** Tracing slows a loop down, and must not prevent the recording of a run that has ended without it. */
  tracedCpuSeconds: 10 * pythonLimits.stepCpuSeconds,
};

export type Limits = typeof pythonLimits;
export type Environment = Readonly<Record<string, string>>;

export interface ServerSettings {
  /** A temporary folder, which the Python side deletes. */
  readonly scratch: string;
  /** The program's folder. */
  readonly folder: string;
  /** Where in it the first node starts. */
  readonly subfolder: string;
  readonly script: string;
  /** Set for `python3 -m`, which has no script. */
  readonly module: string | null;
  /** Those of the first node, in which the server looks for names of the program's modules. */
  readonly args: readonly string[];
  /** While libraries are imported. */
  readonly env: Environment;
  readonly limits: Limits;
}

/** The effects so far; then `ask` for the result of the last one, or the time of the next timer if the step is over. */
export type LifeReply = readonly [effects: readonly Message[], then: 'ask' | number | null];

export interface LifeSettings {
  readonly seed: number;
  readonly pid: number;
  readonly hostname: string;
  readonly cpu: number | null;
  readonly preempts: boolean;
  readonly hasFreeOutput: boolean;
  readonly tracesLines: boolean;
  readonly isDebugged: boolean;
  /** In place of the server's limit. */
  readonly stepCpuSeconds: number | null;
  /** One of `loopLimits`, or null for none. */
  readonly loopCpuSeconds: number | null;
  readonly isRead: Readonly<Record<OutputStream, boolean>>;
  readonly hasMessagesOnStdout: boolean;
  /** The node's copy of the program's folder. */
  readonly folder: string;
  readonly subfolder: string;
  readonly args: readonly string[];
  readonly env: Environment;
}
