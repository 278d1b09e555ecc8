/**
 * Times a power loss so that it strikes at a file call: just before a sync or a rename. A program often saves a file within
 * one step, which a fault at a given time could never interrupt.
 */
import type { Prng } from '../base/prng.ts';
import type { ClusterAction } from '../contract/runtime.ts';
import type { Scheduler } from '../simulator/scheduler.ts';
import type { VirtualProcess } from './virtualProcess.ts';

/** The others strike on time. */
const waitingShare = 0.5;
const waitUsMax = 200_000;
/** A safe save takes three: it syncs a file, renames it, and syncs the folder. */
const callsMax = 3;

/** Calls `strike` once, to perform the actions. All their nodes thus still lose power at the same moment. */
export function timePowerLoss(
  actions: readonly ClusterAction[],
  processes: readonly VirtualProcess[],
  { scheduler, prng }: { readonly scheduler: Scheduler; readonly prng: Prng },
  strike: () => void,
): void {
  const nodes = actions.flatMap((action) => (action.kind === 'kill' && action.damage ? [action.node] : []));
  const targets = processes.filter(({ node, isRunning }) => isRunning && nodes.includes(node));
  // A stream for each moment keeps the choice when shrinking removes an earlier fault.
  const choices = prng.fork(`file-call-${scheduler.nowUs}`);
  if (targets.length === 0 || !choices.chance(waitingShare)) return strike();

  let callsLeft = choices.int(1, callsMax + 1);
  let hasStruck = false;
  const strikeOnce = (): void => {
    if (hasStruck) return;
    hasStruck = true;
    for (const target of targets) target.fileCallTrap = undefined;
    strike();
  };
  const trap = (): boolean => {
    if (--callsLeft > 0) return false;
    // The node is in the middle of a step.
    scheduler.after(0, strikeOnce);
    return true;
  };
  for (const target of targets) target.fileCallTrap = trap;
  scheduler.after(waitUsMax, strikeOnce);
}
