/**
 * Sandboxes a program with bubblewrap. The program sees only the machine's tools (read-only), its own folders and its
 * own processes. Of Ordeal it sees only the files that it is given. It shares the caller's network, or has its own.
 */
import { existsSync, lstatSync, mkdirSync, readdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import type { Limits } from '../process/supervisor/limits.ts';
import type { Sandbox, SandboxedProgram } from '../process/nodeIsolation.ts';
import { diskMounts, temporaryOn } from './nodeDisk.ts';
import { inMemory, keptIn } from './temporaryFolders.ts';
import { contains, installationsFor, packagesAbove, type Machine } from './toolFolders.ts';
import { credentialMasks, mavenFiles } from './toolCredentials.ts';
import { internetPrefix, resolverSettings } from './internet.ts';
import { ordealIn } from './ownPackage.ts';
import { secretMasks } from './secretPaths.ts';

/** Generous for one node; meant to stop runaway programs. */
export const nodeLimits: Limits = {
  memoryMiB: 1024,
  processes: 256,
  cpuSeconds: 3600,
  fileMiB: 1024,
  diskMiB: 2048,
};

/** Compilers and package managers need more. */
const buildLimits: Limits = { ...nodeLimits, memoryMiB: 4096, processes: 1024, diskMiB: 4096 };

/** Where these are symlinks into /usr, they are recreated as symlinks. */
const systemFolders = ['bin', 'sbin', 'lib', 'lib32', 'lib64', 'libx32', 'nix', 'gnu'];
/** The parts of /etc that are exposed: name resolution, time zone and language settings. No keys or passwords. */
const etcAllowlist =
  /^(alternatives|crypto-policies|fonts|group|host\.conf|hosts|java.*|ld\.so\..*|locale.*|localtime|magic|mime\.types|mono|nsswitch\.conf|os-release|perl|php|protocols|python.*|R|resolv\.conf|services|timezone)$/;
const otherPaths = [
  '/etc/ssl/certs',
  '/etc/ssl/openssl.cnf',
  '/etc/pki/tls/certs',
  '/etc/pki/ca-trust',
  ...mavenFiles.map((name) => `/etc/maven/${name}`),
  // Language runtimes read the CPU count from here.
  '/sys/devices/system/cpu',
];

/** From version 19, Java ignores a home of "/" and falls back to HOME, like other runtimes. */
export const passwdEntry: string = passwdWith('/');
const userId = '1000';
/** If memory runs out between polls, the OOM killer picks this program first. */
const firstOomVictim = ['sh', '-c', 'echo 1000 >/proc/self/oom_score_adj; exec "$@"', 'sh'];
const unshareFlags = ['user', 'pid', 'ipc', 'uts'].map((kind) => `--unshare-${kind}`);

/** A restart skips this many more process ids than the one before. An id costs 0.2 ms, so the offsets repeat. */
const skippedIds = { step: 40, cycle: 8 };
/**
 * Process 1 of a restarted program. Each sandbox numbers its processes anew, so a pid file of an earlier start would name the
 * program itself. This uses up some ids first, since choosing one needs privileges. The shell's own messages are dropped.
 * Its end would kill all other processes, so after SIGTERM it waits for them, as bubblewrap's own process 1 does.
 */
const skippingInit = `exec 3>&2 2>/dev/null
(left=$1; while [ $((left -= 1)) -gt 0 ]; do (:); done)
shift
stopping=false; trap stopping=true TERM
(exec "$@" 2>&3 3>&-)
status=$?
while $stopping && kill -0 -1; do command -p sleep 0.02; done
exit $status`;

export class Bubblewrap implements Sandbox {
  readonly limits: Limits;
  private readonly machine: Machine;
  private readonly passwdFile: string;
  private readonly emptyFile: string;
  private readonly resolverFile: string;

  /** `folder` receives the sandbox's passwd file, which names `home`. */
  constructor(folder: string, machine: Machine, limits: Limits, home = '/') {
    this.machine = machine;
    this.limits = limits;
    this.passwdFile = join(folder, 'passwd');
    this.emptyFile = join(folder, '.empty');
    this.resolverFile = join(folder, 'resolv.conf');
    mkdirSync(folder, { recursive: true });
    writeFileSync(this.passwdFile, passwdWith(home));
    writeFileSync(this.emptyFile, '');
  }

  enter(program: SandboxedProgram): readonly string[] {
    const { machine, limits, passwdFile, emptyFile } = this;
    const files = ['--ro-bind', passwdFile, '/etc/passwd'];
    if (program.network === 'internet') {
      writeFileSync(this.resolverFile, resolverSettings());
      files.push('--ro-bind', this.resolverFile, '/etc/resolv.conf');
    }
    return bubblewrapPrefix(program, { machine, limits, files, emptyFile });
  }
}

/** The format cannot quote a colon or a line break. The sandbox's own /tmp then stands in. */
function passwdWith(home: string): string {
  return `node:x:1000:1000::${/[:\n]/.test(home) ? '/tmp' : home}:/bin/sh\n`;
}

interface View {
  readonly machine: Machine;
  readonly limits: Limits;
  /** Arguments of bubblewrap that add single files, among them /etc/passwd. */
  readonly files: readonly string[];
  /** Covers files with credentials. Without it they cannot be opened, which stops Cargo. */
  readonly emptyFile?: string;
}

/** A command prefix that enters a sandbox. */
export function bubblewrapPrefix(
  program: SandboxedProgram,
  { machine, limits, files, emptyFile = '/dev/null' }: View,
): readonly string[] {
  const { command, workingDirectory, writable, readable, temporary, disk, env = {} } = program;
  const { memoryMiB, fileMiB } = limits;
  const tools = installationsFor(command[0] ?? '', machine);
  const packages = [workingDirectory, ...readable].flatMap(packagesAbove);
  const masked = maskedFolders(machine);
  const shown = [...tools, ...packages, ...readable];
  const wanted = shown.filter((path) => !isAlwaysExposed(path, masked));
  // Inside a mounted installation, a path may be a link, on which nothing can be mounted.
  const mountedTools = tools.filter((tool) => wanted.includes(tool));
  const isInTool = (path: string): boolean => mountedTools.some((tool) => path.startsWith(`${tool}/`));
  const outer = wanted.filter((path) => !isInTool(path));
  const { reads, covers } = withoutOrdeal(outer, shown, masked);
  const mountPoints = [...reads, ...writable, ...(disk === undefined ? [] : [disk.folder])];
  return [
    ...firstOomVictim,
    ...(program.network === 'internet' ? internetPrefix() : []),
    ...['prlimit', `--fsize=${bytes(fileMiB)}`, '--core=0'],
    ...['bwrap', ...unshareFlags, '--uid', userId, '--gid', userId, '--die-with-parent'],
    ...(program.network === 'none' ? ['--unshare-net'] : []),
    ...systemMounts(),
    ...masked.flatMap((folder) => ['--tmpfs', folder]),
    ...['--proc', '/proc', '--dev', '/dev'],
    ...(temporary === undefined
      ? inMemory(bytes(memoryMiB))
      : keptIn(temporary, mountPoints, disk && temporaryOn(disk))),
    ...files,
    // A mount hides what was mounted below its path, so the outer ones come first.
    ...[...new Set([...reads, ...covers])]
      .toSorted((one, other) => one.length - other.length)
      .flatMap((path) => (reads.has(path) ? readOnly(path) : ['--tmpfs', path])),
    // A link that is not mounted itself leads to another of the tools.
    ...tools
      .filter((tool) => reads.has(tool) || !isLink(tool))
      .flatMap((tool) => credentialMasks(tool, emptyFile)),
    ...secretMasks([...mountedSystemFolders(), ...reads]),
    ...(disk === undefined ? [] : diskMounts(disk)),
    ...writable.flatMap((folder) => ['--bind', folder, folder]),
    ...Object.entries(env).flatMap(([name, value]) => ['--setenv', name, value]),
    ...covers.flatMap((folder) => ['--remount-ro', folder]),
    ...['--remount-ro', '/dev', '--remount-ro', '/', '--chdir', workingDirectory],
    ...initAfter(program.earlierStarts ?? 0),
  ];
}

/**
 * The empty folders that cover Ordeal in the `mounted` paths and the system's. What must be `shown` below such a cover,
 * like the program that hosts a simulated node, is mounted on top of it.
 */
function withoutOrdeal(
  mounted: readonly string[],
  shown: readonly string[],
  masked: readonly string[],
): { readonly reads: ReadonlySet<string>; readonly covers: readonly string[] } {
  const inSystem = mountedSystemFolders()
    .flatMap(ordealIn)
    .filter((path) => isAlwaysExposed(path, masked));
  const outer = [...inSystem, ...mounted.flatMap(ordealIn)];
  const inner = shown.filter((path) => outer.some((cover) => contains(cover, path)));
  const reads = new Set([...mounted, ...inner]);
  const covers = new Set([...outer, ...inner.flatMap(ordealIn)]);
  return { reads, covers: [...covers.difference(reads)] };
}

/** Ends bubblewrap's arguments. A first start has bubblewrap's own process 1. */
function initAfter(earlierStarts: number): readonly string[] {
  if (earlierStarts === 0) return ['--'];
  const skipped = skippedIds.step * (1 + ((earlierStarts - 1) % skippedIds.cycle));
  return ['--as-pid-1', '--', '/bin/sh', '-c', skippingInit, 'init', String(skipped)];
}

/** Private folders to mask. In container images a project is often under /usr, all of which is otherwise exposed. */
export function maskedFolders({ env, hidden }: Machine): readonly string[] {
  const path = (env['PATH'] ?? '').split(delimiter);
  return hidden.filter((place) => isSystemPath(place) && !path.some((folder) => contains(place, folder)));
}

export function isAlwaysExposed(path: string, masked: readonly string[]): boolean {
  return isSystemPath(path) && !masked.some((folder) => contains(folder, path));
}

/** The sandbox for a run in this folder. Other runs and submissions are hidden. */
export function sandboxFor(folder: string, limits: Limits, submission?: string): Sandbox {
  const others = [folder, ...(submission === undefined ? [] : [submission])].map(dirname);
  return new Bubblewrap(join(folder, 'nodes'), machineHiding(others), limits);
}

/** The same for a build. Maven takes `home` from the passwd file, and keeps its repository there. */
export function buildSandboxFor(folder: string, submission: string, home: string): Sandbox {
  const machine = machineHiding([folder, submission].map(dirname));
  return new Bubblewrap(join(folder, 'nodes', 'build-sandbox'), machine, buildLimits, home);
}

/** This machine, without these folders, the home folder and the current one. */
export function machineHiding(folders: readonly string[]): Machine {
  const home = homedir();
  return { env: process.env, home, hidden: [home, process.cwd(), ...folders] };
}

/** Whether the path is in a system folder, which every sandbox exposes. */
export function isSystemPath(path: string): boolean {
  return ['usr', ...systemFolders].some((name) => contains(`/${name}`, path));
}

/** Whether the sandbox of a command that starts with `program` shows this path of the machine. */
export function isShown(path: string, program: string, machine: Machine): boolean {
  const folders = [...settingPaths(), ...installationsFor(program, machine)];
  return isAlwaysExposed(path, maskedFolders(machine)) || folders.some((folder) => contains(folder, path));
}

function systemMounts(): readonly string[] {
  const links = systemFolders.map((name) => `/${name}`).filter(isLink);
  return [
    ...mountedSystemFolders().flatMap(readOnly),
    ...links.flatMap((link) => ['--symlink', readlinkSync(link), link]),
    ...settingPaths().flatMap(readOnly),
  ];
}

function mountedSystemFolders(): readonly string[] {
  const others = systemFolders.map((name) => `/${name}`);
  return ['/usr', ...others.filter((path) => existsSync(path) && !isLink(path))];
}

function settingPaths(): readonly string[] {
  const etcPaths = readdirSync('/etc').flatMap((name) => (etcAllowlist.test(name) ? [`/etc/${name}`] : []));
  return [...etcPaths, ...otherPaths].filter((path) => existsSync(path));
}

function isLink(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}

function readOnly(path: string): readonly string[] {
  return ['--ro-bind', path, path];
}

function bytes(mebibytes: number): string {
  return String(mebibytes * 2 ** 20);
}
