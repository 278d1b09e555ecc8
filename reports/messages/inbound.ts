/** What a node that lacks a value did receive from its peers, in messages whose format need not be understood. */
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { observationOf } from '../story/observations.ts';
import type { LostValue } from './trace.ts';
import {
  isBetweenNodes,
  isResponse,
  isUndecoded,
  resultsMax,
  spellsOut,
  transitsOf,
  type FindMessages,
  type Transit,
} from './transit.ts';

export interface Inbound {
  /** Whether a message had both the key and the value in its text, as in `SET k0 23`. */
  readonly spellsValue: boolean;
  /** Whether the log has the whole text of each. */
  readonly isDecoded: boolean;
  /** Whether the last requests before the read counted down, as a leader's do while it looks for a common log entry. */
  readonly isBackingUp: boolean;
}

/** Fewer steps could be chance. */
const countdownLength = 3;

/** Undefined if the log has no message to the reader between the write and the read. */
export function inboundOf(subject: LostValue, find: FindMessages): Inbound | undefined {
  const { writer, reader } = subject;
  const { node } = observationOf(reader);
  const receiver = `"to":${JSON.stringify(node)},`;
  const lines = find(writer.startNs, reader.endNs, (line) => line.includes(receiver) && isBetweenNodes(line));
  const arrived = transitsOf(lines).filter(({ to, arrivalsNs }) => to === node && arrivalsNs.length > 0);
  if (arrived.length === 0) return undefined;
  const last = arrived.filter((each) => !isResponse(each)).slice(-countdownLength);
  return {
    spellsValue: arrived.some((each) => spellsOut(each, subject)),
    isDecoded: !arrived.some(isUndecoded),
    isBackingUp: lines.length < resultsMax && last.length === countdownLength && countsDown(last),
  };
}

/** Whether one node sent them all, and a log position falls by one from each message to the next. */
function countsDown(transits: readonly Transit[]): boolean {
  if (new Set(transits.map(({ from }) => from)).size > 1) return false;
  const bodies = transits.map(({ message }) => fieldsOf(fieldsOf(message)['body'] ?? message));
  // The fields of a gRPC message may only have numbers.
  const positions = Object.keys(bodies[0] ?? {}).filter((name) => /prev|prefix|index|idx|^\d+$/i.test(name));
  return positions.some((name) => {
    const numbers = bodies.map((body) => numberIn(body[name]));
    return numbers.every((number, at) => number === numbers[0]! - at);
  });
}

/** Protobuf leaves out a zero, and its JSON form quotes long integers. */
function numberIn(field: Json = 0): number {
  return typeof field === 'number' || typeof field === 'string' ? Number(field) : Number.NaN;
}
