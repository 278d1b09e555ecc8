/**
 * The proxy's protocol types, all plain JSON. Its messages to nodes are ordinary client requests, and the messages it
 * receives are their responses.
 */
import type { NodeId } from '../../harness/base/ids.ts';
import type { Protocol } from '../kernel/protocol.ts';
import type { WireResponse, WireRequest } from '../../harness/contract/wire.ts';

/** A leader and its term, as reported by a node. */
export interface LeaderInfo {
  readonly leader: NodeId;
  readonly term: number;
}

export type Message =
  /** One attempt at a client's request. */
  | { readonly type: 'pass-on'; readonly attempt: number; readonly request: WireRequest }
  /** The result of an attempt. `answer` is null if the outcome is unknown. */
  | { readonly type: 'answered'; readonly attempt: number; readonly answer: WireResponse | null }
  | { readonly type: 'who-leads' }
  /** `said` is null if the node did not respond or knows no leader. */
  | { readonly type: 'leads'; readonly said: LeaderInfo | null };

export type Request =
  | { readonly type: 'pass-on'; readonly isRead: boolean; readonly request: WireRequest }
  /** Matches the schema but is otherwise invalid. */
  | { readonly type: 'malformed'; readonly why: string };

export type Timer = 'poll' | 'sweep';

/** The state that a proxy exposes. */
export interface Status {
  readonly role: 'proxy';
  /** The node that writes are sent to, and the term in which it is leader. */
  readonly leader: NodeId | null;
  readonly term: number;
  /** The highest term for which any node has reported a leader. */
  readonly latestTerm: number;
  /** The number of pending requests. */
  readonly open: number;
}

export interface ProxyProtocol extends Protocol {
  message: Message;
  request: Request;
  response: WireResponse;
  timer: Timer;
  /** A proxy persists nothing. */
  record: never;
  status: Status;
}
