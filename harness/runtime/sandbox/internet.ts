/**
 * The network of a sandboxed build. It has a namespace of its own, which pasta (of the package passt) connects to other
 * machines without privileges. It reaches no service of this machine, except for the resolver of names.
 */
import { readFileSync } from 'node:fs';
import { orElse } from '../../base/orElse.ts';
import { findProgram } from '../netns/systemPath.ts';

export const internetTools: readonly string[] = ['pasta', 'ip', 'nft', 'unshare', 'setpriv'];

/** pasta passes queries for this address on to the machine's first resolver, which may be on its loopback. */
const resolver = '169.254.1.1';

/**
 * By default, pasta forwards ports in both directions, and lets the gateway's address stand for this machine. The versions
 * since Debian 12's all have these options. IPv6 is off, since a machine gets new addresses of that kind while a build runs.
 */
const pastaOptions = [
  ...['--quiet', '--foreground', '--config-net', '--ipv4-only', '--no-map-gw'],
  ...['--tcp-ports', '--udp-ports', '--tcp-ns', '--udp-ns'].flatMap((option) => [option, 'none']),
  ...['--dns-forward', resolver],
];

/** What leads to this machine wherever it is: "this host", loopback, a cloud's metadata, multicast and broadcast. */
const localRanges = ['0.0.0.0/8', '127.0.0.0/8', '169.254.0.0/16', '224.0.0.0/3'];

const rules = [
  'type filter hook output priority 0',
  'oifname lo accept',
  `ip daddr ${resolver} meta l4proto { udp, tcp } th dport 53 accept`,
  ...localRanges.map((range) => `ip daddr ${range} reject`),
];

/**
 * pasta connects to any address of this machine that the namespace does not have itself, such as that of a Docker bridge.
 * They are read when the command starts, since it may be put together inside a run's namespaces, which have others.
 */
const listAddresses = `set -e
routes=$("$1" -4 route show table local)
ORDEAL_REFUSED=$(echo "$routes" | while read -r _ address _; do echo "ip daddr $address reject"; done)
export ORDEAL_REFUSED
shift
exec "$@"`;

/**
 * pasta's warnings would be taken for the build's. It passes on only the standard descriptors, so the real stderr goes
 * through in the place of stdin.
 */
const stderr = { putAside: '0>&2 2>/dev/null', restored: 'exec 2>&0 </dev/null' };

/** A filter, because a socket that is bound to the interface would get past a route. */
const refuseAddresses = `set -e
"$1" "table ip ordeal { chain output { ${rules.join('; ')}; $ORDEAL_REFUSED; }; }"
unset ORDEAL_REFUSED
shift
exec "$@"`;

/** A command prefix for a program that reads no input. What follows must give up its privileges over the namespace, as bubblewrap does. */
export function internetPrefix({ printsErrors = false } = {}): readonly string[] {
  return [
    ...['sh', '-c', `${listAddresses} ${printsErrors ? '0>&2' : stderr.putAside}`, 'sh', findProgram('ip')!],
    // Started as root, pasta would become the user nobody, who cannot write to the build's folders.
    ...['unshare', '--map-user=1000', '--map-group=1000'],
    ...[findProgram('pasta')!, ...pastaOptions, '--'],
    // Older versions let the command outlive them, and leave it a /proc with other process ids than its own.
    ...['setpriv', '--pdeathsig', 'KILL', 'unshare', '--mount-proc'],
    ...['sh', '-c', `${stderr.restored}\n${refuseAddresses}`, 'sh', findProgram('nft')!],
  ];
}

/** The /etc/resolv.conf for that namespace. The machine's own lines follow, for its search domains and further resolvers. */
export function resolverSettings(): string {
  return `nameserver ${resolver}\n${orElse(() => readFileSync('/etc/resolv.conf', 'utf8'), '')}`;
}
