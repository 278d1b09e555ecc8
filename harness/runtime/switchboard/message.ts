/**
 * Messages of Maelstrom's protocol: JSON, one a line, `{src, dest, body}`. Between nodes a line goes on as it was printed, so
 * nothing in it can change on its way. Numbers are read without loss.
 */
import { isObject, type Json, type JsonObject } from '../../../nodes/kernel/wire.ts';
import { exactText, mayBeRounded, parseExactly } from '../../contract/exactJson.ts';

export interface Message {
  readonly dest: string;
  readonly body: JsonObject;
}

/** What a node has printed, or what is wrong with it. Numbers are as JSON.parse reads them: see `exactBody`. */
export function messageIn(line: string): Message | string {
  let value: Json;
  try {
    value = JSON.parse(line) as Json;
  } catch {
    return 'it is not JSON; what is meant for people belongs on stderr';
  }
  if (!isObject(value)) return 'it is not an object: {"src": …, "dest": …, "body": {…}}';
  const { dest, body } = value;
  if (typeof dest !== 'string') return 'it has no "dest", the name of whom it is for';
  return isObject(body) ? { dest, body } : 'it has no "body", an object';
}

/** The body for those who look into it: its numbers have all their digits. */
export function exactBody(line: string, { body }: Message): JsonObject {
  if (!mayBeRounded.test(line)) return body;
  try {
    return (parseExactly(line) as { readonly body: JsonObject }).body;
  } catch {
    // It names a member twice. The last one counts, as for most readers.
    return body;
  }
}

/** The line that tells a node something. */
export function lineFor(id: number, src: string, dest: string, body: JsonObject): string {
  return exactText({ id, src, dest, body });
}
