/** A client's protocol, as `init` learns it from recorded bytes. All bytes are Latin-1 text, and untrusted. */

/** A piece of a request. */
export type Part =
  | { readonly kind: 'bytes'; readonly bytes: string }
  | { readonly kind: 'key' | 'value' }
  /** In decimal digits. */
  | { readonly kind: 'length'; readonly of: keyof Entry };

/** What a client sent without waiting, and what it then received. A greeting has nothing sent. */
export interface Turn {
  readonly sent: string;
  readonly received: string;
}

export interface Call {
  /** The turns that precede the request on a connection, such as a login. */
  readonly opening: readonly Turn[];
  readonly request: readonly Part[];
  /** The client closes its side of the connection before the reply. */
  readonly halfCloses: boolean;
}

export interface Calls {
  readonly write: Call;
  readonly read: Call;
}

export interface Entry {
  readonly key: string;
  readonly value: string;
}

/** An HTTP reply is its status, a space and its body. */
export interface Sample extends Entry {
  readonly reply: string;
}

export interface OwnClient {
  /** Those of the servers, such as `127.0.0.1:7001`. */
  readonly addresses: readonly string[];
  /** The key can be seen in what it sends. */
  readonly showsKey: boolean;
}

export interface Replay extends Calls {
  /** Where the client wrote. */
  readonly entrance: { readonly host: string; readonly port: number };
  /** The client's key was a number, so all must be. */
  readonly hasNumberedKeys: boolean;
  /** Set if the requests are the client's commands, and the replies their output. */
  readonly client?: OwnClient;
  /** The replies to writes that were read back, to those reads, and to reads of keys that were never written. */
  readonly written: readonly Sample[];
  readonly found: readonly Sample[];
  readonly missing: readonly Sample[];
  /** The replies to writes that were not read back, as from followers. */
  readonly refused: readonly Sample[];
}
