/**
 * Detects whether namespaces and sandboxes work on this machine by creating them, because some systems have the tools
 * but forbid their use.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { orElse } from '../../base/orElse.ts';
import type { NodeId } from '../../base/ids.ts';
import { isLinux } from '../platform.ts';
import { withHostName } from './fixedAddresses.ts';
import { findProgram, systemPath } from './systemPath.ts';
import { harnessScript } from './translation.ts';
import { isolatedCommand } from './isolation.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';

/** The Debian package of each tool. */
const packages: Readonly<Record<string, string>> = {
  setpriv: 'util-linux',
  unshare: 'util-linux',
  nsenter: 'util-linux',
  ip: 'iproute2',
  nft: 'nftables',
  bwrap: 'bubblewrap',
  prlimit: 'util-linux',
  pasta: 'passt',
};
const namespaceTools = ['setpriv', 'unshare', 'nsenter', 'ip', 'nft'];
const sandboxTools = ['bwrap', 'prlimit'];

/** The name that reports use for the isolation provided by `--network netns --sandbox`. */
export const sandboxName = 'bubblewrap, network namespaces';

const probeTimeoutMs = 10_000;
/** Exercises every kernel feature that a cluster needs. */
const probe = `${harnessScript}
ip rule add fwmark 1 table 1
ip link add n1 type veth peer name n2`;

/** Sysctls that block unprivileged namespaces, with the value that allows them. */
const blockingSysctls = [
  { name: 'kernel.unprivileged_userns_clone', allowed: '1' },
  { name: 'kernel.apparmor_restrict_unprivileged_userns', allowed: '0' },
] as const;

/**
 * Uses every flag that sandbox/bubblewrap.ts uses. Otherwise an unsupported flag would make every program fail to
 * start, and the programs would be blamed.
 */
const sandboxProbe =
  'prlimit --core=0 bwrap --unshare-user --unshare-pid --unshare-ipc --unshare-uts --uid 1000 --gid 1000 --die-with-parent ' +
  '--ro-bind / / --proc /proc --dev /dev --size 1048576 --tmpfs /dev/shm --remount-ro /dev --chdir / --as-pid-1 -- true';

let namespaces: Phrase | null | undefined;
let sandboxes: Phrase | null | undefined;

/** Why network namespaces are unavailable and how to fix that; null if they work. */
export function whyNoNamespaces(): Phrase | null {
  return (namespaces ??= missingPrograms(namespaceTools) ?? probeFailure(probe));
}

/** Why sandboxes are unavailable and how to fix that; null if they work. */
export function whyNoSandbox(): Phrase | null {
  return (sandboxes ??=
    missingPrograms([...namespaceTools, ...sandboxTools]) ?? probeFailure(`${probe}\n${sandboxProbe}`));
}

/** Like `whyNoSandbox`, for a simulated program. It has no network, so it needs fewer tools. */
export function whyNoOfflineSandbox(): Phrase | null {
  const script = sandboxProbe.replace('bwrap', 'bwrap --unshare-net');
  return missingPrograms(sandboxTools) ?? probeFailure(script, (command) => command);
}

/** Why nodes cannot get host names and how to fix that; null if they can. Call it inside a run's namespaces. */
export function whyNoHostNames(hostsFile: string): Phrase | null {
  const address = { host: 'probe', address: '127.0.0.1', port: 0 };
  const [program = '', ...args] = withHostName('n1' as NodeId, address, hostsFile);
  const { status, stderr, error } = spawnSync(program, [...args, 'true'], {
    encoding: 'utf8',
    timeout: probeTimeoutMs,
  });
  if (status === 0) return null;
  const cause =
    error?.message ??
    (stderr.trim().split('\n')[0] || message('machine.exit-code', { status: String(status) }));
  return message('machine.no-host-names', { cause });
}

/** A message with the install command for missing tools; null if none is missing. */
export function missingPrograms(programs: readonly string[]): Phrase | null {
  if (!isLinux) return message('machine.not-linux');
  const missing = programs.filter((program) => findProgram(program) === null);
  if (missing.length === 0) return null;
  const needed = [...new Set(missing.map((program) => packages[program]))].join(' ');
  return message('machine.missing-tools', { tools: missing.join(', '), needed });
}

function probeFailure(
  script: string,
  wrap: (command: readonly string[]) => readonly string[] = isolatedCommand,
): Phrase | null {
  const [program = '', ...args] = wrap(['sh', '-e', '-c', script]);
  const env = { ...process.env, PATH: systemPath() };
  const { status, stderr, error } = spawnSync(program, args, {
    env,
    encoding: 'utf8',
    timeout: probeTimeoutMs,
  });
  if (status === 0) return null;
  if (error !== undefined) return message('machine.probe-failed', { error: error.message });
  const firstLine = stderr.trim().split('\n')[0] ?? '';
  if (firstLine.includes('--size')) return message('machine.old-bubblewrap', { error: firstLine });
  return message('machine.namespaces-forbidden', { error: firstLine, hint: permissionHint() });
}

function permissionHint(): Phrase {
  if (process.getuid?.() === 0) return message('machine.use-privileged');
  const setting = blockingSysctls.find(({ name, allowed }) => {
    const value = readSysctl(name);
    return value !== null && value !== allowed;
  });
  return setting === undefined
    ? message('machine.use-root')
    : message('machine.use-sysctl', { name: setting.name, value: setting.allowed });
}

function readSysctl(setting: string): string | null {
  return orElse(() => readFileSync(`/proc/sys/${setting.replaceAll('.', '/')}`, 'utf8').trim(), null);
}
