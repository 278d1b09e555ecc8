/**
 * Detects a program that never responds: all its nodes have exited, or none has responded within the start-up
 * timeout. Pure.
 */
import type { NodeId } from '../../base/ids.ts';
import type { WireOutcome } from '../../contract/runtime.ts';

/** `ended`: every node has exited. `mute`: nodes are running but do not respond. */
export type SilenceKind = 'ended' | 'mute';

export class Silence {
  private readonly entrances: readonly NodeId[];
  private readonly readyMs: number;
  private readonly exitedNodes = new Set<NodeId>();
  private hasResponse = false;

  /** `readyMs`: how long a node that accepts connections may take to respond. */
  constructor(entrances: readonly NodeId[], readyMs: number) {
    this.entrances = entrances;
    this.readyMs = readyMs;
  }

  onOutcome(outcome: WireOutcome): void {
    this.hasResponse ||= outcome.kind === 'answer';
  }

  exited(node: NodeId): void {
    this.exitedNodes.add(node);
  }

  /** Null if a node has responded or still may. */
  at(nowNs: number): SilenceKind | null {
    if (this.entrances.every((node) => this.exitedNodes.has(node))) return 'ended';
    return !this.hasResponse && nowNs >= this.readyMs * 1e6 ? 'mute' : null;
  }
}
