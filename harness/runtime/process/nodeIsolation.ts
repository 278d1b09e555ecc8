/** The two ways to isolate a node: its own network, and a sandbox. */
import type { NodeId } from '../../base/ids.ts';
import type { Direction, LinkAddress } from './links/mesh.ts';
import type { Routing } from './links/route.ts';
import type { Limits } from './supervisor/limits.ts';

/** A private network for each node, whose only exits are its links. */
export interface NodeNetwork {
  /** The host at which clients reach a node. Its peers reach it there too. */
  hostOf(node: NodeId): string;
  routingOf(nodes: readonly NodeId[]): Routing;
  /** Adds nodes, with their ports, and new links between any nodes. */
  add(ports: ReadonlyMap<NodeId, number>, links: readonly LinkAddress[]): Promise<void>;
  /** In exactly these directions, connections reach their link even if nothing listens on their port. */
  hide(directions: readonly Direction[]): Promise<void>;
  /** A command prefix that enters this node's network. */
  enter(node: NodeId): Promise<readonly string[]>;
  /** This node's equivalent of /proc/net. */
  tablesOf(node: NodeId): string;
  close(): void;
}

/** Exposes only the parts of the machine that a program needs. */
export interface Sandbox {
  readonly limits: Limits;
  /** A command prefix that enters the sandbox. */
  enter(program: SandboxedProgram): readonly string[];
}

/** The sandbox shows `store`, writable, at the path `folder`. */
export interface MountedDisk {
  readonly folder: string;
  readonly store: string;
}

export interface SandboxedProgram {
  readonly command: readonly string[];
  /** Variables that are set only inside the sandbox. */
  readonly env?: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  /** The writable folders, and additional read-only folders. */
  readonly writable: readonly string[];
  readonly readable: readonly string[];
  /** The folder that holds its temporary folders from one start to the next. Without it, they are in memory. */
  readonly temporary?: string;
  readonly disk?: MountedDisk;
  /** How often it was started before. It then gets another process id. */
  readonly earlierStarts?: number;
  /** What it gets instead of the caller's network. `internet` leads to other machines only. */
  readonly network?: 'none' | 'internet';
}
