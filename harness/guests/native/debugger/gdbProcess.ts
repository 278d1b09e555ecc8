/** Starts gdb on the user's terminal. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { projectFile } from '../../../build/projectFile.ts';
import { UsageError } from '../../../contract/exit.ts';
import { message } from '../../../contract/messages/index.ts';
import { findProgram } from '../../../runtime/netns/systemPath.ts';
import type { DebugSession } from '../../debugging.ts';
import type { Inferior } from './inferior.ts';

const packageOf = { gdb: 'gdb', setpriv: 'util-linux' } as const;

const toolchains = [
  { program: 'rustc', askRoot: ['--print', 'sysroot'], scripts: 'lib/rustlib/etc' },
  { program: 'go', askRoot: ['env', 'GOROOT'], scripts: 'src/runtime' },
] as const;
const askTimeoutMs = 10_000;

/** They follow the user's ~/.gdbinit. */
const settings = [
  'set sysroot /',
  'set confirm off',
  'set pagination off',
  'set print thread-events off',
  // No library has been loaded at the first prompt.
  'set breakpoint pending on',
  'set remotetimeout 60',
  'set non-stop off',
  // Both would write to the program.
  'set displaced-stepping off',
  'set may-call-functions off',
];

/** Throws UsageError. */
export function requireGdb(): void {
  for (const [program, name] of Object.entries(packageOf))
    if (findProgram(program) === null) throw new UsageError(message('gdb.missing', { program, name }));
}

export function startGdb(
  { stdio }: DebugSession,
  { executable, kernel }: Inferior,
  socket: string,
): ChildProcess {
  const scripts = toolchainScriptFolders();
  const beforeLoading = [
    `set directories ${['$cdir', kernel.machine.workingDirectory, '$cwd', ...scripts].join(':')}`,
    ...scripts.map((folder) => `add-auto-load-safe-path ${folder}`),
  ];
  const commands = [
    ...settings,
    `set solib-search-path ${libraryFoldersIn(kernel.disk.files.folder).join(':')}`,
    `source ${projectFile('harness/guests/native/debugger/startup.py')}`,
    `target remote ${socket}`,
  ];
  const gdb = [
    findProgram('gdb')!,
    '-quiet',
    ...beforeLoading.flatMap((command) => ['-iex', command]),
    ...commands.flatMap((command) => ['-ex', command]),
    executable,
  ];
  const env = {
    ...process.env,
    PYTHONPATH: [...scripts, process.env['PYTHONPATH']].filter(Boolean).join(':'),
  };
  // gdb restores the terminal after SIGTERM.
  return spawn(findProgram('setpriv')!, ['--pdeathsig', 'TERM', ...gdb], { stdio: [...stdio], env });
}

/** Where the installed Rust and Go keep the scripts that let gdb print their collections and list goroutines. */
function toolchainScriptFolders(): readonly string[] {
  return toolchains.flatMap(({ program, askRoot, scripts }) => {
    // In a project's folder, these tools may download the version that it names.
    const { status, stdout } = spawnSync(program, askRoot, {
      cwd: '/',
      encoding: 'utf8',
      timeout: askTimeoutMs,
    });
    return status === 0 ? [join(stdout.trim(), scripts)] : [];
  });
}

/** The loader knows a program's own libraries by paths that exist only for the node, so gdb must search for them. */
function libraryFoldersIn(folder: string): readonly string[] {
  const entries = readdirSync(folder, { withFileTypes: true });
  const below = entries.flatMap((entry) =>
    entry.isDirectory() ? libraryFoldersIn(join(folder, entry.name)) : [],
  );
  return entries.some(({ name }) => /\.so(\.\d+)*$/.test(name)) ? [folder, ...below] : below;
}
