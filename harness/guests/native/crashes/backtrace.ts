/**
 * Has gdb turn a dump into a stack. gdb parses the program's files, so it runs where the program did: for a sandboxed one, this
 * process is the host inside the sandbox.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { orElse } from '../../../base/orElse.ts';
import { crashLimits, type Crash, type CrashFrame } from '../../../contract/crash.ts';
import { findProgram } from '../../../runtime/netns/systemPath.ts';
import type { Binary, Dump } from './dump.ts';
import { firstOwnFrame } from './frames.ts';

/** Below the limits on a step and on a sandbox, which would end the run. */
const limits = { seconds: 30, memoryKiB: 2 ** 20, outputBytes: 2 ** 22 } as const;

/** gdb reads an untrusted program, so it loads no scripts and downloads nothing. */
const settings = [
  'set auto-load off',
  'set debuginfod enabled off',
  'maint set worker-threads 0',
  'set osabi GNU/Linux',
  'set print frame-arguments presence',
  'set print frame-info location-and-address',
];

const signalFrame = '<signal handler called>';
/** Such as `#1  0x0000555555555206 in append (...) at log.c:13`. */
const framePattern = /^#\d+ +(?:(0x\w+) in )?(.+?)(?: \((?:\.\.\.)?\)(?: at (.+):(\d+))?)?$/gm;

/** It makes a temporary folder in `scratch`. */
export function backtraceOf(dump: Dump, scratch: string): Pick<Crash, 'frame' | 'stack' | 'whyNoStack'> {
  const gdb = findProgram('gdb');
  if (gdb === null) return { whyNoStack: 'gdb-missing' };
  const output = orElse(() => runGdb(gdb, dump, scratch), '');
  // gdb also prints the first frame when it opens the core.
  const all = framesIn(output.slice(output.lastIndexOf('\n#0 ') + 1), dump.binaries);
  // A handler that reports a fault and aborts, as Rust's does for a stack overflow, is not where the mistake is.
  const handlerDepth = dump.hasHandledFault ? all.findIndex(({ name }) => name === signalFrame) + 1 : 0;
  const mainDepth = all.findLastIndex(({ name }) => name === 'main');
  const stack = all
    .slice(handlerDepth, mainDepth < 0 ? undefined : mainDepth + 1)
    .slice(0, crashLimits.frames);
  if (stack.length === 0) return { whyNoStack: 'gdb-failed' };
  const frame = firstOwnFrame(stack);
  return { stack, ...(frame && { frame }) };
}

function runGdb(gdb: string, { core, binaries }: Dump, scratch: string): string {
  const folder = mkdtempSync(join(scratch, 'dump-'));
  try {
    writeFileSync(join(folder, 'core'), core);
    // The program chooses its files' names, so none becomes part of a command.
    for (const [at, { path }] of binaries.entries()) symlinkSync(path, join(folder, `binary-${at}`));
    const commands = [
      ...settings,
      'core-file core',
      ...binaries.map(({ bias }, at) => `add-symbol-file binary-${at} -o ${bias}`),
      `backtrace ${crashLimits.frames}`,
    ];
    const limited = `ulimit -c 0; ulimit -t ${limits.seconds}; ulimit -d ${limits.memoryKiB}; exec "$@"`;
    const command = [gdb, '-nx', '-batch', ...commands.flatMap((one) => ['-ex', one])];
    const { stdout, status } = spawnSync('/bin/sh', ['-c', limited, 'sh', ...command], {
      cwd: folder,
      env: { HOME: folder, LC_ALL: 'C.UTF-8' },
      stdio: ['ignore', 'pipe', 'ignore'],
      encoding: 'utf8',
      timeout: limits.seconds * 1000,
      killSignal: 'SIGKILL',
      maxBuffer: limits.outputBytes,
    });
    return status === 0 ? stdout : '';
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function framesIn(output: string, binaries: readonly Binary[]): readonly CrashFrame[] {
  return [...output.matchAll(framePattern)].map(([, hex, name = '??', file, line]) => {
    const address = Number(hex);
    const binary = binaries.find(({ start, end }) => address >= start && address < end);
    return {
      ...(name !== '??' && { name }),
      ...(file !== undefined && { file, line: Number(line) }),
      ...(binary && { binary: basename(binary.path), address: address - binary.bias }),
    };
  });
}
