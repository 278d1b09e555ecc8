/** What may surround the nodes of a cluster: each may have a network of its own, and run in a sandbox. */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { LinkAddress } from './links/mesh.ts';
import type { Limits } from './supervisor/limits.ts';

/** A network for each node, out of which only its links lead. Without one all nodes are beside the harness. */
export interface NodeNetwork {
  /** Takes in new nodes, by the ports that they will have, and new links between any nodes. */
  add(ports: ReadonlyMap<NodeId, number>, links: readonly LinkAddress[]): Promise<void>;
  /** The words that start a command in the network of this node, where it will have this port. */
  enter(node: NodeId, port: number): Promise<readonly string[]>;
  /** Where the kernel tells of the connections of this node; /proc/net tells of those of the harness. */
  tablesOf(node: NodeId): string;
  close(): void;
}

/** Shows programs what they need of this machine, and nothing else. */
export interface Sandbox {
  readonly limits: Limits;
  /** The words that start a command in it. */
  enter(program: SandboxedProgram): readonly string[];
}

export interface SandboxedProgram {
  readonly command: readonly string[];
  readonly workingDirectory: string;
  /** Folders that it may write to, and those that it may read besides. */
  readonly writable: readonly string[];
  readonly readable: readonly string[];
}
