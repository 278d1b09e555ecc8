/**
 * A network on which nodes reach each other directly, for programs that tell others their address, as databases do. Node i is
 * 10.77.0.i and has all ports for itself; the harness, at 10.77.0.254, reaches every node, cut off or not. What one node sends
 * to another goes through the harness's namespace, where any set of directions can be cut at once, in milliseconds.
 *
 * A cut swallows packets, as a broken cable does. TCP acknowledges what arrives, so a cut in one direction stops a connection in
 * both after a while. For requests that arrive while their answers are lost, there are links (../cluster/links).
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { nodeNumber, type NodeId } from '../../../nodes/kernel/ids.ts';
import type { LinkTraffic } from '../process/links/link.ts';
import type { LinkSetting } from '../process/links/mesh.ts';
import type { NodePlace } from '../process/program.ts';
import type { Wiring } from '../process/wiring.ts';
import { addressOf } from './veth.ts';
import { Namespaces } from './namespaces.ts';
import { countSwallowed, cuts, routing, type Direction } from './routing.ts';
import { systemPath } from './systemPath.ts';

export class DirectNetwork implements Wiring {
  private readonly namespaces = new Namespaces(routing);
  private readonly ports = new Map<NodeId, number>();
  private readonly cut = new Map<string, Direction>();

  get network(): Wiring['network'] {
    return {
      enter: (node) => Promise.resolve(this.enter(node)),
      tablesOf: (node) => this.namespaces.tablesOf(node),
    };
  }

  async add(ports: ReadonlyMap<NodeId, number>): Promise<void> {
    for (const [node, port] of ports) this.ports.set(node, port);
    await this.namespaces.add([...ports.keys()]);
  }

  hostOf(node: NodeId): string {
    return addressOf(node);
  }

  peersOf(node: NodeId): NodePlace['peers'] {
    return [...this.ports]
      .filter(([peer]) => peer !== node)
      .map(([peer, port]) => ({
        node: peer,
        number: nodeNumber(peer),
        url: `http://${addressOf(peer)}:${port}`,
      }));
  }

  /** The words that start a command on this node. It replaces them: its process id is that of the caller's child. */
  enter(node: NodeId): readonly string[] {
    return this.namespaces.enter(node);
  }

  /** A direction carries everything, or nothing. */
  async set(settings: readonly LinkSetting[]): Promise<void> {
    for (const { from, to, rule } of settings)
      if (rule.mode === 'pass') this.cut.delete(`${from} ${to}`);
      else this.cut.set(`${from} ${to}`, { from, to });
    await this.namespaces.run('harness', cuts([...this.cut.values()]));
  }

  /** Packets are counted for all directions together, under the first. */
  async traffic(): Promise<readonly LinkTraffic[]> {
    const [from, to = from] = this.ports.keys();
    if (from === undefined || to === undefined) return [];
    const [program, ...args] = countSwallowed;
    const { stdout } = await promisify(execFile)(program, args, { env: { PATH: systemPath() } });
    const dropped = Number(/packets (\d+)/.exec(stdout)?.[1] ?? 0);
    return [{ from, to, passed: 0, held: 0, dropped, delayed: 0, duplicated: 0, reset: 0 }];
  }

  close(): void {
    this.namespaces.close();
  }
}
