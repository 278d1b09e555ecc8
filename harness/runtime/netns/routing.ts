/**
 * Builds shell commands that route traffic between nodes through the harness's namespace and drop it in the
 * directions that are cut. No I/O.
 */
import type { NodeId } from '../../base/ids.ts';
import { addressOf, harnessAddress } from './veth.ts';
import type { Rules } from './namespaces.ts';

/** The traffic from one node to another. */
export interface Direction {
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * TCP backs off exponentially: after a 30 s cut it waits 24 s. These settings make it recover within a
 * second. tcp_rto_max_ms needs Linux 6.15; without it the other settings would delay timeouts too much.
 */
const settings = `cd /proc/sys/net/ipv4
if [ -e tcp_rto_max_ms ]; then
  echo 1000 >tcp_rto_max_ms
  echo 200 >tcp_retries2
  echo 100 >tcp_syn_retries
  echo 100 >tcp_synack_retries
fi`;

export const routing: Rules = {
  harnessScript: `echo 1 >/proc/sys/net/ipv4/ip_forward
nft -f - <<'END'
table inet ordeal {
  counter swallowed {}
  set cut { type ipv4_addr . ipv4_addr; }
  chain between {
    type filter hook forward priority 0;
    ip saddr . ip daddr @cut counter name swallowed drop;
  }
}
END
${settings}`,
  nodeScript: `ip route add 10.77.0.0/24 via ${harnessAddress}
${settings}`,
};

/** Command for the harness's namespace: prints the drop counter in the form `packets 12 bytes 720`. */
export const dropCounterCommand = ['nft', 'list', 'counter', 'inet', 'ordeal', 'swallowed'] as const;

/** Script for the harness's namespace: atomically replaces the set of cut directions. */
export function setCuts(directions: readonly Direction[]): string {
  const pairs = directions.map(({ from, to }) => `${addressOf(from)} . ${addressOf(to)}`);
  const added = pairs.length === 0 ? '' : `\nadd element inet ordeal cut { ${pairs.join(', ')} }`;
  return `nft -f - <<'END'\nflush set inet ordeal cut${added}\nEND`;
}
