/**
 * How the nodes of a cluster reach each other, and how that is disturbed: by links of the supervisor, or, where servers tell
 * others their address, over a network.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { LinkTraffic } from './links/link.ts';
import type { LinkSetting } from './links/mesh.ts';
import type { NodePlace } from './program.ts';
import type { NodeNetwork } from './nodeIsolation.ts';

export interface Wiring {
  /** Where a node listens, for clients. */
  hostOf(node: NodeId): string;
  /** Takes in new nodes, by the ports that they will have. */
  add(ports: ReadonlyMap<NodeId, number>): Promise<void>;
  /** Where a node reaches the others. */
  peersOf(node: NodeId): NodePlace['peers'];
  /** Changes what these links do with messages, and leaves the others as they are. */
  set(settings: readonly LinkSetting[]): Promise<void>;
  /** What every link has done so far. */
  traffic(): Promise<readonly LinkTraffic[]>;
  /** What each node is started in, if it has a network of its own. */
  readonly network: Pick<NodeNetwork, 'enter' | 'tablesOf'> | undefined;
  close(): void;
}
