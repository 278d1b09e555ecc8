/**
 * Clock faults for black-box programs. libfaketime intercepts wall-clock calls and reads the offset from a
 * file. It breaks waits on monotonic time, so monotonic.c is compiled for the run and preloaded ahead of it.
 * This works only on Linux, and not for Go or statically linked programs, which bypass the C library.
 */
import { execFile } from 'node:child_process';
import { closeSync, existsSync, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/index.ts';
import { orElse } from '../../base/orElse.ts';
import { isLinux, readProc } from '../platform.ts';

/** Part of the library's path on every distribution. */
const faketimeName = 'libfaketime';

/** Install locations on Debian and Fedora. The multi-threaded build is preferred. */
const libraryFolders = [
  '/usr/lib/x86_64-linux-gnu/faketime',
  '/usr/lib/aarch64-linux-gnu/faketime',
  '/usr/lib64/faketime',
];
const libraries = libraryFolders.flatMap((libraryFolder) =>
  ['libfaketimeMT.so.1', 'libfaketime.so.1'].map((name) => join(libraryFolder, name)),
);

/** Resolved lazily, because bundles such as simulation jobs do not have this file next to them. */
const sourceFile = (): string => fileURLToPath(new URL('monotonic.c', import.meta.url));
const compiler = 'cc';
const compileTimeoutMs = 60_000;

/** The path of libfaketime; null if it is not installed. */
export function faketimeLibrary(): string | null {
  if (!isLinux) return null;
  return libraries.find((file) => existsSync(file)) ?? null;
}

/** The missing prerequisites, each with its Debian install command. */
export function missingForFaketime(): readonly string[] {
  if (!isLinux) return ['Linux'];
  const hasCompiler = (process.env['PATH'] ?? '')
    .split(delimiter)
    .some((folder) => existsSync(join(folder, compiler)));
  return [
    ...(faketimeLibrary() === null ? ['libfaketime (apt-get install libfaketime)'] : []),
    ...(hasCompiler ? [] : ['a C compiler (apt-get install gcc libc6-dev)']),
  ];
}

/** LD_PRELOAD splits on these characters and has no quoting. */
const separators = /[\s:]/;

/** Used when the run folder's path contains spaces, as when it is named after a student. Removed on exit. */
function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ordeal-clock-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Compiles monotonic.c and returns the value for LD_PRELOAD. */
export async function prepareFaketime(folder: string): Promise<string> {
  const library = faketimeLibrary();
  const shim = join(separators.test(folder) ? temporaryFolder() : folder, 'monotonic.so');
  if (library === null) throw new UsageError(`clock faults need ${missingForFaketime().join(', ')}`);
  if (separators.test(shim)) throw new UsageError(message('machine.clock-folder', { folder }));
  try {
    const options = ['-shared', '-fPIC', '-O1', '-o', shim, sourceFile(), '-ldl'];
    await promisify(execFile)(compiler, options, { timeout: compileTimeoutMs });
  } catch (error) {
    throw new HarnessError(`${sourceFile()} could not be compiled: ${(error as Error).message}`);
  }
  // jemalloc and libfaketime call each other during initialization. Preloading the C library keeps its malloc in use.
  return `${shim}:${library}:libc.so.6`;
}

/** Why clock faults cannot affect one of a node's processes; null if they affect them all. */
export function whyClockIgnored(members: readonly number[], node: string): string | null {
  if (members.some((id) => orElse(() => isGoProgram(`/proc/${id}/exe`), false)))
    return `${node} runs a Go program, which reads the clock without the C library, so clock faults do not affect it`;
  // A process that has just exited has no mappings.
  const mappings = members.map((id) => readProc(id, 'maps') ?? '');
  if (mappings.every((maps) => maps === '' || maps.includes(faketimeName))) return null;
  return `some processes of ${node} run without libfaketime, so clock faults do not affect them: statically linked programs cannot load it, and a process that is started without LD_PRELOAD does not`;
}

/** Looks for Go's build info among the section names of a 64-bit ELF file. See elf(5) for the offsets. */
export function isGoProgram(path: string): boolean {
  const file = openSync(path, 'r');
  const read = (position: bigint, length: number): Buffer => {
    const bytes = Buffer.alloc(length);
    readSync(file, bytes, 0, length, position);
    return bytes;
  };
  try {
    const header = read(0n, 64);
    if (header.toString('latin1', 0, 5) !== '\x7fELF\x02') return false;
    const offset = BigInt(header.readUInt16LE(58) * header.readUInt16LE(62));
    const names = read(header.readBigUInt64LE(40) + offset, 64);
    return read(names.readBigUInt64LE(24), names.readUInt16LE(32)).includes('.go.buildinfo\0');
  } finally {
    closeSync(file);
  }
}

/**
 * Removes the shared memory and semaphore that libfaketime creates for child processes. A killed program leaves them
 * behind.
 */
export function clearFaketime(processId: number): void {
  for (const name of [`faketime_shm_${processId}`, `sem.faketime_sem_${processId}`])
    rmSync(join('/dev/shm', name), { force: true });
}
