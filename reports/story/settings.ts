/** Checks a cause against the run's configuration: a node that does what its options ask has no bug. */
import type { RunConfig } from '../../harness/contract/config.ts';
import type { Finding } from '../messages/finding.ts';
import type { Cause } from './causes.ts';
import { isReference, type RunContext } from './context.ts';
import { isBefore } from './observations.ts';
import type { Loss, Witness } from './witness.ts';

type Evidence = Finding & { readonly loss: Loss | undefined };
type Quorums = Readonly<Record<'n' | 'r' | 'w', number>>;

/** The cause to state, given the one that the history and the messages suggest. */
export function causeUnderSettings(
  suggested: Cause | undefined,
  witness: Witness,
  evidence: Evidence,
  context: RunContext,
): Cause | undefined {
  const { config } = context;
  if (config?.options === undefined) return suggested;
  const isCorrect = isReference(config) && config.bug === null;
  const quorums = context.architecture === 'quorum' ? quorumsOf(config) : undefined;
  if (quorums !== undefined) {
    const { n, r, w } = quorums;
    const isAboutQuorums =
      suggested === 'local-read' || suggested === 'minority-write' || suggested === 'lagging-read';
    // Sloppy quorums of any size can miss each other.
    const isTooSmall = r + w <= n && config.options['sloppy'] !== 'on';
    if (isTooSmall && (isCorrect || isAboutQuorums) && missedEveryCopy(witness, evidence, context))
      return 'small-quorums';
    if (isAboutQuorums && isCorrect) return undefined;
    // These are inferred from the lack of a majority, which a smaller quorum does not need.
    if ((suggested === 'local-read' && r <= n / 2) || (suggested === 'minority-write' && w <= n / 2))
      return undefined;
    const copies = 1 + (evidence.journey?.reached.length ?? 0);
    if (suggested === 'no-write-back' && r + w <= n && copies > n / 2) return undefined;
  }
  return suggested && isCorrect && !followsFromDesign(suggested, config) ? undefined : suggested;
}

function quorumsOf({ options: { n, r, w, level } }: RunConfig): Quorums | undefined {
  if (typeof n !== 'number' || typeof r !== 'number' || typeof w !== 'number' || [n, r, w].includes(0))
    return undefined;
  if (level === 'ONE') return { n, r: 1, w: 1 };
  return level === 'ALL' ? { n, r: n, w: n } : { n, r, w };
}

/** Whether a read began after a write was acknowledged, and consulted no node that had it. */
function missedEveryCopy(witness: Witness, { journey, loss }: Evidence, { bands }: RunContext): boolean {
  if (witness.kind !== 'stale' || witness.order === 'final' || loss === undefined) return false;
  const { read, newer } = witness;
  const isAcknowledged = loss.writes.some(
    ({ value, operation }) =>
      value === newer.value && operation.outcome === 'ok' && isBefore(operation, read.operation),
  );
  const holders = [...loss.holders, ...(journey ? [journey.write.node, ...journey.reached] : [])];
  // The read may instead have seen the write, and preferred an older one with a skewed timestamp.
  const mayBeOutranked =
    read.value !== null && !loss.isReadLater && bands.some(({ fault }) => fault === 'clock');
  return (
    isAcknowledged &&
    !mayBeOutranked &&
    ![read.node, ...(journey?.answered ?? [])].some((node) => holders.includes(node))
  );
}

/** Whether a cause can be true of a reference model without a planted bug. */
function followsFromDesign(cause: Cause, { model, options }: RunConfig): boolean {
  const acknowledgesEarly = model !== 'raft' && options['ack'] !== 'majority' && options['ack'] !== 'all';
  const possible: Partial<Record<Cause, boolean>> = {
    'minority-write': acknowledgesEarly,
    'lost-in-failover': acknowledgesEarly,
    'deposed-leader': true,
    'local-read': true,
    'lagging-read': true,
    'missing-dependency': true,
    'wall-clock': true,
    'waits-for-all': true,
    'volatile-state': options['durable'] === 'off',
    'no-retransmission': options['antiEntropyInterval'] === 0,
    'no-write-back': options['readRepair'] !== 'sync',
  };
  return possible[cause] === true;
}
