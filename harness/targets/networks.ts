/** How the nodes of a target are connected. */
import { choose } from '../text/choice.ts';
import { networkKinds, type NetworkKind, type RunConfig } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { message } from '../contract/messages/index.ts';
import { networkNamed } from '../latency/networks.ts';
import { NamespaceNetwork } from '../runtime/netns/namespaceNetwork.ts';
import { whyNoNamespaces } from '../runtime/netns/machine.ts';
import { isLinux } from '../runtime/platform.ts';
import type { ClusterOptions } from '../runtime/process/processCluster.ts';

/** Chooses the network for nodes that can be given the addresses of link proxies. */
export function linkedNetwork({ network = 'links', sandbox }: RunSettings): NetworkKind {
  const kinds = networkKinds.map((name) => ({ name }));
  const { name } = choose('network', kinds, network);
  if (!isLinux && (sandbox === true || name === 'netns'))
    throw new UsageError(message('machine.flags-need-linux'));
  if (sandbox === true && name !== 'netns') throw new UsageError(message('machine.sandbox-needs-netns'));
  return name;
}

/** Defaults to namespaces if this machine allows them, because partitions need them. */
export function databaseNetwork({ network }: RunSettings): NetworkKind {
  if (network === undefined) return whyNoNamespaces() === null ? 'netns' : 'loopback';
  if (network === 'links')
    throw new UsageError(
      '--network links does not work for databases, which advertise their own addresses. Use netns or loopback',
    );
  return linkedNetwork({ network });
}

/** The cluster options for a network that `linkedNetwork` chose. */
export function linkOptions({ latency, network }: RunConfig): Pick<ClusterOptions, 'latency' | 'network'> {
  return {
    ...(latency !== undefined && { latency: networkNamed(latency) }),
    ...(network === 'netns' && { network: new NamespaceNetwork() }),
  };
}
