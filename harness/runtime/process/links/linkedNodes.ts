/** The wiring for nodes that reach each other through the supervisor's link proxies. */
import { nodeNumber, type NodeId } from '../../../base/ids.ts';
import type { Breakpoint, ObservedMessage } from '../../../contract/breakpoint.ts';
import type { NodePlace } from '../program.ts';
import type { SupervisorClient } from '../supervisorClient.ts';
import type { NodeNetwork } from '../nodeIsolation.ts';
import type { Wiring } from '../wiring.ts';
import type { LinkTraffic } from './link.ts';
import type { LinkAddress, LinkSetting } from './mesh.ts';

const host = '127.0.0.1';

export class LinkedNodes implements Wiring {
  readonly network: NodeNetwork | undefined;
  private readonly supervisor: SupervisorClient;
  private readonly links: LinkAddress[] = [];

  constructor(supervisor: SupervisorClient, network: NodeNetwork | undefined) {
    this.supervisor = supervisor;
    this.network = network;
  }

  hostOf(): string {
    return host;
  }

  async add(ports: ReadonlyMap<NodeId, number>): Promise<void> {
    const links = await this.supervisor.order({ kind: 'add-links', nodes: [...ports.keys()] });
    this.links.push(...links);
    await this.network?.add(ports, links);
  }

  peersOf(node: NodeId): NodePlace['peers'] {
    return this.links
      .filter(({ from }) => from === node)
      .map(({ to, port }) => ({ node: to, number: nodeNumber(to), url: `http://${host}:${port}` }));
  }

  async set(settings: readonly LinkSetting[]): Promise<void> {
    await this.supervisor.order({ kind: 'set-links', settings });
  }

  async setBreakpoint(
    breakpoint: Breakpoint | null,
    onMessage: (message: ObservedMessage) => void,
  ): Promise<void> {
    this.supervisor.onMessage = onMessage;
    await this.supervisor.order({ kind: 'breakpoint', breakpoint });
  }

  traffic(): Promise<readonly LinkTraffic[]> {
    return this.supervisor.order({ kind: 'traffic' });
  }

  close(): void {
    this.network?.close();
  }
}
