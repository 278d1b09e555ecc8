/** Performs the faults that a user's test defines. */
import { messageOf } from '../../contract/exit.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import { callHook } from '../../runtime/userCode.ts';
import { withGrace } from '../deployment/hooks.ts';
import { withPerform, type RunningRoles } from '../deployment/start.ts';
import type { RunningCluster } from '../systemUnderTest.ts';
import type { CustomFault, TestNode } from './defineTest.ts';
import { asUsageError, guarded } from './guard.ts';

type CustomAction = Extract<ClusterAction, { kind: 'custom' }>;

/**
 * `deadlineMs` bounds each call. No other fault can end while a call is pending, including a pause that blocks the
 * call.
 */
export function withCustomFaults(
  { cluster, nodes }: RunningRoles,
  faults: readonly CustomFault[],
  deadlineMs: number,
  interrupt: AbortSignal,
): RunningCluster {
  const perform = async ({ fault: name, node, step }: CustomAction): Promise<readonly string[]> => {
    const fault = faults.find((one) => one.name === name) as CustomFault;
    const hooks = guarded(fault, ['start', 'stop'], asUsageError);
    const hook = (): unknown => hooks[step]?.(nodes.find((one) => one.name === node) as TestNode);
    try {
      await withGrace(interrupt, (signal) => callHook(`${step} on ${node}`, hook, { deadlineMs, signal }));
      return [];
    } catch (error) {
      return [`${name}: ${messageOf(error)}`];
    }
  };
  return withPerform(cluster, async (actions) => {
    const builtIn = cluster.perform(actions.filter(({ kind }) => kind !== 'custom'));
    const custom = actions.filter((action) => action.kind === 'custom').map(perform);
    return (await Promise.all([builtIn, ...custom])).flat();
  });
}
