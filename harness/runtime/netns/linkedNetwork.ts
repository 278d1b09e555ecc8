/**
 * Gives every node a network namespace whose only exits are its link proxies. Network faults work exactly as
 * they do without namespaces.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { LinkAddress } from '../process/links/mesh.ts';
import type { NodeNetwork } from '../process/nodeIsolation.ts';
import { Namespaces } from './namespaces.ts';
import { nodePorts, openLinks, translation, ways, type PortMapping } from './translation.ts';

export class LinkedNetwork implements NodeNetwork {
  private readonly namespaces = new Namespaces(translation);
  private readonly ports = new Map<NodeId, number>();

  async add(ports: ReadonlyMap<NodeId, number>, links: readonly LinkAddress[]): Promise<void> {
    const { namespaces } = this;
    await namespaces.add([...ports.keys()]);
    for (const [node, port] of ports) this.ports.set(node, port);
    await namespaces.run('harness', [nodePorts(ports), openLinks(links)].join('\n'));
    const mappingsOf = (node: NodeId): readonly PortMapping[] =>
      this.mappingsOf(links.filter(({ from }) => from === node));
    await Promise.all(namespaces.nodes.map((node) => namespaces.run(node, ways(mappingsOf(node)))));
  }

  async enter(node: NodeId, port: number): Promise<readonly string[]> {
    if (this.ports.get(node) !== port) {
      this.ports.set(node, port);
      await this.namespaces.run('harness', nodePorts(new Map([[node, port]])));
    }
    return this.namespaces.enter(node);
  }

  tablesOf(node: NodeId): string {
    return this.namespaces.tablesOf(node);
  }

  close(): void {
    this.namespaces.close();
  }

  /** Peers' real ports also map to the links, for programs with hard-coded ports. */
  private mappingsOf(links: readonly LinkAddress[]): readonly PortMapping[] {
    const direct = links.map(({ port }) => ({ from: port, to: port }));
    const taken = new Set(links.map(({ port }) => port));
    const dialled = links.map(({ to, port }) => ({ from: this.ports.get(to) ?? port, to: port }));
    return [...direct, ...dialled.filter(({ from }) => !taken.has(from))];
  }
}
