/** What the message log adds to the witness of a violation. It is plain data, so it can be described in any language. */
import { isRead } from '../story/observations.ts';
import type { StaleRead, Witness } from '../story/witness.ts';
import { inboundOf, type Inbound } from './inbound.ts';
import { journeyOf, type Journey } from './journey.ts';
import { findLostUpdate, type LostUpdate } from './lostUpdate.ts';
import { carrying, lostValueIn, type Sources } from './trace.ts';
import { hasAny, isBetweenNodes, type FindMessages } from './transit.ts';

export interface Finding {
  /** Whether the log is complete, and has no message between nodes. */
  readonly isSilent?: boolean;
  /** Of the value that the witness's read lacks. */
  readonly journey?: Journey | undefined;
  readonly inbound?: Inbound | undefined;
  /** If two reads disagree: of the value that this read returned instead, to the other reader. */
  readonly rival?: Journey | undefined;
  /** Set if the nodes exchanged the value that a stale read returned, and no time of day went with it. */
  readonly lacksWallTime?: boolean;
  readonly lostUpdate?: LostUpdate | undefined;
}

export function findingOf(witness: Witness, key: string | undefined, sources: Sources): Finding {
  const { operations, find } = sources;
  const isComplete = find.isComplete?.(0, operations.at(-1)?.startNs ?? 0) === true;
  const lost = lostValueIn(witness, key, operations);
  return {
    isSilent: isComplete && !hasAny(find, 0, isBetweenNodes),
    inbound: lost && inboundOf(lost, find),
    ...aboutValue(witness, key, sources),
  };
}

function aboutValue(witness: Witness, key: string | undefined, sources: Sources): Finding {
  const { operations, find } = sources;
  if (witness.kind === 'sum')
    return witness.side === 'less' ? { lostUpdate: findLostUpdate(operations, find) } : {};
  const follow = (lacking: Witness): Journey | undefined => {
    const lost = lostValueIn(lacking, key, operations);
    return lost && journeyOf(lost, sources);
  };
  if (witness.kind === 'stale') {
    const { newer, overwritten } = witness;
    const rival =
      overwritten && isRead(newer.operation) && follow({ ...witness, read: newer, newer: overwritten });
    return {
      journey: follow(witness),
      lacksWallTime: lacksWallTime(witness, key, find),
      ...(rival && { rival }),
    };
  }
  if (witness.kind !== 'diverged' || witness.missing.length > 0) return { journey: follow(witness) };
  const reversed = { ...witness, read: witness.other, other: witness.read, write: undefined };
  return { journey: follow(witness), rival: follow(reversed) };
}

/** Seconds since 1970, or any finer unit, or a formatted time. */
const wallTime = /\d{10}|\d\d:\d\d:\d\d/;

function lacksWallTime(
  { overwritten, read }: StaleRead,
  key: string | undefined,
  find: FindMessages,
): boolean {
  if (overwritten === undefined) return false;
  const sent = carrying(
    { value: overwritten.value, key },
    find,
    overwritten.operation.startNs,
    read.operation.endNs,
  );
  return sent.length > 0 && !sent.some(({ message }) => wallTime.test(JSON.stringify(message)));
}
