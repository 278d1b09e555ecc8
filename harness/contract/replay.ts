/** A client's protocol, as `init` learns it from recorded bytes. All bytes are Latin-1 text, and untrusted. */

/** A piece of a request. */
export type Part =
  | { readonly kind: 'bytes'; readonly bytes: string }
  | { readonly kind: 'key' | 'value' }
  /** The first digits of the time since the Unix epoch. */
  | { readonly kind: 'time'; readonly digits: number }
  /** A random identifier. */
  | { readonly kind: 'id'; readonly example: string }
  | Length
  | Padding;

/** A run of one byte that fills these fields up to `width`. It may stand before or after them. */
export interface Padding {
  readonly kind: 'padding';
  readonly fill: string;
  readonly width: number;
  readonly of: Length['of'];
}

/** `base` plus the lengths of these fields. */
export interface Length {
  readonly kind: 'length';
  readonly base: number;
  readonly of: readonly ('key' | 'value')[];
  /** The least number of decimal digits, or undefined for a single byte. */
  readonly digits?: number;
}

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

export interface Replay extends Calls {
  /** Where the client wrote. */
  readonly entrance: { readonly host: string; readonly port: number };
  /** The replies to writes that were read back, to those reads, and to reads of keys that were never written. */
  readonly written: readonly Sample[];
  readonly found: readonly Sample[];
  readonly missing: readonly Sample[];
  /** The replies to writes that were not read back, as from followers. */
  readonly refused: readonly Sample[];
}
