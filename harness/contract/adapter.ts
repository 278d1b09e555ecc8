/** A client adapter: the default export of the file that `"client"` names in submission.json. */
import type { Json } from '../base/json.ts';
import type { ClientDefinition, NodeAddress } from './clientDefinition.ts';

/** A node or proxy of a submission, as its adapter sees it. */
export interface AdapterNode extends NodeAddress {
  /** Such as `n2`. */
  readonly name: string;
  /** `http://address:port`. */
  readonly url: string;
  /** Its working directory. */
  readonly folder: string;
  /** Its `{dataDir}`. */
  readonly dataDir: string;
  /** All nodes of the cluster, in order, without the proxies. */
  readonly nodes: readonly AdapterNode[];
  readonly proxies: readonly AdapterNode[];
  /** The URL at which this node reaches another. Give it to the program instead of `other.url`, which no fault affects. */
  peerUrl(other: AdapterNode): string;
  /**
   * Calls a unary gRPC method of the manifest's `proto`, such as `/store.Store/Get`, and returns the response's fields.
   * Throws `NotApplied` if the connection was refused, and an ordinary error for any status other than OK.
   */
  call<Response = Readonly<Record<string, Json>>>(method: string, request?: Json): Promise<Response>;
  /**
   * Runs the program's own client in this node's folder, inside the sandbox if there is one. Returns `exit CODE`, a line break
   * and the output. Throws an ordinary error if this node did not respond to it. Only on real processes, and on Linux.
   */
  run(command: ClientCommand): Promise<string>;
}

export interface ClientCommand {
  /** A line for bash. */
  readonly command: string;
  /** Those that the client may dial, such as `127.0.0.1:7001`. They all lead to the node. */
  readonly addresses: readonly string[];
  /** For an update: a text, such as the key, that the client may send only once. With `true`, it may send on only one connection. */
  readonly once?: string | true | undefined;
}

/**
 * Without `connect`, the connection is the node itself. Without `operations`, requests follow the manifest's `api`, and
 * the adapter only runs `setup` and waits for `status`.
 */
export type Adapter<Connection = AdapterNode> = Partial<ClientDefinition<Connection, AdapterNode>>;
