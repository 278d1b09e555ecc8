/**
 * A routed network for programs that advertise their own address, as databases do. Node i is 10.77.0.i and
 * owns all its ports. Traffic between nodes passes through the harness's namespace, where nftables can cut
 * any set of directions atomically. The harness can always reach every node.
 *
 * A cut drops packets. TCP needs acknowledgements, so a one-way cut soon stalls a connection in both
 * directions. Only link proxies (../process/links) can deliver requests while losing their responses.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { nodeNumber, type NodeId } from '../../base/ids.ts';
import type { LinkTraffic } from '../process/links/link.ts';
import type { LinkSetting } from '../process/links/mesh.ts';
import type { NodePlace } from '../process/program.ts';
import type { Wiring } from '../process/wiring.ts';
import { addressOf } from './veth.ts';
import { Namespaces } from './namespaces.ts';
import { dropCounterCommand, setCuts, routing, type Direction } from './routing.ts';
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

  /** A command prefix that enters this node's namespace. It execs the command, so the process id stays the same. */
  enter(node: NodeId): readonly string[] {
    return this.namespaces.enter(node);
  }

  /** Any mode other than `pass` drops all packets. */
  async set(settings: readonly LinkSetting[]): Promise<void> {
    for (const { from, to, rule } of settings)
      if (rule.mode === 'pass') this.cut.delete(`${from} ${to}`);
      else this.cut.set(`${from} ${to}`, { from, to });
    await this.namespaces.run('harness', setCuts([...this.cut.values()]));
  }

  /** A single drop counter covers all directions. It is reported under the first pair of nodes. */
  async traffic(): Promise<readonly LinkTraffic[]> {
    const [from, to = from] = this.ports.keys();
    if (from === undefined || to === undefined) return [];
    const [program, ...args] = dropCounterCommand;
    const { stdout } = await promisify(execFile)(program, args, { env: { PATH: systemPath() } });
    const dropped = Number(/packets (\d+)/.exec(stdout)?.[1] ?? 0);
    return [{ from, to, passed: 0, held: 0, dropped, delayed: 0, duplicated: 0, reset: 0 }];
  }

  close(): void {
    this.namespaces.close();
  }
}
