/**
 * The fallback without network namespaces: each node gets its own loopback address, which needs no setup on
 * Linux. Network faults are not possible.
 */
import { createServer } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import { openLink } from '../../contract/runtime.ts';
import { message } from '../../contract/messages/index.ts';
import { loopbackAddress, loopbackAliasCommand } from '../../runtime/platform.ts';
import type { LinkTraffic } from '../../runtime/process/links/link.ts';
import type { LinkSetting } from '../../runtime/process/links/mesh.ts';
import type { NodePlace } from '../../runtime/process/program.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';

export class LoopbackNetwork implements Wiring {
  readonly network = undefined;
  private readonly ports = new Map<NodeId, number>();

  hostOf(node: NodeId): string {
    return loopbackAddress(nodeNumber(node));
  }

  /** Throws UsageError if the loopback interface lacks an address, or a port needs privileges. */
  async add(ports: ReadonlyMap<NodeId, number>): Promise<void> {
    const hosts = [...ports.keys()].map((node) => this.hostOf(node));
    const errors = await Promise.all(hosts.map((host) => bindError(host, 0)));
    const missing = hosts.filter((_, at) => errors[at] === 'EADDRNOTAVAIL');
    if (missing.length > 0)
      throw new UsageError(message('machine.loopback-aliases', { command: loopbackAliasCommand(missing) }));
    for (const [node, port] of ports) {
      if (port < 1024 && (await bindError(this.hostOf(node), port)) === 'EACCES')
        throw new UsageError(message('machine.low-port', { port, node }));
      this.ports.set(node, port);
    }
  }

  peersOf(node: NodeId): NodePlace['peers'] {
    const peers = [...this.ports].filter(([peer]) => peer !== node);
    return peers.map(([peer, port]) => ({
      node: peer,
      number: nodeNumber(peer),
      url: `http://${this.hostOf(peer)}:${port}`,
    }));
  }

  /** A repair after a failed action opens every link, in any run. */
  set(settings: readonly LinkSetting[]): Promise<void> {
    if (settings.every(({ rule }) => isDeepStrictEqual(rule, openLink))) return Promise.resolve();
    return Promise.reject(new HarnessError('network faults need network namespaces'));
  }

  traffic(): Promise<readonly LinkTraffic[]> {
    return Promise.resolve([]);
  }

  close(): void {
    this.ports.clear();
  }
}

function bindError(host: string, port: number): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code));
    server.listen({ host, port }, () => server.close(() => resolve(undefined)));
  });
}
