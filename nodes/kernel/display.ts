/** How a model's nodes and messages look in the playground. */
import type { NodeId } from '../../harness/base/ids.ts';
import { fieldsOf } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { OptionValues } from '../../harness/contract/system.ts';
import type { RaftState } from '../../harness/contract/trace.ts';
import type { WireRequest, WireResponse } from '../../harness/contract/wire.ts';
import { displayWords } from './displayWords.ts';
import { clipped, valueText } from './notation.ts';
import type { Protocol } from './protocol.ts';
import { linesMax } from './shownKeys.ts';

export interface NodeLook {
  /** Set for a replicated log. */
  readonly raft?: RaftState;
  /** The model's word for a term, if it has its own. */
  readonly termName?: 'epoch';
  /** A few short lines, such as the value and the version of each key. */
  readonly fields: Readonly<Record<string, string>>;
}

export interface MessageLook {
  readonly label: string;
  /** `data` carries clients' values, `election` chooses a leader, and `control` is everything else. */
  readonly topic: 'data' | 'election' | 'control';
  readonly isReply: boolean;
}

/** Follows one incarnation of a node. */
export interface NodeDisplay<Status = unknown> {
  /** Receives every released status, in order. O(change). */
  update?(status: Status): void;
  look(latest: Status, language?: Language): NodeLook;
}

/** Describes the nodes that hold the data, never the proxies in front of them. */
export interface DisplayContext {
  readonly options: OptionValues;
  readonly bug: string | null;
  readonly nodes: readonly NodeId[];
  /** The language of a message's label. Default: English. */
  readonly language?: Language;
}

/** A message without a look gets a plain one. */
export interface Display<P extends Protocol = Protocol> {
  /** The timer on which a node gives up on its leader. */
  readonly electionTimer?: P['timer'];
  /** `journal` copies the node's durable records, for what its status leaves out. They may be ahead of the status. */
  node(context: DisplayContext, journal: () => readonly P['record'][]): NodeDisplay<P['status']>;
  message?(message: P['message'], context: DisplayContext): MessageLook | undefined;
  /** A message that this model sends as a request (`NodeModel.carried`), and the response to it. */
  request?(request: WireRequest, context: DisplayContext): MessageLook | undefined;
  response?(response: WireResponse, context: DisplayContext): MessageLook | undefined;
}

const labelLengthMax = 40;

export function call(topic: MessageLook['topic'], label: string): MessageLook {
  return { label: clipped(label, labelLengthMax), topic, isReply: false };
}

export function reply(topic: MessageLook['topic'], label: string): MessageLook {
  return { ...call(topic, label), isReply: true };
}

/** For a model without a display of its own: the first fields of the status. */
export const plainDisplay: Display = {
  node: () => ({
    look(status) {
      const first = Object.entries(fieldsOf(status)).slice(0, linesMax);
      return { fields: Object.fromEntries(first.map(([name, value]) => [name, valueText(value)])) };
    },
  }),
};

/** `content` is a message, a carried request, its response, or null for a refused or broken connection. */
export function messageLookOf(display: Display, content: unknown, context: DisplayContext): MessageLook {
  if (content === null) return reply('control', `✗ ${displayWords(context.language).connection}`);
  const { type, method, path, status } = fieldsOf(content);
  if (type === undefined && typeof method === 'string' && typeof path === 'string')
    return display.request?.(content as WireRequest, context) ?? call('control', `${method} ${path}`);
  if (type === undefined && typeof status === 'number')
    return display.response?.(content as WireResponse, context) ?? reply('control', `HTTP ${status}`);
  return display.message?.(content, context) ?? call('control', typeof type === 'string' ? type : 'message');
}
