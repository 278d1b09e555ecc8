/** Whether a write that a node missed during a fault was sent to it later. */
import { activeIn } from '../data/bands.ts';
import { isBefore, isRead, observationOf } from '../story/observations.ts';
import type { Observation } from '../story/witness.ts';
import { carrying, type Sources } from './trace.ts';
import { carries, isBetweenNodes, mayCarryUndetected, resultsMax, transitsOf } from './transit.ts';

/** Whether a complete log shows that the last write before this read never reached the nodes that were away during it. */
export function isNeverResent(
  { operation: read }: Observation,
  { operations, bands, find }: Sources,
): boolean {
  const { key } = read.operation.invocation;
  const write = operations.findLast(
    (each) =>
      each.operation.invocation.key === key && each.outcome === 'ok' && !isRead(each) && isBefore(each, read),
  );
  if (write === undefined || find.isComplete?.(write.startNs, read.endNs) !== true) return false;
  const { node: writer, value } = observationOf(write);
  const receivers = activeIn(bands, write.startNs, write.endNs)
    .flatMap(({ nodes }) => nodes.filter((node) => node !== writer))
    .map((node) => `"to":${JSON.stringify(node)},`);
  const isInbound = (line: string): boolean =>
    receivers.some((to) => line.includes(to)) && isBetweenNodes(line);
  const lines = find(write.startNs, read.endNs, isInbound);
  if (receivers.length === 0 || lines.length >= resultsMax) return false;
  const arrived = transitsOf(lines).filter(({ arrivalsNs }) => arrivalsNs.length > 0);
  if (arrived.length === 0) return true;
  // An addition may travel inside any total, and a value in an encoding that is not recognised.
  const subject = { key, value };
  if (
    write.operation.invocation.f === 'add' ||
    carrying(subject, find, write.startNs, read.endNs).length === 0
  )
    return false;
  return !arrived.some((each) => carries(each, subject) || mayCarryUndetected(each, subject));
}
