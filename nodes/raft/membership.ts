/**
 * Cluster configurations (§4.1). A configuration takes effect as soon as it is in the log, committed or not, and is
 * rolled back if its entry is truncated. Each change adds or removes a single server, so any majority of the old
 * configuration intersects any majority of the new one.
 */
import { assert } from '../../harness/base/assert.ts';
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Entry, Index } from './messages.ts';

interface Configuration {
  readonly index: Index;
  readonly members: readonly NodeId[];
}

export class Membership {
  /** Oldest first. The first is the initial configuration or the snapshot's, and is never rolled back. */
  private configurations: Configuration[];

  constructor(members: readonly NodeId[], index: Index = 0) {
    this.configurations = [{ index, members }];
  }

  private get latest(): Configuration {
    const latest = this.configurations.at(-1);
    assert(latest !== undefined, 'there is always a configuration');
    return latest;
  }

  get members(): readonly NodeId[] {
    return this.latest.members;
  }

  get index(): Index {
    return this.latest.index;
  }

  includes(node: NodeId): boolean {
    return this.members.includes(node);
  }

  /** Records the configurations among newly appended entries, skipping those that the base configuration covers. */
  append(entries: readonly Entry[]): void {
    for (const { index, command } of entries) {
      if (command.type !== 'members' || index <= this.index) continue;
      this.configurations.push({ index, members: command.members });
    }
  }

  /** Rolls back the configurations at `index` and later. */
  truncateFrom(index: Index): void {
    this.configurations = this.configurations.filter((one, at) => at === 0 || one.index < index);
  }

  /** The members as of the entry at `index`, for a snapshot. */
  membersAt(index: Index): readonly NodeId[] {
    const at = this.configurations.findLast((one) => one.index <= index);
    assert(at !== undefined, 'a snapshot must follow the first configuration');
    return at.members;
  }
}

/** The new member list, sorted by node number so that it is identical on all nodes. */
export function changedMembers(
  members: readonly NodeId[],
  kind: 'add' | 'remove',
  node: NodeId,
): readonly NodeId[] {
  if (kind === 'remove') return members.filter((member) => member !== node);
  return [...members, node].sort((left, right) => Number(left.slice(1)) - Number(right.slice(1)));
}

/** The state of a membership change at the leader. changes.ts advances it. */
export type MembershipChange =
  /** The new server is catching up in rounds, as a non-voting member (§4.2.1). */
  | {
      readonly phase: 'catching-up';
      readonly id: RequestId;
      readonly node: NodeId;
      readonly round: number;
      readonly roundEnd: Index;
      readonly roundStartMs: number;
    }
  /** The configuration entry is appended and waiting to commit. */
  | { readonly phase: 'committing'; readonly id: RequestId; readonly index: Index };
