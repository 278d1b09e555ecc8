/**
 * How nodes reach each other and how faults affect that: through link proxies, a routed network or the
 * Maelstrom switchboard.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { Breakpoint, ObservedMessage } from '../../contract/breakpoint.ts';
import type { LinkTraffic } from './links/link.ts';
import type { LinkSetting } from './links/mesh.ts';
import type { NodePlace } from './program.ts';
import type { NodeNetwork } from './nodeIsolation.ts';

export interface Wiring {
  /** Where a node listens, for clients. */
  hostOf(node: NodeId): string;
  /** Adds nodes, with their ports. */
  add(ports: ReadonlyMap<NodeId, number>): Promise<void>;
  /** Where a node reaches the others. */
  peersOf(node: NodeId): NodePlace['peers'];
  /** Changes what these links do with messages, and leaves the others as they are. */
  set(settings: readonly LinkSetting[]): Promise<void>;
  /** Absent if it cannot observe messages. Null removes the breakpoint. */
  setBreakpoint?(breakpoint: Breakpoint | null, onMessage: (message: ObservedMessage) => void): Promise<void>;
  /** What every link has done so far. */
  traffic(): Promise<readonly LinkTraffic[]>;
  /** Set if each node has its own network. */
  readonly network: Pick<NodeNetwork, 'enter' | 'tablesOf'> | undefined;
  close(): void;
}
