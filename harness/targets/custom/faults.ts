/** Performs the faults that a user's test defines. */
import { messageOf } from '../../contract/exit.ts';
import type { ClusterAction } from '../../contract/runtime.ts';
import { withPerform, type RunningRoles } from '../database/start.ts';
import type { RunningCluster } from '../systemUnderTest.ts';
import type { CustomFault, TestNode } from './defineTest.ts';
import { asUsageError, guarded } from './guard.ts';

type CustomAction = Extract<ClusterAction, { kind: 'custom' }>;

/**
 * `limitMs` bounds each call. No other fault can end while a call is pending, including a pause that blocks the call.
 */
export function withCustomFaults(
  { cluster, nodes }: RunningRoles,
  faults: readonly CustomFault[],
  limitMs: number,
): RunningCluster {
  const perform = async ({ fault: name, node, step }: CustomAction): Promise<readonly string[]> => {
    const fault = faults.find((one) => one.name === name) as CustomFault;
    const hooks = guarded(fault, ['start', 'stop'], asUsageError);
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise((_, reject) => {
      timer = setTimeout(
        () => reject(new Error(`your ${step} on ${node} took more than ${limitMs} ms`)),
        limitMs,
      );
    });
    try {
      await Promise.race([hooks[step]?.(nodes.find((one) => one.name === node) as TestNode), timeout]);
      return [];
    } catch (error) {
      return [`${name}: ${messageOf(error)}`];
    } finally {
      clearTimeout(timer);
    }
  };
  return withPerform(cluster, async (actions) => {
    const builtIn = cluster.perform(actions.filter(({ kind }) => kind !== 'custom'));
    const custom = actions.filter((action) => action.kind === 'custom').map(perform);
    return (await Promise.all([builtIn, ...custom])).flat();
  });
}
