/** Whether a Raft's samples follow the run. A state that is constant or frozen breaks no invariant, and so proves nothing. */
import type { NodeId } from '../../base/ids.ts';
import type { Op, Process } from '../../contract/event.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { RaftState } from '../../contract/trace.ts';

/** Operations that every Raft has to commit before it acknowledges them. */
const writes: ReadonlySet<string> = new Set(['write', 'append', 'cas']);

export class Progress {
  private readonly first = new Map<NodeId, string>();
  private hasChanged = false;
  private hasRoles = false;
  private hasLeader = false;
  private highestCommit: number | undefined;
  /** When a node that may be the leader was last asked. */
  private leaderAskedNs = -Infinity;
  /** The highest commit index when each open write was invoked. */
  private readonly invokedAt = new Map<Process, number | undefined>();
  private acknowledged = 0;
  /** When the writes were acknowledged that were invoked since the commit index last rose. */
  private unseenNs: number[] = [];

  onSample(node: NodeId, { role, term, votedFor, commit, log }: RaftState, askedNs: number): void {
    if (!this.hasChanged) {
      const text = JSON.stringify([role, term, votedFor, commit, log]);
      this.hasChanged = text !== (this.first.get(node) ?? text);
      this.first.set(node, text);
    }
    this.hasRoles ||= role !== undefined;
    this.hasLeader ||= role === 'leader';
    if (role === undefined || role === 'leader') this.leaderAskedNs = askedNs;
    if (commit === undefined || commit <= (this.highestCommit ?? -Infinity)) return;
    this.highestCommit = commit;
    this.unseenNs = [];
  }

  onOperation({ type, f, process }: Op, nowNs: number): void {
    if (!writes.has(f)) return;
    if (type === 'invoke') this.invokedAt.set(process, this.highestCommit);
    if (type !== 'ok') return;
    this.acknowledged++;
    if (this.highestCommit !== undefined && this.invokedAt.get(process) === this.highestCommit)
      this.unseenNs.push(nowNs);
  }

  /** A clause that says why the samples are no evidence. Undefined if they are. */
  whyNoEvidence(): Phrase | undefined {
    if (!this.hasChanged) return message('never-changed');
    if (this.hasRoles && !this.hasLeader) return message('never-led');
    // The samples may miss a few writes, such as those of a leader that was killed.
    const unseen = this.unseenNs.filter((timeNs) => timeNs < this.leaderAskedNs).length;
    return 2 * unseen > this.acknowledged ? message('commit-stuck') : undefined;
  }
}
