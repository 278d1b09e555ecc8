/** Diagnoses one violation: its witness, the relevant fault and the likely cause. */
import type { BreakpointHit } from '../../harness/contract/breakpoint.ts';
import { causeOf, causes, type Cause } from './causes.ts';
import type { Architecture, RunContext } from './context.ts';
import { findWitness, genericWitness, type Proof } from './findWitness.ts';
import { relevantFaultOf, type RelevantFault } from './relevantFault.ts';
import { observationsOf, type Witness } from './witness.ts';

export interface Diagnosis {
  readonly witness: Witness;
  readonly fault: RelevantFault | undefined;
  /** If a sweep interrupted an operation on the witness's key: the last message before the fault. */
  readonly breakpoint?: BreakpointHit | undefined;
  readonly cause: Cause | undefined;
  readonly architecture: Architecture;
}

export function diagnose(proof: Proof, context: RunContext): Diagnosis {
  const { architecture, bands } = context;
  try {
    const witness = findWitness(proof, bands);
    const fault = relevantFaultOf(witness, bands);
    const key = observationsOf(witness)[0]?.operation.operation.invocation.key;
    const breakpoint = context.breakpoints?.findLast((hit) => hit.key === key);
    return { witness, fault, breakpoint, cause: causeOf(witness, proof, context), architecture };
  } catch (error) {
    // Comparing deeply nested values overflows the stack. Fall back to the checker's explanation.
    if (!(error instanceof RangeError)) throw error;
    return { witness: { kind: 'other', observations: [] }, fault: undefined, cause: undefined, architecture };
  }
}

/** A diagnosis that only identifies the culprit. Reports then use the checker's own explanation. */
export function undiagnosed(proof: Proof): Diagnosis {
  return { witness: genericWitness(proof), fault: undefined, cause: undefined, architecture: 'unknown' };
}

/**
 * Lower ranks are more informative. A missing write-back sorts after a stale read of unknown cause, because it cannot
 * explain that read: a system with both has a more basic bug.
 */
export function rankOf({ witness, cause }: Diagnosis): number {
  if (cause !== undefined) return causes.indexOf(cause);
  return witness.kind === 'other' ? causes.length : causes.indexOf('no-write-back') - 0.5;
}
