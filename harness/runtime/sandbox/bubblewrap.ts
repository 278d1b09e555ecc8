/**
 * A sandbox around a program: bubblewrap shows it the programs of this machine, read-only, and its own folders. It sees and
 * signals no process but its own. The network is that of whoever starts it.
 */
import { existsSync, lstatSync, mkdirSync, readdirSync, readlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import type { Limits } from '../process/supervisor/limits.ts';
import type { Sandbox, SandboxedProgram } from '../process/nodeIsolation.ts';
import { holds, packagesAbove, programFolders, toolFolders, type Machine } from './toolFolders.ts';

/** Generous for a node of a small cluster; they end what runs away. */
export const limitsOfNodes: Limits = {
  memoryMiB: 1024,
  processes: 256,
  cpuSeconds: 3600,
  fileMiB: 1024,
  diskMiB: 2048,
};

/** Compilers and package managers take more than what they make. */
export const limitsOfBuilds: Limits = { ...limitsOfNodes, memoryMiB: 4096, processes: 1024, diskMiB: 4096 };

/** On many systems these are links into /usr; then they are so in the sandbox, too. */
const systemFolders = ['bin', 'sbin', 'lib', 'lib32', 'lib64', 'libx32', 'nix', 'gnu'];
/** What programs read of /etc: names, time, certificates, and the settings of languages. No keys and no passwords. */
const settings =
  /^(alternatives|crypto-policies|fonts|group|host\.conf|hosts|java.*|ld\.so\..*|locale.*|localtime|magic|mime\.types|mono|nsswitch\.conf|os-release|perl|php|protocols|python.*|R|resolv\.conf|services|timezone)$/;
const further = [
  '/etc/ssl/certs',
  '/etc/ssl/openssl.cnf',
  '/etc/pki/tls/certs',
  '/etc/pki/ca-trust',
  // Runtimes count the processors there.
  '/sys/devices/system/cpu',
];
/** What package managers keep beside the programs to log in with. */
const secrets = ['credentials', 'credentials.toml'];

/** Java takes a home as short as this for none, and then uses HOME, as others do at once. */
const user = { id: '1000', entry: 'node:x:1000:1000::/:/bin/sh\n' };
/** Where memory runs out before the limits are looked at, the kernel ends this program, and none beside it. */
const firstOomVictim = ['sh', '-c', 'echo 1000 >/proc/self/oom_score_adj; exec "$@"', 'sh'];
const alone = ['user', 'pid', 'ipc', 'uts'].map((kind) => `--unshare-${kind}`);

export class Bubblewrap implements Sandbox {
  readonly limits: Limits;
  private readonly machine: Machine;
  private readonly users: string;

  /** `folder` takes a file that all programs see. */
  constructor(folder: string, machine: Machine, limits: Limits) {
    this.machine = machine;
    this.limits = limits;
    this.users = join(folder, 'passwd');
    mkdirSync(folder, { recursive: true });
    writeFileSync(this.users, user.entry);
  }

  enter(program: SandboxedProgram): readonly string[] {
    const { command, workingDirectory, writable, readable } = program;
    const { memoryMiB, fileMiB } = this.limits;
    const tools = [...toolFolders(this.machine), ...programFolders(command[0] ?? '', this.machine)];
    const packages = [workingDirectory, ...readable].flatMap(packagesAbove);
    const covered = this.coveredFolders();
    const isThere = (path: string): boolean =>
      isOfSystem(path) && !covered.some((folder) => holds(folder, path));
    const reads = new Set([...tools, ...packages, ...readable].filter((path) => !isThere(path)));
    const inMemory = (folder: string): string[] => ['--size', bytes(memoryMiB), '--tmpfs', folder];
    return [
      ...firstOomVictim,
      ...['prlimit', `--fsize=${bytes(fileMiB)}`, '--core=0'],
      ...['bwrap', ...alone, '--uid', user.id, '--gid', user.id, '--die-with-parent'],
      ...systemMounts(),
      ...covered.flatMap((folder) => ['--tmpfs', folder]),
      ...['--ro-bind', this.users, '/etc/passwd'],
      ...['--proc', '/proc', '--dev', '/dev', ...inMemory('/dev/shm'), ...inMemory('/tmp')],
      ...[...reads].flatMap(readOnly),
      ...tools.flatMap(secretsIn).flatMap((file) => ['--ro-bind', '/dev/null', file]),
      ...writable.flatMap((folder) => ['--bind', folder, folder]),
      ...['--remount-ro', '/dev', '--remount-ro', '/', '--chdir', workingDirectory, '--'],
    ];
  }

  /** In images of containers a project often lies below /usr, which is shown as a whole. */
  private coveredFolders(): readonly string[] {
    const path = (this.machine.env['PATH'] ?? '').split(delimiter);
    return this.machine.hidden.filter(
      (place) => isOfSystem(place) && !path.some((folder) => holds(place, folder)),
    );
  }
}

/** For programs of a run in this folder. What else is there of runs and submissions stays hidden. */
export function sandboxFor(folder: string, limits: Limits, submission?: string): Sandbox {
  const home = homedir();
  const others = [folder, ...(submission === undefined ? [] : [submission])].map(dirname);
  const hidden = [home, process.cwd(), ...others];
  return new Bubblewrap(join(folder, 'nodes'), { env: process.env, home, hidden }, limits);
}

/** Whether every program sees it. */
export function isOfSystem(path: string): boolean {
  return ['usr', ...systemFolders].some((name) => holds(`/${name}`, path));
}

function systemMounts(): readonly string[] {
  const links = systemFolders.flatMap((name) => {
    const found = lstatSync(`/${name}`, { throwIfNoEntry: false });
    if (found === undefined) return [];
    return found.isSymbolicLink()
      ? ['--symlink', readlinkSync(`/${name}`), `/${name}`]
      : readOnly(`/${name}`);
  });
  const ofEtc = readdirSync('/etc').flatMap((name) => (settings.test(name) ? [`/etc/${name}`] : []));
  return [
    ...readOnly('/usr'),
    ...links,
    ...[...ofEtc, ...further].filter((path) => existsSync(path)).flatMap(readOnly),
  ];
}

function secretsIn(folder: string): readonly string[] {
  return secrets.map((name) => join(folder, name)).filter((file) => existsSync(file));
}

function readOnly(path: string): readonly string[] {
  return ['--ro-bind', path, path];
}

function bytes(mebibytes: number): string {
  return String(mebibytes * 2 ** 20);
}
