/**
 * Real pipes for a child's standard streams. Node uses sockets, on which /dev/stdout cannot be opened, so a
 * script that runs `tee /dev/stderr` would fail.
 */
import { spawnSync } from 'node:child_process';
import { closeSync, constants, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { hasPollableFifos } from '../../platform.ts';

export interface OpenedPipes {
  /** The child's ends: stdin, stdout and stderr. */
  readonly ends: readonly [stdin: number, stdout: number, stderr: number];
  readonly stdin: Socket;
  readonly stdout: Socket;
  readonly stderr: Socket;
}

/** Creates FIFOs in `folder` and unlinks them once open. Undefined if they cannot be used here. */
export function openPipes(folder: string): OpenedPipes | undefined {
  if (!hasPollableFifos) return undefined;
  const names = ['stdin', 'stdout', 'stderr'].map((name) => join(folder, `${name}.pipe`));
  const [input = '', output = '', errors = ''] = names;
  try {
    if (spawnSync('mkfifo', names).status !== 0) return undefined;
    // Opening one end blocks until the other is open, unless it is opened read-write.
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
