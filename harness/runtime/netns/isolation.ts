/**
 * Runs a command in new network, mount and process namespaces, as root or as an ordinary user. The kernel kills everything in
 * them when their first process exits, and that process dies with its parent. So nothing is left behind, however a run ends,
 * and no cleanup code is needed.
 */

/**
 * Process ids repeat across namespaces and some programs name shared memory after their pid, hence the fresh
 * /dev/shm. The shell remains as process 1, because that process ignores unhandled signals and must reap orphans.
 */
const init = `ip link set lo up
[ ! -d /dev/shm ] || mount -t tmpfs -o mode=1777 shm /dev/shm
"$@"
exit $?`;

export function isolatedCommand(command: readonly string[]): readonly string[] {
  const user = process.getuid?.() === 0 ? [] : ['--user', '--map-root-user'];
  const namespaces = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
  const unshare = ['unshare', ...user, ...namespaces];
  return ['setpriv', '--pdeathsig', 'KILL', ...unshare, 'sh', '-c', init, 'init', ...command];
}
