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

/** The response body; null on timeout, or `refused` if the request could not be delivered. */
export type ClientResponse = JsonObject | 'refused' | null;

/** Parses a line, or returns an error message. Large numbers may be rounded; see `exactBody`. */
export function messageIn(line: string): Message | Sentence {
  let value: Json;
  try {
    value = JSON.parse(line) as Json;
  } catch {
    return message('stdout-not-json');
  }
  if (!isObject(value)) return message('message-not-object');
  const { src, dest, body, id = 0, ...others } = value;
  if (typeof dest !== 'string') return message('message-without-dest');
  if (!isObject(body)) return message('message-without-body');
  return { src, dest, body, hasExtras: !Number.isInteger(id) || Object.keys(others).length > 0 };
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
