/** Diagnoses one violation: its witness, the relevant fault and the likely cause. */
import type { BreakpointHit } from '../../harness/contract/breakpoint.ts';
import type { Phrase } from '../../harness/contract/messages/index.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import type { Band } from '../data/bands.ts';
import type { Finding } from '../messages/finding.ts';
import { faultAcrossRoles } from './acrossRoles.ts';
import { causes, type Cause } from './causeNames.ts';
import { suspicionsOf } from './causes.ts';
import type { Architecture, RunContext } from './context.ts';
import { decidingFactOf } from './decidingFact.ts';
import { findWitness, genericWitness, type Proof } from './findWitness.ts';
import { lossOf } from './loss.ts';
import { overlappingFaults } from './overlap.ts';
import { isCrash, relevantFaultOf, type RelevantFault } from './relevantFault.ts';
import { suspectsOf } from './suspects.ts';
import { observationsOf, type Loss, type Witness } from './witness.ts';
import { brokenFileBehind } from './brokenFiles.ts';

export interface Diagnosis {
  readonly witness: Witness;
  readonly fault: RelevantFault | undefined;
  /** Every fault that overlapped the witness, relevant or not. */
  readonly overlapping?: readonly Band[];
  readonly loss?: Loss | undefined;
  /** If a sweep interrupted an operation on the witness's key: the last message before the fault. */
  readonly breakpoint?: BreakpointHit | undefined;
  /** What the message log shows. Only a run's first violation is looked up there. */
  readonly finding?: Finding | undefined;
  readonly cause: Cause | undefined;
  /** Without a cause: what narrows it down most. */
  readonly fact?: Phrase | undefined;
  /** Every cause that the record supports. Only the first is stated. */
  readonly observed?: readonly Cause[];
  /** The file that the cause is about. */
  readonly file?: string;
  /** The cause that the symptom suggests. It is never shown, and only selects the violation to look up. */
  readonly suspected?: Cause | undefined;
  readonly architecture: Architecture;
}

export function diagnose(
  proof: Proof,
  context: RunContext,
  lookUp?: (witness: Witness) => Finding,
  states?: readonly NodeState[],
): Diagnosis {
  const { architecture, bands } = context;
  try {
    const witness = findWitness(proof, bands);
    const loss = lossOf(witness, proof.ofKey, context);
    const finding = lookUp?.(witness);
    const suspects = suspectsOf(witness, finding ?? {}, context);
    const suspect =
      context.hasRoles === true
        ? faultAcrossRoles(witness, suspects, loss, proof.ofKey)
        : relevantFaultOf(witness, suspects, loss?.spansManyFaults === true ? undefined : loss);
    const key = observationsOf(witness)[0]?.operation.operation.invocation.key;
    const breakpoint = context.breakpoints?.findLast((hit) => hit.key === key);
    const violation = { ...proof, ...finding, witness, loss, context, states };
    const suspicions = suspicionsOf(violation);
    const observed = suspicions.filter(({ isObserved }) => isObserved).map((each) => each.cause);
    const [cause] = observed;
    // Nodes that never exchange a message diverge whatever the faults, and a test of repair only looks through its last ones.
    const isIncidental =
      cause === 'no-messages' || (witness.kind === 'outcome' && witness.expected === 'repair');
    const fault = isIncidental || (suspect && isCleared(suspect, witness, finding)) ? undefined : suspect;
    const overlapping = overlappingFaults(witness, proof, loss, bands);
    const broken = brokenFileBehind(cause, loss, bands);
    return {
      witness,
      fault,
      overlapping,
      loss,
      breakpoint,
      finding,
      cause: broken === undefined ? cause : `${broken.how}-file`,
      ...(broken && { file: broken.file }),
      ...(cause === undefined && { fact: decidingFactOf(violation) }),
      observed,
      suspected: suspicions[0]?.cause,
      architecture,
    };
  } catch (error) {
    // Comparing deeply nested values overflows the stack. Fall back to the checker's explanation.
    if (!(error instanceof RangeError)) throw error;
    return { witness: { kind: 'other', observations: [] }, fault: undefined, cause: undefined, architecture };
  }
}

/** Whether a value disappeared for good from a node that had it, before any node had crashed or any clock was skewed. */
export function isLostWithoutFault({ loss }: Diagnosis, bands: readonly Band[]): boolean {
  if (loss === undefined || loss.isReadLater) return false;
  const { lacked, holders, isGone } = loss;
  // A node that has forgotten its versions loses later writes too, and a skewed timestamp outlives the skew.
  const isSuspect = (band: Band): boolean =>
    (isCrash(band) || band.fault === 'clock') && band.fromNs < lacked.operation.endNs;
  return (isGone || holders.includes(lacked.node ?? '')) && !bands.some(isSuspect);
}

/** A fault at the reader while a write was replicating is irrelevant if the write got there all the same. */
function isCleared(
  { band, node = '', subject }: RelevantFault,
  witness: Witness,
  finding: Finding | undefined,
): boolean {
  const { reached = [], crashed = [] } = finding?.journey ?? {};
  if (witness.kind !== 'stale' || node !== witness.read.node || subject !== witness.newer) return false;
  return band.fault !== 'clock' && reached.includes(node) && !crashed.some((each) => each.band === band);
}

/** A diagnosis that only identifies the culprit. Reports then use the checker's own explanation. */
export function undiagnosed(proof: Proof): Diagnosis {
  return { witness: genericWitness(proof), fault: undefined, cause: undefined, architecture: 'unknown' };
}

/**
 * Lower ranks are more informative. A missing write-back sorts after a stale read of unknown cause, because it cannot
 * explain that read: a system with both has a more basic bug.
 */
export function rankOf({ witness, cause, suspected }: Diagnosis): number {
  if (cause !== undefined) return causes.indexOf(cause);
  if (suspected !== undefined) return causes.indexOf(suspected) + 0.25;
  if (witness.kind === 'other') return causes.length;
  // A replica that never gets a write also breaks session guarantees, but the final reads show that more directly.
  const isOfSession = witness.kind === 'stale' && (witness.order === 'session' || witness.order === 'causal');
  return causes.indexOf('no-write-back') - (isOfSession ? 0.25 : 0.5);
}
