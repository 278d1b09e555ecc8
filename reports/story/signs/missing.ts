/** Signs of what became of a value that a read lacks, in a stale read or a divergence. */
import { nodeIds } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { sameValue } from '../../../harness/specs/describe.ts';
import type { Band } from '../../data/bands.ts';
import { isRead, observationOf } from '../observations.ts';
import { hits } from '../relevantFault.ts';
import type { Divergence, Loss, StaleRead } from '../witness.ts';
import { allOf, inHistory, type Case, type Sign } from './case.ts';
import { hasLeader, isRaft } from './run.ts';

type Missing = Case<StaleRead | Divergence>;

interface Crash {
  readonly band: Band;
  readonly node: string;
}

/** The nodes that had the value before the read. */
export function holdersOf({ loss, journey }: Case): readonly string[] {
  return [
    ...(loss?.holders ?? []),
    ...(journey?.reached ?? []),
    ...(journey?.write.node === undefined ? [] : [journey.write.node]),
  ];
}

export function readerHadIt(violation: Missing): boolean {
  return holdersOf(violation).includes(violation.witness.read.node ?? '');
}

/** Whether the messages can show that a node never received the value. */
export const isTraced = ({ journey }: Case): boolean => journey?.missed !== undefined;

/** Minimum number of operations on one key for its history to count as long. */
const longHistory = 10;

/** Whether the reader never returned another node's write. */
export function readerShowsNoCopies({ witness, ofKey, context }: Missing): boolean {
  // In a short history, replication that is merely slow looks the same as none.
  const hadTime = witness.kind === 'diverged' || ofKey.length >= longHistory;
  return context.empty.nodes.has(witness.read.node) || (context.isUnreplicated && hadTime);
}

/** In Raft, even a message without entries may be a step in the repair of a log. */
export function readerGotNoCopy(violation: Missing): boolean {
  const { inbound, isLogged } = violation;
  if (isLogged !== true || readerHadIt(violation)) return false;
  if (inbound === undefined) return true;
  return inbound.isDecoded && !inbound.spellsValue && !inbound.isBackingUp && !isRaft(violation);
}

/** Whether the leader still had the value, and was searching backwards for the end of the reader's log. */
export function readerIsCatchingUp({ witness, inbound, isLogged, loss }: Missing): boolean {
  if (isLogged !== true || inbound?.isBackingUp !== true) return false;
  return witness.kind === 'diverged' || inbound.spellsValue || loss?.isReadLater === true;
}

/** Whether the value went unobserved through too many faults to blame a crash. An application's roles always get many. */
export function spansManyFaults({ loss, context }: Case): boolean {
  return loss?.spansManyFaults === true && context.hasRoles !== true;
}

/** Whether a node that had the value lost unsynced data, and then showed that it no longer had the value. */
export function wasLostWithPower(violation: Missing): boolean {
  const damaged = suspectCrashes(violation).filter(isDamaged);
  if (damaged.length === 0) return false;
  // A leader's followers may hold the value without the history showing it.
  const areHoldersKnown =
    !hasLeader(violation) || holdersOf(violation).length > 1 || violation.context.config?.nodes === 1;
  const isEveryCopy =
    violation.loss?.isReadLater === false && areHoldersKnown && hitEveryHolder(damaged, violation);
  return isEveryCopy || hitConsultedNode(damaged, violation);
}

/** Whether a node that had the value crashed, and then showed that it no longer had it. */
export function wasLostInRestart(violation: Missing): boolean {
  const {
    witness: { read },
    loss,
    context,
  } = violation;
  const crashed = suspectCrashes(violation);
  if (loss === undefined || crashed.length === 0) return false;
  if (context.architecture === 'database') return isWiped(loss);
  if (hitConsultedNode(crashed, violation)) return true;
  if (loss.isReadLater) return false;
  // If every operation involves a majority, or the value existed nowhere else, a node must have forgotten it.
  const isQuorumBound = context.architecture === 'quorum' && context.needsMajority;
  // Before the final reads, the only copy may be safe at a node that has not passed it on yet.
  const isOnlyCopy = loss.isGone && !context.isSingleCopy && !hasLeader(violation);
  const involved = [read.node, ...holdersOf(violation)];
  // If the reader never had the value, a new leader may have overwritten it.
  const isEverywhere =
    (!hasLeader(violation) || readerHadIt(violation)) &&
    loss.crashes.some((band) => band.nodes.length !== 1 && involved.every((node) => hits(band, node)));
  return isQuorumBound || isOnlyCopy || (isEverywhere && isWiped(loss));
}

/**
 * Whether a loss in a crash is shown. It takes a complete trace to know which nodes had the value, unless the crashes
 * leave no other node that matters.
 */
export function isShown(wasLost: Sign<Missing>): Sign<Missing> {
  return (violation) => {
    if (inHistory(allOf(needsNoTrace, wasLost))(violation)) return true;
    const isKnown = isTraced(violation) || (violation.isLogged === true && needsNoTrace(violation));
    return isKnown && wasLost(violation);
  };
}

