/** Whether a run needs a world of its own, and this machine can make one. */
import { UsageError } from '../../contract/exit.ts';
import { whyNoNamespaces, whyNoSandbox } from '../../runtime/netns/machine.ts';
import { isInWorld } from '../../runtime/netns/world.ts';
import type { PlanFlags } from './planFlags.ts';

/** Throws UsageError where there can be none. */
export function needsWorld({ network, sandbox }: Pick<PlanFlags, 'network' | 'sandbox'>): boolean {
  if (network !== 'netns' || isInWorld()) return false;
  const why = sandbox === true ? whyNoSandbox() : whyNoNamespaces();
  if (why !== null)
    throw new UsageError(
      `there can be no --network netns${sandbox === true ? ' --sandbox' : ''} here: ${why}`,
    );
  return true;
}
