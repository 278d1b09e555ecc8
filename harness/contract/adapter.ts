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
   * Runs the program's own client, whatever its exit status, in this node's folder, inside the sandbox if there is one. Returns `exit CODE [WORDS]`, a line
   * break and the output. The words are those such as `fail` or `leader` in the node's responses. Throws an ordinary error if a request
   * got no response. Only on real processes, and on Linux.
   */
  run(command: ClientCommand): Promise<string>;
}

export interface ClientCommand {
  /** A line for bash. */
  readonly command: string;
  /** Those that the client may dial, such as `127.0.0.1:7001`. They all lead to the node. Its own `port` is none of them. */
  readonly addresses: readonly string[];
  /** A text, such as the key, that tells the request from whatever else the client sends. Without it, everything counts. */
  readonly mark?: string | undefined;
  /** Set it for an update. The client is then cut off if it repeats its request. */
  readonly once?: boolean | undefined;
}

/**
 * Without `connect`, the connection is the node itself. Without `operations`, requests follow the manifest's `api`, and
 * the adapter only runs `setup` and waits for `status`.
 */
export type Adapter<Connection = AdapterNode> = Partial<ClientDefinition<Connection, AdapterNode>>;
