/** What the message log and the nodes' output add to the witness of a violation. It is plain data, so it can be described in any language. */
import { isRead, observationOf } from '../story/observations.ts';
import { isCrash } from '../story/relevantFault.ts';
import type { StaleRead, Witness } from '../story/witness.ts';
import { inboundOf, type Inbound } from './inbound.ts';
import { covers, journeyOf, type Journey } from './journey.ts';
import { findLostUpdate, type LostUpdate } from './lostUpdate.ts';
import { isNeverResent } from './resending.ts';
import { successorIn } from './successor.ts';
import { lostValueIn, type LostValue, type Sources } from './trace.ts';
import {
  carries,
  hasAny,
  isBetweenNodes,
  isResponse,
  mayCarry,
  mayCarryUndetected,
  spellsOut,
  transitsOf,
  type FindMessages,
  type Transit,
} from './transit.ts';

export interface Finding {
  /** Whether the log is complete, and has no message between nodes. */
  readonly isSilent?: boolean;
  /** Whether the log has no gap between the witness's read and the write that it lacks. */
  readonly isLogged?: boolean;
  /** The node that took over as Raft's leader between the two. */
  readonly successor?: string | undefined;
  /** The nodes to which the reader sent anything but a response during that read. Undefined if the log has a gap there. */
  readonly contacted?: readonly string[] | undefined;
  /** Of the value that the witness's read lacks. */
  readonly journey?: Journey | undefined;
  readonly inbound?: Inbound | undefined;
  /** If two reads disagree: of the value that this read returned instead, to the other reader. */
  readonly rival?: Journey | undefined;
  /** If the nodes exchanged the value that a stale read returned: whether a time of day went with it. */
  readonly hasWallTime?: boolean | undefined;
  readonly lostUpdate?: LostUpdate | undefined;
  /** Whether any node sent the value that the read lacks. */
  readonly wasSent?: boolean | undefined;
  /** Whether any node sent the value that a stale read returned instead. */
  readonly wasOlderSent?: boolean;
  /** Whether a node that had that value asked for votes with an empty log after a crash. */
  readonly hadEmptyLog?: boolean | undefined;
  /** For a replica that was not repaired: whether the write is in no message that it received. */
  readonly isNeverResent?: boolean;
}

export function findingOf(witness: Witness, key: string | undefined, sources: Sources): Finding {
  const { operations, find } = sources;
  const isComplete = find.isComplete?.(0, operations.at(-1)?.startNs ?? 0) === true;
  const lost = lostValueIn(witness, key, operations);
  const about = aboutValue(witness, key, sources);
  const isLogged = lost !== undefined && covers(lost.writer.startNs, lost.reader, find);
  return {
    isLogged,
    successor: isLogged ? successorIn(lost, find) : undefined,
    isSilent: isComplete && !hasAny(find, 0, isBetweenNodes),
    contacted: lost && contactedDuring(lost, find),
    inbound: lost && inboundOf(lost, find),
    wasSent: lost && messagesWith(lost, find).length > 0,
    hadEmptyLog: lost && hadEmptyLog(lost, about.journey, sources),
    ...about,
  };
}

function contactedDuring({ reader }: LostValue, find: FindMessages): readonly string[] | undefined {
  if (!covers(reader.startNs, reader, find)) return undefined;
  const during = transitsOf(find(reader.startNs, reader.endNs, isBetweenNodes));
  const { node } = observationOf(reader);
  return during.filter((each) => each.from === node && !isResponse(each)).map(({ to }) => to);
}

/** The messages between nodes that have the value with its key, also in a format that is not understood. */
function messagesWith(lost: LostValue, find: FindMessages): readonly Transit[] {
  const hasValue = mayCarry(lost);
  const lines = find(
    lost.writer.startNs,
    lost.reader.endNs,
    (line) => isBetweenNodes(line) && hasValue(line),
  );
  return transitsOf(lines).filter(
    (each) => carries(each, lost) || (spellsOut(each, lost) && mayCarryUndetected(each, lost)),
  );
}

/** RequestVote's `lastLogTerm` for an empty log. Indexes would not tell, since they may start at 0. */
const noLastTerm = /"last_?(log)?_?term": ?"?(0|-1)\b/i;

function hadEmptyLog(
  { writer, reader }: LostValue,
  journey: Journey | undefined,
  { bands, find }: Sources,
): boolean {
  const crash = bands.find((band) => isCrash(band) && band.fromNs >= writer.endNs);
  if (crash === undefined) return false;
  const holders = [observationOf(writer).node, ...(journey?.reached ?? [])];
  return find(crash.fromNs, reader.endNs, (line) => noLastTerm.test(line)).some(({ from }) =>
    holders.includes(from),
  );
}

function aboutValue(witness: Witness, key: string | undefined, sources: Sources): Finding {
  const { operations, find } = sources;
  if (witness.kind === 'outcome')
    return { isNeverResent: witness.expected === 'repair' && isNeverResent(witness.request, sources) };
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
    const isTimed = hasWallTime(witness, key, find);
    return {
      journey: follow(witness),
      hasWallTime: isTimed,
      wasOlderSent: isTimed !== undefined,
      ...(rival && { rival }),
    };
  }
  if (witness.kind !== 'diverged' || witness.missing.length > 0) return { journey: follow(witness) };
  const reversed = { ...witness, read: witness.other, other: witness.read, write: undefined };
  return { journey: follow(witness), rival: follow(reversed) };
}

/** Seconds since 1970, or any finer unit, or a formatted time. */
const wallTime = /(?<![\d.])[12]\d{9}|\d\d:\d\d:\d\d/;

function hasWallTime(
  { overwritten, read }: StaleRead,
  key: string | undefined,
  find: FindMessages,
): boolean | undefined {
  if (overwritten === undefined) return undefined;
  const older = { value: overwritten.value, key, writer: overwritten.operation, reader: read.operation };
  const sent = messagesWith(older, find);
  return sent.length === 0 ? undefined : sent.some(({ message }) => wallTime.test(JSON.stringify(message)));
}
