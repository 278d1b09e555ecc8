/** Fills logs with probes, so that they are compacted while a node is away. */
import type { NodeId } from '../../base/ids.ts';
import { message } from '../../contract/messages/index.ts';
import type { Waits } from '../waits.ts';
import type { ProgressCheck } from './progressCheck.ts';

/** These writes can share their messages and syncs. */
const burst = 4;
/** The writes pause after this many, and after each doubling, for a program that compacts on a timer. */
const firstPause = 16;
/** The most that are spent on a leader whose log is seen not to have been compacted yet. */
const watchedMax = 256;
/** The limits of the waits, as multiples of the system's pace. */
const paces = { write: 4, pause: 0.5 } as const;

export class Backlogs {
  /** The longest tail or backlog so far: how many entries a node may have to discard or to fetch. */
  entries = 0;
  private readonly progress: ProgressCheck;
  /** The highest commit index before the absence. */
  private commit = 0;
  /** `watchedMax` writes did not bring about a snapshot, so no later backlog tries that. */
  private isHopeless = false;

  constructor(progress: ProgressCheck) {
    this.progress = progress;
  }

  /** Call it just before some nodes go away. */
  begin(): void {
    this.commit = Math.max(0, ...[...this.progress.watch.views.values()].map(({ commit = 0 }) => commit));
  }

  /** Sends the writes all at once, before the leader notices that it is cut off. Returns how many it sent. */
  leaveTail(leader: NodeId, count: number): number {
    const sent = this.progress.flood(leader, count, paces.write).length;
    this.entries = Math.max(this.entries, sent);
    return sent;
  }

  /**
   * Writes until the leader has discarded entries that the absent nodes lack, or `count` times if its state does not tell. It
   * ends early if the leader accepts no more. Returns how many writes that accepted.
   */
  *write(leader: NodeId, count: number): Waits<number> {
    const { progress } = this;
    const { watch, paceMs } = progress;
    const compactedTo = (): number | undefined => watch.views.get(leader)?.log?.compactedTo;
    const isPast = (): boolean => (compactedTo() ?? 0) > this.commit;
    const limit = count > 0 && compactedTo() !== undefined && !this.isHopeless ? watchedMax : count;
    let [sent, accepted] = [0, 0];
    for (let pauseAt = firstPause; sent < limit && !isPast();) {
      const probes = progress.flood(leader, Math.min(burst, limit - sent), paces.write);
      yield* watch.until(() => probes.every(({ isAnswered }) => isAnswered), paces.write * paceMs);
      const served = probes.filter(({ servedBy }) => servedBy !== undefined).length;
      sent += probes.length;
      accepted += served;
      if (served === 0) break;
      if (sent < Math.min(pauseAt, limit)) continue;
      pauseAt *= 2;
      yield* watch.until(isPast, paces.pause * paceMs);
    }
    if (!this.isHopeless && sent >= watchedMax && !isPast()) {
      this.isHopeless = true;
      if (compactedTo() !== undefined)
        progress.caveats.push(message('backlog-without-snapshot', { writes: sent }));
    }
    this.entries = Math.max(this.entries, sent);
    return accepted;
  }
}
