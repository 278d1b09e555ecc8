/** Compiles and loads the C parts, once in each process, and tells whether this machine can run them. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { projectFile } from '../../../build/projectFile.ts';
import { messageOf } from '../../../contract/exit.ts';
import { message, type Phrase } from '../../../contract/messages/index.ts';
import { findProgram } from '../../netns/systemPath.ts';
import { isLinux } from '../../platform.ts';
import { Unsupported } from '../machine.ts';
import { writeSystemFiles } from './disk/systemFiles.ts';
import { createScratch } from './scratch.ts';
import { sharedLayout, SharedPage } from './sharedPage.ts';
import { intercept, spawnStopped } from './spawn.ts';
import { loadTracer } from './tracer.ts';
import { processor, sharedAddress } from './x64/layouts.ts';
import { Tracee } from './x64/tracee.ts';

export interface Installation {
  readonly scratch: string;
  /** Holds the files of disk/systemFiles.ts. */
  readonly system: string;
  readonly vdso: Buffer;
}

const compileTimeoutMs = 60_000;

let installing: Promise<Installation> | undefined;

/** The missing prerequisite that shows without compiling anything. */
export function missingForNative(): Phrase | undefined {
  if (!isLinux || process.arch !== processor.node)
    return message('native-needs-linux', { processor: processor.name });
  return findProgram('cc') === null ? message('native-needs-compiler') : undefined;
}

/** Rejects with Unsupported if this machine lacks something. */
export function installation(): Promise<Installation> {
  return (installing ??= install());
}

async function install(): Promise<Installation> {
  const missing = missingForNative();
  if (missing !== undefined) throw new Unsupported(missing);
  const scratch = createScratch();
  const source = (name: string): string => projectFile(`harness/runtime/guest/native/${name}`);
  const [addon, library] = await Promise.all([
    // A child of `vfork` must not run the dynamic linker.
    compile(scratch, 'tracer.node', [source('tracer.c'), '-pthread', '-Wl,-z,now']),
    compile(scratch, 'vdso.so', [
      source('x64/vdso.c'),
      `-DCLOCK_ADDRESS=${sharedAddress + sharedLayout.clockAt}`,
      ...['-O2', '-s', '-nostdlib', '-fno-stack-protector', '-T', source('x64/vdso.ld')],
      '-Wl,--hash-style=both,-soname=linux-vdso.so.1,--build-id=none',
    ]),
  ]);
  const vdso = readFileSync(library);
  try {
    loadTracer(addon);
    probe(vdso);
  } catch (error) {
    throw new Unsupported(message('native-needs-tracing', { error: messageOf(error) }));
  }
  const system = join(scratch, 'system');
  writeSystemFiles(system);
  return { scratch, system, vdso };
}

async function compile(scratch: string, name: string, args: readonly string[]): Promise<string> {
  const output = join(scratch, name);
  const options = { timeout: compileTimeoutMs, env: { ...process.env, TMPDIR: scratch } };
  try {
    await promisify(execFile)(findProgram('cc')!, ['-shared', '-fPIC', '-o', output, ...args], options);
    return output;
  } catch (error) {
    const lines = messageOf(error).split('\n');
    throw new Unsupported(
      message('native-needs-headers', { error: lines.find((line) => line.includes('error')) ?? lines[0]! }),
    );
  }
}

/** Does all that needs a permission, so that a later failure to start is the program's. */
function probe(vdso: Buffer): void {
  const page = SharedPage.take(vdso);
  const pid = spawnStopped({ folder: '/', program: '/bin/sh', args: [], env: {} }, page);
  if (typeof pid === 'string') throw new Error(pid);
  const tracee = new Tracee(pid, pid);
  try {
    intercept(tracee, page, Buffer.alloc(16));
  } finally {
    process.kill(pid, 'SIGKILL');
    tracee.reap();
    page.release();
  }
}
