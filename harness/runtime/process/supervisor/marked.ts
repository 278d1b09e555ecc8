/**
 * Finds the processes of a cluster or node by marker variables in their environment, including those that
 * have left their process group.
 */
import { processesWithVariables, stateOf } from '../../platform.ts';
import { isGroupGone, killGroup } from './processGroup.ts';

/** The environment variable that every process of a cluster carries; its value is the cluster's mark. */
export const markVariable = 'ORDEAL_CLUSTER';

/** Marks the processes of a user's program with their node id. */
export const nodeVariable = 'ORDEAL_NODE';

export class MarkedProcesses {
  private readonly variables: readonly string[];
  /** Groups that were killed but still exist. A dying process has no environment but briefly keeps its ports. */
  private readonly dying = new Set<number>();

  constructor(mark: string, node?: string) {
    this.variables = [`${markVariable}=${mark}`, ...(node === undefined ? [] : [`${nodeVariable}=${node}`])];
  }

  /** O(processes on the machine). */
  find(): readonly number[] {
    return processesWithVariables(this.variables);
  }

  /**
   * Kills every marked process. Returns true once no marked process is found and all killed processes are gone. Call
   * it repeatedly until then, since they may spawn more. O(processes on the machine).
   */
  kill(): boolean {
    const found = new Set(this.find().flatMap((id) => stateOf(id)?.group ?? []));
    for (const group of found) {
      killGroup(group);
      this.dying.add(group);
    }
    for (const group of this.dying) if (isGroupGone(group)) this.dying.delete(group);
    return found.size === 0 && this.dying.size === 0;
  }
}
