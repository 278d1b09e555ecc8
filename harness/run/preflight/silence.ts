/**
 * Whether a program answers anybody. If nobody ever did, a run need not go on: once all have ended by themselves, or when the
 * time is over in which they had to get ready. Pure.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { WireOutcome } from '../../contract/world.ts';

/** `ended`: no node is left. `mute`: they run, and say nothing. */
export type SilenceKind = 'ended' | 'mute';

export class Silence {
  private readonly entrances: readonly NodeId[];
  private readonly readyMs: number;
  private readonly gone = new Set<NodeId>();
  private isBroken = false;

  /** `readyMs`: how long nodes that accept connections may take to answer. */
  constructor(entrances: readonly NodeId[], readyMs: number) {
    this.entrances = entrances;
    this.readyMs = readyMs;
  }

  heard(outcome: WireOutcome): void {
    this.isBroken ||= outcome.kind === 'answer';
  }

  exited(node: NodeId): void {
    this.gone.add(node);
  }

  /** Null as long as somebody answers, or may still do so. */
  at(nowNs: number): SilenceKind | null {
    if (this.entrances.every((node) => this.gone.has(node))) return 'ended';
    return !this.isBroken && nowNs >= this.readyMs * 1e6 ? 'mute' : null;
  }
}
