/**
 * Parses and formats Maelstrom messages: JSON lines of the form `{src, dest, body}`. Lines between nodes are
 * forwarded unchanged.
 */
import type { NodeId } from '../../base/ids.ts';
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { message } from '../../contract/messages/forSupervisor.ts';
import type { Message as Sentence } from '../../contract/messages/message.ts';
import { exactText, mayBeRounded, parseExactly } from '../../text/exactJson.ts';

export interface Message {
  readonly src: Json | undefined;
  readonly dest: string;
  readonly body: JsonObject;
  /** It has more than Maelstrom allows, which is an integer `id` beside the fields above. */
  readonly hasExtras: boolean;
}

export interface ClientRequest {
  /** The client id: `c` followed by a number. */
  readonly src: string;
  readonly dest: NodeId;
  readonly body: JsonObject & { readonly msg_id: number };
}

export interface Reply {
  readonly body: JsonObject;
  /** The whole message, if it may have a floating-point number. `body` cannot tell 12.0 from 12, but Maelstrom does. */
  readonly line?: string;
}

/** Null on timeout, or `refused` if the request could not be delivered. */
export type ClientResponse = Reply | 'refused' | null;

const mayHaveFloat = /\d[.eE]/;
const stringOrFloat = /"[^"\\]*(?:\\.[^"\\]*)*"|\d+[.eE][-+\d.eE]+/g;

/** Parses a line, or returns an error message. Large numbers may be rounded; see `exactBody`. */
export function messageIn(line: string): Message | Sentence {
  let value: Json;
  try {
    value = JSON.parse(line) as Json;
  } catch {
    return message('stdout-not-json');
  }
  if (!isObject(value)) return message('message-not-object');
  const { src, dest, body, id, ...others } = value;
  if (typeof dest !== 'string') return message('message-without-dest');
  if (!isObject(body)) return message('message-without-body');
  const hasWrongId =
    id !== undefined && !Number.isInteger(mayHaveFloat.test(line) ? withFractions(line)['id'] : id);
  return { src, dest, body, hasExtras: hasWrongId || Object.keys(others).length > 0 };
}

/** Parses a message for a check of its types: each number that is written like 12.0 or 1e3 becomes a fraction. */
export function withFractions(line: string): JsonObject {
  return JSON.parse(
    line.replace(stringOrFloat, (token) => (token.startsWith('"') ? token : '0.5')),
  ) as JsonObject;
}

export function replyIn(line: string, parsed: Message): Reply {
  return { body: exactBody(line, parsed), ...(mayHaveFloat.test(line) && { line }) };
}

/** The body with large numbers parsed exactly. */
export function exactBody(line: string, { body }: Message): JsonObject {
  if (!mayBeRounded.test(line)) return body;
  try {
    return (parseExactly(line) as { readonly body: JsonObject }).body;
  } catch {
    // Duplicate field. The last one wins, as in most parsers.
    return body;
  }
}

/** Formats a message to a node. */
export function lineFor(id: number, src: string, dest: string, body: JsonObject): string {
  return exactText({ id, src, dest, body });
}