function needsNoTrace(violation: Missing): boolean {
  const { witness, loss, context } = violation;
  // A database's messages are never logged, and only messages show that a Maelstrom node keeps its data in a service.
  if (context.architecture === 'database') return true;
  if (loss === undefined || context.config?.maelstrom !== undefined) return false;
  // An older value that outlived a plain restart may have been sent again since.
  const isReplaced = witness.read.value !== null && !Array.isArray(witness.read.value);
  if (isReplaced && loss.crashes.every(({ unsynced = [] }) => unsynced.length === 0)) return false;
  const crashed = (node: string | undefined): boolean => loss.crashes.some((band) => hits(band, node));
  const nodes = nodeIds(context.config?.nodes ?? 0);
  if (nodes.length > 0 && nodes.every(crashed)) return true;
  return !hasLeader(violation) && readerHadIt(violation) && crashed(witness.read.node);
}

/** A program that is only known to be `eventual` may pass a read on to the key's owner. If that did not crash, the reader may still have the value. */
export function isAnsweredByCrashed({ context, loss, contacted }: Missing): boolean {
  const { architecture, config } = context;
  if (architecture !== 'eventual' || config?.submission === undefined) return true;
  const sources = contacted ?? nodeIds(config.nodes);
  return sources.every((node) => loss?.crashes.some((band) => hits(band, node)) === true);
}

/** A Raft node that has reloaded its log also returns nothing, until it commits a new entry and applies the log. */
export function isGoneFromLog(violation: Missing): boolean {
  const { witness, loss, context, hadEmptyLog } = violation;
  if (!isRaft(violation) || hadEmptyLog === true) return true;
  if (context.config?.submission?.manifest.durable === false) return true;
  const crashedNs = loss?.crashes.at(-1)?.fromNs ?? Infinity;
  const lastRead = violation.ofKey.findLast(
    (each) => isRead(each) && sameValue(observationOf(each).value, witness.read.value),
  );
  return context.acknowledgedWrite(crashedNs, (lastRead ?? witness.read.operation).startNs);
}

export function wasForgotten(violation: Missing): boolean {
  return wasLostWithPower(violation) || wasLostInRestart(violation);
}

/** The crashes that can explain why the value disappeared. */
function suspectCrashes(violation: Missing): readonly Crash[] {
  const {
    witness: { read },
    loss,
    context,
  } = violation;
  // A node that keeps its data in a service has nothing to forget.
  const usesService = holdersOf(violation).some((node) => !/^n\d+$/.test(node));
  if (loss === undefined || context.losesWithoutFault || usesService) return [];
  const crashed = crashedHolders(loss, violation);
  if (context.isSingleCopy) return crashed;
  // Crashes explain why replicas converged without the value only if they hit every copy.
  if (loss.isGone && !hitEveryHolder(crashed, violation)) return [];
  // An older value in place of the lost one either survived the restart, or came from a peer and may have won a conflict.
  const isReplaced = read.value !== null && !Array.isArray(read.value);
  return isReplaced && !crashed.some(isDamaged) ? [] : crashed;
}

/** The crashes, while the value disappeared, of nodes that had confirmed it to a client or to another node. */
function crashedHolders(loss: Loss, { journey, context }: Case): readonly Crash[] {
  if (journey === undefined)
    return loss.crashes.flatMap((band) =>
      loss.holders.filter((node) => hits(band, node)).map((node) => ({ band, node })),
    );
  // A causal store holds back a write that arrives before its dependencies, so its next message confirms nothing.
  const mayHoldBack = context.architecture === 'causal';
  return journey.crashed.filter(
    ({ band, node, hadReplied }) =>
      loss.crashes.includes(band) && ((hadReplied && !mayHoldBack) || loss.holders.includes(node)),
  );
}

function isDamaged({ band, node }: Crash): boolean {
  return band.unsynced?.includes(node) === true;
}

function hitEveryHolder(crashes: readonly Crash[], violation: Case): boolean {
  return holdersOf(violation).every((holder) => crashes.some(({ node }) => node === holder));
}

function hitConsultedNode(crashes: readonly Crash[], violation: Missing): boolean {
  // With a leader, a node may serve a read from another node's state, or from a log that it has not applied yet.
  if (hasLeader(violation)) return false;
  const { witness, loss, journey } = violation;
  const consulted = [witness.read.node, loss?.lacked.node, ...(journey?.answered ?? [])];
  return crashes.some(({ node }) => consulted.includes(node));
}

/** Whether nothing from before the crash was left under the key. A race, or a stateless server, leaves the rest in place. */
function isWiped({ lacked: { value }, crashes: [crash], writes }: Loss): boolean {
  const values = Array.isArray(value) ? (value as readonly Json[]) : [value];
  const later = writes
    .filter(({ operation }) => operation.startNs > (crash?.fromNs ?? 0))
    .map((write) => write.value);
  return values.every((each) => each === null || later.includes(each));
}
