/** Whether the absence of messages between the nodes explains a violation. */
import type { Finding } from '../messages/finding.ts';
import { isReference, type RunContext } from './context.ts';
import { observationsOf, type Witness } from './witness.ts';

export function isExplainedBySilence(witness: Witness, finding: Finding, context: RunContext): boolean {
  const isSilent = (context.isSilent || finding.isSilent === true) && !context.mayBypassLinks;
  // A reference model does send its writes, so its first message was not due yet, or was still on its way.
  if (!isSilent || context.empty.isAll || isReference(context.config)) return false;
  return isBetweenNodes(witness) && (context.wasSyncDue || isFinal(witness));
}

/** Whether a node lacks what another node has. */
function isBetweenNodes(witness: Witness): boolean {
  if (witness.kind === 'sum') return witness.side === 'less' && !witness.isLocal;
  const [one, other] = observationsOf(witness);
  return (witness.kind === 'stale' || witness.kind === 'diverged') && one?.node !== other?.node;
}

/** Whether the nodes had been given time to converge. */
function isFinal(witness: Witness): boolean {
  if (witness.kind === 'sum') return witness.isFinal;
  return witness.kind !== 'stale' || witness.order === 'final';
}
