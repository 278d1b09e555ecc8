/** How to start a node: a reference node, a submission or a test fixture. */
import type { NodeId } from '../../../nodes/kernel/ids.ts';

/** A node's identity and addresses. */
export interface NodePlace {
  readonly node: NodeId;
  /** From 1; the number in its name. */
  readonly number: number;
  readonly host: string;
  readonly port: number;
  /** Where this node reaches each of the others: the addresses of its own directed links. */
  readonly peers: readonly { readonly node: NodeId; readonly number: number; readonly url: string }[];
  /** Kept across its restarts. */
  readonly dataDirectory: string;
  /** Its wall-clock offset at start-up. Default: 0. */
  readonly clockOffsetMs?: number;
}

export interface NodeProgram {
  readonly command: readonly string[];
  /** Added to the clean environment. */
  readonly env?: Readonly<Record<string, string>>;
  /** Default: its data directory. */
  readonly workingDirectory?: string;
  /** Where it listens inside its own network, if NAT makes that differ from its place. */
  readonly listens?: Pick<NodePlace, 'host' | 'port'>;
  /**
   * The IPv4 address that it should listen on, if readiness should be read from the socket table. Hand-written TCP servers
   * often crash on a connection that closes without a request.
   */
  readonly watchedAddress?: string;
  /** Extra paths to expose in a sandbox, read-only. */
  readonly reads?: readonly string[];
  /** Written to its standard input. */
  readonly stdin?: string;
  /** The reference model that it runs, if any. Links can split such a node's message batches. */
  readonly model?: string;
  /** How clock faults reach it: by `POST /host/clock` (`told`) or libfaketime. Absent if they are unsupported. */
  readonly clock?: 'told' | { readonly preload: string };
  /** It keeps a reference host's journal, which records what is durable. */
  readonly hasJournal?: true;
}

export type ProgramOf = (place: NodePlace) => NodeProgram;
