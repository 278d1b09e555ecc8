/** The field `protocol` of a manifest: the requests of a program that has no mapping, and what its replies mean. */

/** Regular expressions. `^` and `$` match at each line, and `{key}` and `{value}` stand for those of the request. */
export interface ReplyFacts {
  /** Acknowledges a write. */
  readonly written?: string;
  /** Captures the value of a read. */
  readonly value?: string;
  /** Says that the key does not exist. */
  readonly missing?: string;
}

export const replyFacts = ['written', 'value', 'missing'] as const;

/** What is sent on one connection. Each character is one byte. A reply to HTTP is its status, a space and its body. */
export interface Sending {
  /** Precedes the request, as a login does. Each step waits for a reply that matches `until`. */
  readonly opening?: readonly { readonly send: string; readonly until: string }[];
  /** The sender closes its side of the connection before the reply. */
  readonly halfCloses?: boolean;
}

export interface SetupRequest extends Sending {
  /** The number of its receiver, counting the nodes and then the proxies. */
  readonly to: number;
  readonly send: string;
  /** It is repeated until the reply matches. */
  readonly until?: string;
}

export interface Protocol extends ReplyFacts, Sending {
  /** Templates with `{key}`, `{value}`, `{keyLength}`, `{valueLength}` and `{id}`, which is new each time. Without them, requests follow `api`. */
  readonly write?: string;
  readonly read?: string;
  /** If set, the templates are commands of the program's own client, which dials these. The replies are its output. */
  readonly addresses?: readonly string[];
  /** The key cannot be seen in what that client sends. */
  readonly hidesKey?: boolean;
  readonly numberedKeys?: boolean;
  /** A node gets real writes only after it has acknowledged one to this key. */
  readonly spareKey?: string;
  /** In place of `missing`, a guess. A violation that needs it is unknown. */
  readonly probablyMissing?: string;
  /** While `written` is a guess: the first lines of `AdapterNode.run` with which it was seen. It counts with no other. */
  readonly writtenWith?: readonly string[];
  /** Sent once all nodes listen. */
  readonly setup?: readonly SetupRequest[];
}

/** Whether it is only a guess that a read found no key. */
export function guessesAbsence(protocol: Protocol | undefined): boolean {
  return protocol !== undefined && protocol.missing === undefined;
}

export interface Entry {
  readonly key: string;
  readonly value: string;
}
