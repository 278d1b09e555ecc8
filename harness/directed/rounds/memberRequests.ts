/**
 * Asks a given node, once, to remove a member or to take it back. The `membership` fault repeats its requests until some
 * leader confirms them, so it cannot place one just after an election, or at a leader that is cut off.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import { roundEvents } from '../../contract/round.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { MembershipRequests } from '../../contract/system.ts';
import { record } from '../../run/actions.ts';
import type { DirectedRun } from '../../run/director.ts';
import type { Waits } from '../../run/waits.ts';

const restoreAttemptsMax = 20;

export class MemberRequests {
  private readonly run: DirectedRun;
  private readonly membership: MembershipRequests;
  /** The nodes that may have been removed, and those of them whose removal was confirmed. */
  private readonly doubtful = new Set<NodeId>();
  private readonly removed = new Set<NodeId>();
  private sent = 0;

  constructor(run: DirectedRun, membership: MembershipRequests) {
    this.run = run;
    this.membership = membership;
  }

  get isUnchanged(): boolean {
    return this.sent === 0;
  }

  /** Takes removed nodes back first. Removing those out of the leader's reach is what lets two majorities drift apart. */
  change(leader: NodeId, count: number, unreachable: readonly NodeId[], prng: Prng): void {
    const { members } = this.run;
    const candidates = new Set([...this.removed, ...prng.shuffle(unreachable), ...prng.shuffle(members)]);
    for (const node of [...candidates].slice(0, count)) {
      const change = this.removed.has(node) ? 'add' : 'remove';
      record(this.run, { f: roundEvents.change, value: { at: leader, change, member: node } });
      this.doubtful.add(node);
      this.request(leader, change, node, () => {
        if (change === 'add') this.removed.delete(node);
        else this.removed.add(node);
      });
    }
  }

  /** Makes every node a member again. */
  *restore(): Waits {
    const { watch, paceMs } = this.run.progress;
    for (const node of this.doubtful)
      for (let attempt = 0; attempt < restoreAttemptsMax && this.doubtful.has(node); attempt++) {
        for (const leader of watch.claimants)
          this.request(leader, 'add', node, () => this.doubtful.delete(node));
        yield* watch.until(() => !this.doubtful.has(node), paceMs / 2);
      }
    this.removed.clear();
  }

  private request(at: NodeId, change: 'add' | 'remove', member: NodeId, onConfirmed: () => void): void {
    const { requests, port, progress } = this.run;
    const onOutcome = (outcome: WireOutcome): void => {
      if (outcome.kind === 'answer' && outcome.status === 200) onConfirmed();
    };
    const request = this.membership[change](member);
    const purpose = `member ${this.sent++}`;
    requests.request({ purpose, node: at, request, timeoutMs: progress.limitMs, onOutcome }, port.nowNs);
  }
}
