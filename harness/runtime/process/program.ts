/** How to start a node: a reference node, a submission or a test fixture. */
import type { NodeId } from '../../base/ids.ts';

/** A node's identity and addresses. */
export interface NodePlace {
  readonly node: NodeId;
  /** The number in the node's name, starting at 1. */
  readonly number: number;
  readonly host: string;
  readonly port: number;
  /** The addresses of this node's outgoing links, through which it reaches its peers. */
  readonly peers: readonly { readonly node: NodeId; readonly number: number; readonly url: string }[];
  /** Preserved across restarts. */
  readonly dataDirectory: string;
  /** The wall-clock offset at start-up. Default: 0. */
  readonly clockOffsetMs?: number;
}

export interface NodeProgram {
  readonly command: readonly string[];
  /** Added to the clean environment. */
  readonly env?: Readonly<Record<string, string>>;
  /** Default: the node's data directory. */
  readonly workingDirectory?: string;
  /** Undoes the node's changes to its working directory. */
  readonly restoreFiles?: () => void;
  /** The address that the program listens on inside its own network, if NAT makes it differ from the NodePlace. */
  readonly listens?: Pick<NodePlace, 'host' | 'port'>;
  /**
   * The IPv4 address that the program should listen on. If set, readiness is read from the socket table instead of
   * probed, because hand-written TCP servers often crash on a connection that closes without a request.
   */
  readonly watchedAddress?: string;
  /**
   * Set if its definition configures the port, perhaps in a file. Listening on other ports first is then no sign of a
   * mistake: Patroni serves its API long before its database is up.
   */
  readonly knowsPort?: true;
  /** Set if the program listens on no port. It is ready once it runs. */
  readonly isWorker?: true;
  /** Extra paths to expose in a sandbox, read-only. */
  readonly reads?: readonly string[];
  /** Written to the program's standard input. */
  readonly stdin?: string;
  /** The reference model that the program runs, if any. Links can split such a node's message batches. */
  readonly model?: string;
  /**
   * How clock faults are applied: by `POST /host/clock` (`told`) or by libfaketime. Absent if they are unsupported.
   */
  readonly clock?: 'told' | { readonly preload: string };
  /** In runs with power loss, its syncs count without waiting for the real disk. */
  readonly syncsInstantly?: boolean | undefined;
  /** Set if the program keeps a reference host's journal, which records how much data is durable. */
  readonly hasJournal?: true;
}

export type ProgramOf = (place: NodePlace) => NodeProgram;
