/** Starts the first process of a node. */
import { getSystemErrorName } from 'node:util';
import { longs } from './bytes.ts';
import { unobservedCalls } from './calls/index.ts';
import { filterAllowing, instructionBytes } from './filter.ts';
import { sharedLayout, type SharedPage } from './sharedPage.ts';
import { tracer } from './tracer.ts';
import { prepareImage } from './x64/image.ts';
import type { Tracee } from './x64/tracee.ts';

export interface Start {
  /** A real path. */
  readonly folder: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** Returns the real number of a process that has run no instruction, or the name of an error. */
export function spawnStopped({ folder, program, args, env }: Start, page: SharedPage): number | string {
  const argv = [program, ...args];
  const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
  const strings = Buffer.from([folder, program, ...argv, ...variables, ''].join('\0'));
  const pid = tracer.spawn(strings, argv.length, variables.length, page.descriptor, sharedLayout.descriptor);
  return pid < 0 ? getSystemErrorName(pid) : pid;
}

/** From now on, the process and all that it starts stop at their system calls. */
export function intercept(
  tracee: Tracee,
  page: SharedPage,
  random: Buffer,
  hidesRoot: boolean = false,
): void {
  tracee.traceDescendants();
  const filter = filterAllowing(unobservedCalls(hidesRoot));
  prepareImage(tracee, random, page.pass(longs(filter.length / instructionBytes, page.pass(filter, 1))));
}
