/** Loads the C parts, once in each process, and tells whether this machine can run them. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../contract/exit.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { findProgram } from '../../runtime/netns/systemPath.ts';
import { isLinux } from '../../runtime/platform.ts';
import { Unsupported } from '../machine.ts';
import { scratchFolder } from '../scratch.ts';
import { binaries, type Binaries } from './binaries.ts';
import { writeSystemFiles } from './disk/systemFiles.ts';
import { SharedPage } from './sharedPage.ts';
import { intercept, spawnStopped } from './spawn.ts';
import { hostCall, loadTracer } from './tracer.ts';
import { processor } from './x64/layouts.ts';
import { Tracee } from './x64/tracee.ts';

export interface Installation {
  readonly scratch: string;
  /** Holds the files of disk/systemFiles.ts. */
  readonly system: string;
  readonly vdso: Buffer;
}

const ADDR_NO_RANDOMIZE = 0x40000;

let installing: Promise<Installation> | undefined;

/** The missing prerequisite that shows without compiling anything. */
export function missingForNative(): Phrase | undefined {
  if (!isLinux || process.arch !== processor.node)
    return message('native-needs-linux', { processor: processor.name });
  return findProgram('cc') === null ? message('native-needs-compiler') : undefined;
}

/** Rejects with Unsupported if this machine lacks something. A host is `given` the binaries by its worker. */
export function installation(given?: Binaries): Promise<Installation> {
  return (installing ??= install(given));
}

async function install(given: Binaries | undefined): Promise<Installation> {
  const missing = missingForNative();
  if (missing !== undefined) throw new Unsupported(missing);
  const compiled = given ?? (await binaries());
  const scratch = scratchFolder('native');
  const addon = join(scratch, 'tracer.node');
  writeFileSync(addon, compiled.addon, 'base64');
  const vdso = Buffer.from(compiled.vdso, 'base64');
  try {
    loadTracer(addon);
    requireFixedAddresses();
    probe(vdso);
  } catch (error) {
    if (error instanceof Unsupported) throw error;
    throw new Unsupported(message('native-needs-tracing', { error: messageOf(error) }));
  }
  const system = join(scratch, 'system');
  writeSystemFiles(system);
  return { scratch, system, vdso };
}

/** Of all that the tracer needs, this is what Docker's default profile forbids. */
function requireFixedAddresses(): void {
  const previous = hostCall('personality', ADDR_NO_RANDOMIZE);
  if (previous < 0) throw new Unsupported(message('native-needs-personality'));
  hostCall('personality', previous);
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
