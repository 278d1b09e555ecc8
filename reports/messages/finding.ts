/** Explains in a sentence or two why a read missed a value, but only if the message log proves it. */
import { atSeconds, count, listed } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { TimedOperation } from '../data/view.ts';
import { observationOf } from '../story/observations.ts';
import type { LostUpdate } from './lostUpdate.ts';
import type { Trace } from './trace.ts';
import {
  isClient,
  mayCarryUndetected,
  mayCarry,
  transitsOf,
  type FindMessages,
  type TracedValue,
  type Transit,
} from './transit.ts';

/** Services that may return stale values. */
const laggingServices: readonly string[] = ['seq-kv', 'lww-kv'];

export function findingOf(trace: Trace, find: FindMessages): string | undefined {
  const { subject, blamed, possessions, lost, operations, lostUpdate, transits } = trace;
  if (lostUpdate !== undefined) return describeLostUpdate(lostUpdate);
  const [writer] = operations;
  if (subject === undefined || blamed === undefined || writer === undefined || blamed === writer)
    return undefined;
  const { node } = observationOf(blamed);
  if (node === undefined) return undefined;
  const what = describeSubject(subject);
  const name = visible(node, 30);
  const known = possessions.findLast((one) => one.node === node);
  if (known !== undefined && known.fromNs < blamed.startNs) {
    const received = `${name} ${node === observationOf(writer).node ? 'accepted' : 'received'} ${what} at ${atSeconds(known.fromNs)}`;
    return known.toNs < blamed.endNs
      ? `${received}. It went down at ${atSeconds(known.toNs)}, and did not return the value after restarting.`
      : `${received}, but did not return it.`;
  }
  if (known !== undefined)
    return `${name} did not receive ${what} until ${atSeconds(known.fromNs)}, during the read.`;
  if (!isComplete(subject, writer.startNs, blamed, find)) return undefined;
  const service = possessions.find((one) => laggingServices.includes(one.node))?.node;
  const hasQueried = transits.some(
    ({ from, to, sentNs }) => from === node && to === service && sentNs > writer.endNs,
  );
  if (service !== undefined && hasQueried)
    return `${name} read from ${service}, which had stored ${what} but returned an earlier state. This is allowed, because ${service} is not linearizable.`;
  const lostThere = lost.filter(({ to }) => to === node);
  const others = [...new Set(possessions.slice(1).map((one) => visible(one.node, 30)))];
  if (others.length === 0)
    return lost.length === 0
      ? `${visible(observationOf(writer).node ?? '', 30)} did not send ${what} to any node before the read.`
      : `No other node received ${what}: ${notDelivered(lost)}.`;
  return lostThere.length === 0
    ? `${listed(others)} received ${what}, but no node sent it to ${name} before the read.`
    : `${name} never received ${what}: ${notDelivered(lostThere)}.`;
}

function describeLostUpdate({ key, lost, by }: LostUpdate): string {
  const [one, other] = [lost, by].map((operation) => visible(observationOf(operation).node ?? '', 30));
  const name = typeof key === 'string' ? visible(key, 40) : visibleJson(key, 40);
  return `${other} read ${name}, then ${one} updated it, then ${other} overwrote that update. The addition at ${one} was lost.`;
}

/** A held message may still have arrived after the read, so this does not say "dropped". */
function notDelivered({ length }: readonly Transit[]): string {
  const messages = length === 1 ? 'the message' : `${count(length)} messages`;
  return `${messages} carrying the value did not arrive, and the value was not sent again before the read`;
}

function describeSubject({ value, key }: TracedValue): string {
  const text = visibleJson(value, 40);
  return key === undefined ? text : `${text} for ${visible(key, 40)}`;
}

/**
 * Whether the log extends to the read's response, and no delivered message could have carried the value undetected,
 * either in truncated text or under another field name.
 */
function isComplete(
  subject: TracedValue,
  fromNs: number,
  blamed: TimedOperation,
  find: FindMessages,
): boolean {
  if (find.isComplete?.(fromNs, blamed.endNs) === false) return false;
  const mayContain = mayCarry(subject);
  const isAmbiguous = (line: string): boolean =>
    line.includes('"fate":"arrived"') && (line.includes('"message":"') || mayContain(line));
  const ambiguous = transitsOf(find(fromNs, blamed.endNs, isAmbiguous)).filter(
    (transit) => !isClient(transit.from) && !isClient(transit.to) && mayCarryUndetected(transit, subject),
  );
  const { node = '' } = observationOf(blamed);
  const isResponse = (line: string): boolean => line.includes(`"from":${JSON.stringify(node)},"to":"c`);
  return find(blamed.startNs, blamed.endNs, isResponse).length > 0 && ambiguous.length === 0;
}
