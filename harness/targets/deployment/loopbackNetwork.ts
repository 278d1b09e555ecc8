/**
 * The fallback without network namespaces: each node gets its own loopback address, which needs no setup on
 * Linux. Partitions are not possible.
 */
import { createServer } from 'node:net';
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import { loopbackAddress, loopbackAliasCommand } from '../../runtime/platform.ts';
import type { LinkTraffic } from '../../runtime/process/links/link.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';

export class LoopbackNetwork implements Wiring {
  readonly network = undefined;
  private readonly ports = new Map<NodeId, number>();

  hostOf(node: NodeId): string {
    return loopbackAddress(nodeNumber(node));
  }

  /** Throws UsageError if the loopback interface lacks an address. */
  async add(ports: ReadonlyMap<NodeId, number>): Promise<void> {
    const hosts = [...ports.keys()].map((node) => this.hostOf(node));
    const exists = await Promise.all(hosts.map(isLocalAddress));
    const missing = hosts.filter((_, at) => exists[at] !== true);
    if (missing.length > 0)
      throw new UsageError(
        `each node needs its own loopback address. Add them with: ${loopbackAliasCommand(missing)}`,
      );
    for (const [node, port] of ports) this.ports.set(node, port);
  }

  peersOf(node: NodeId): NodePlace['peers'] {
    const peers = [...this.ports].filter(([peer]) => peer !== node);
    return peers.map(([peer, port]) => ({
      node: peer,
      number: nodeNumber(peer),
      url: `http://${this.hostOf(peer)}:${port}`,
    }));
  }

  set(): Promise<void> {
    return Promise.reject(new HarnessError('partitions need network namespaces'));
  }

  traffic(): Promise<readonly LinkTraffic[]> {
    return Promise.resolve([]);
  }

  close(): void {
    this.ports.clear();
  }
}

function isLocalAddress(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code !== 'EADDRNOTAVAIL'));
    server.listen({ host, port: 0 }, () => server.close(() => resolve(true)));
  });
}
