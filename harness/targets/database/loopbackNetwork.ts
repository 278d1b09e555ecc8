/**
 * The fallback without network namespaces: each node gets its own loopback address, which needs no setup on
 * Linux. Partitions are not possible.
 */
import { nodeNumber, type NodeId } from '../../../nodes/kernel/ids.ts';
import { HarnessError } from '../../contract/exit.ts';
import type { LinkTraffic } from '../../runtime/process/links/link.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';

export class LoopbackNetwork implements Wiring {
  readonly network = undefined;
  private readonly ports = new Map<NodeId, number>();

  /** Derived from the process id, so that concurrent runs use different addresses. */
  hostOf(node: NodeId): string {
    const { pid } = process;
    return `127.${1 + ((pid >> 8) % 254)}.${pid % 256}.${nodeNumber(node)}`;
  }

  add(ports: ReadonlyMap<NodeId, number>): Promise<void> {
    for (const [node, port] of ports) this.ports.set(node, port);
    return Promise.resolve();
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
