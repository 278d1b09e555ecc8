/**
 * Pipes as a shell makes them. Those of Node are sockets, and where one of these is the standard output, nobody can open
 * /dev/stdout: scripts that say `tee /dev/stderr` would end.
 */
import { spawnSync } from 'node:child_process';
import { closeSync, constants, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';

export interface OpenedPipes {
  /** For the process that is started: standard input, output and error. */
  readonly ends: readonly [stdin: number, stdout: number, stderr: number];
  readonly stdin: Socket;
  readonly stdout: Socket;
  readonly stderr: Socket;
}

/** Undefined where there cannot be any. They have names in `folder` until they are open. */
export function openPipes(folder: string): OpenedPipes | undefined {
  const names = ['stdin', 'stdout', 'stderr'].map((name) => join(folder, `${name}.pipe`));
  const [input = '', output = '', errors = ''] = names;
  try {
    if (spawnSync('mkfifo', names).status !== 0) return undefined;
    // To open one end waits for the other, unless it is opened for both.
    const both = openSync(input, constants.O_RDWR);
    const read = openSync(input, constants.O_RDONLY);
    const stdin = new Socket({ fd: openSync(input, constants.O_WRONLY), readable: false, writable: true });
    closeSync(both);
    const stdout = readerOf(output);
    const stderr = readerOf(errors);
    const ends = [read, openSync(output, constants.O_WRONLY), openSync(errors, constants.O_WRONLY)] as const;
    return { ends, stdin, stdout, stderr };
  } finally {
    for (const name of names) rmSync(name, { force: true });
  }
}

function readerOf(pipe: string): Socket {
  const fd = openSync(pipe, constants.O_RDONLY | constants.O_NONBLOCK);
  return new Socket({ fd, readable: true, writable: false });
}
