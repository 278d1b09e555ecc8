/**
 * The shapes that Maelstrom demands of a response (`defrpc` in its source). A body has `type`, `in_reply_to`, its result
 * and perhaps `msg_id`, and no other field. Ordeal's clients understand looser responses, and only report them. Pure.
 */
import { isObject, type Json, type JsonObject } from '../../base/json.ts';
import { message, type Message } from '../../contract/messages/index.ts';
import { exactText } from '../../text/exactJson.ts';

export interface Shape {
  readonly name: Message;
  readonly fits: (value: Json) => boolean;
}

/** The text tells, because an integer beyond 2^53 is not parsed to a number. */
const isInteger = (value: Json): boolean => Number.isInteger(value) || /^-?\d+$/.test(exactText(value));

/** Maelstrom's schemas take null for an empty list, but not for an empty object. */
function isListOf(value: Json, fits: Shape['fits'] = () => true): boolean {
  return value === null || (Array.isArray(value) && (value as readonly Json[]).every(fits));
}

function isObjectOf(value: Json, fits: Shape['fits']): boolean {
  return isObject(value) && Object.values(value).every(fits);
}

function isEntry(value: Json): boolean {
  return Array.isArray(value) && value.length === 2 && isInteger(value[0] as Json);
}

function stepsWith(write: string, fitsRead: Shape['fits']): Shape {
  const isStep = (step: Json): boolean =>
    Array.isArray(step) &&
    step.length === 3 &&
    (step[0] === write || (step[0] === 'r' && fitsRead(step[2] as Json)));
  return { name: message('maelstrom.steps', { write }), fits: (value) => isListOf(value, isStep) };
}

export const shapes = {
  integer: { name: message('maelstrom.integer'), fits: isInteger },
  list: { name: message('maelstrom.list'), fits: (value) => isListOf(value) },
  offsets: { name: message('maelstrom.offsets'), fits: (value) => isObjectOf(value, isInteger) },
  pages: {
    name: message('maelstrom.pages'),
    fits: (value) => isObjectOf(value, (page) => isListOf(page, isEntry)),
  },
  registerSteps: stepsWith('w', () => true),
  listSteps: stepsWith('append', (value) => isListOf(value)),
} satisfies Record<string, Shape>;

export interface ResponseSchema {
  /** The request's type. That of the response is this plus `_ok`. */
  readonly type: string;
  /** The response field that holds the result, if there is one. */
  readonly result?: string;
  /** Absent if the result may be any value. */
  readonly shape?: Shape;
}

const fieldLengthMax = 40;

export function isSetUp(type: string): boolean {
  return type === 'init' || type === 'topology';
}

/** Why Maelstrom rejects a response. Empty if it accepts it. */
export function flawsOf(response: JsonObject, { type, result, shape }: ResponseSchema): readonly Message[] {
  const flaws: Message[] = [];
  const checkField = (field: string, { name, fits }: Shape): void => {
    const value = response[field];
    if (value !== undefined && !fits(value))
      flaws.push(message('maelstrom.wrong-field', { field, shape: name }));
  };
  checkField('in_reply_to', shapes.integer);
  if (response['type'] === 'error' && !isSetUp(type)) return flaws;
  const expected = `${type}_ok`;
  if (response['type'] !== expected) return [...flaws, message('maelstrom.other-type', { request: type })];
  // Maelstrom has no schema for it.
  if (type === 'init') return flaws;
  checkField('msg_id', shapes.integer);
  if (result !== undefined && response[result] === undefined)
    flaws.push(message('maelstrom.missing-field', { type: expected, field: result }));
  if (result !== undefined && shape !== undefined) checkField(result, shape);
  const known = ['type', 'in_reply_to', 'msg_id', result];
  for (const extra of Object.keys(response).filter((field) => !known.includes(field))) {
    const field = JSON.stringify(extra.slice(0, fieldLengthMax));
    flaws.push(message('maelstrom.extra-field', { type: expected, field }));
  }
  return flaws;
}
