/**
 * Finds the processes of a cluster or node by marks that they inherit, even after they have left their group and lost their parent.
 * One mark is in the environment, which a process title overwrites. On Linux, a node's other mark is its limit on file locks. The
 * kernel no longer enforces that limit, so programs leave it alone. A parent that adopts orphans would need a compiler or privileges.
 */
import { createHash } from 'node:crypto';
import { nodeNumber, type NodeId } from '../../../base/ids.ts';
import {
  lockLimitOf,
  processIds,
  processesWithVariables,
  withLockLimit,
  type ProcessState,
} from '../../platform.ts';
import { isGroupGone, killGroup, liveProcessesOf } from './processGroup.ts';

/** The environment variable that every process of a cluster carries; its value is the cluster's mark. */
export const markVariable = 'ORDEAL_CLUSTER';

/** Marks the processes of a user's program with their node id. */
export const nodeVariable = 'ORDEAL_NODE';

/** The process's limit on file locks, if that is the mark of some node. */
export function nodeMarkOf(id: number): string | undefined {
  return lockLimitOf(id)?.match(/^1\d{18}$/)?.[0];
}

export class MarkedProcesses {
  private readonly variables: readonly string[];
  /** A node's limit on file locks. It starts with 14 digits, which are all that a cluster has. */
  private readonly digits: string;
  /** Groups that were killed but still exist. A dying process has no environment but briefly keeps its ports. */
  private readonly dying = new Set<number>();

  constructor(mark: string, node?: NodeId) {
    this.variables = [`${markVariable}=${mark}`, ...(node === undefined ? [] : [`${nodeVariable}=${node}`])];
    const ofCluster = 10 ** 13 + createHash('sha256').update(mark).digest().readUIntBE(0, 5);
    this.digits = `${ofCluster}${node === undefined ? '' : String(nodeNumber(node)).padStart(5, '0')}`;
  }

  /** Marks the process that `spawn` creates as the node's. Its environment must have the variables. */
  mark<Child>(spawn: () => Child): Child {
    return withLockLimit(this.digits, spawn);
  }

  /** The live processes that are marked or in the group, with their descendants. O(processes on the machine). */
  find(group: number | null = null): readonly ProcessState[] {
    const byLimit = processIds().filter((id) => nodeMarkOf(id)?.startsWith(this.digits));
    return liveProcessesOf(group, [...byLimit, ...processesWithVariables(this.variables)]);
  }

  /**
   * Kills every marked process. Returns true once no marked process is found and all killed processes are gone. Call
   * it repeatedly until then, since they may spawn more. O(processes on the machine).
   */
  kill(): boolean {
    const found = new Set(this.find().map(({ group }) => group));
    for (const group of found) {
      killGroup(group);
      this.dying.add(group);
    }
    for (const group of this.dying) if (isGroupGone(group)) this.dying.delete(group);
    return found.size === 0 && this.dying.size === 0;
  }
}
