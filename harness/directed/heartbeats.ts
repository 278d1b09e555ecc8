/**
 * Guesses the leader of a program whose followers forward writes, so that a response does not reveal it. In an idle cluster,
 * the leader's heartbeat is what ends each silence, whatever the protocol's framing. Listening adds no entry to any log, as
 * a probe would. The guess only aims faults: no verdict depends on it.
 */
import type { NodeId } from '../base/ids.ts';
import type { BreakpointReport } from '../contract/runtime.ts';
import type { Next } from '../run/director.ts';
import type { RuntimePort } from '../run/runtimePort.ts';
import { waitUntil, type Waits } from '../run/waits.ts';

/** Longer than a response takes on an idle link, and shorter than the usual intervals between heartbeats. */
const silenceMinNs = 15e6;
/** One silence may also be ended by a slow response. */
const silencesInARow = 2;

export class Heartbeats {
  /** Null unless one node was heard to send them. */
  sender: NodeId | null = null;
  private readonly port: RuntimePort;
  private readonly waits: Waits;
  /** When the last message was seen; null while no node is observed. */
  private heardNs: number | null = null;
  /** The node that ended each silence. */
  private speakers: NodeId[] = [];

  /** Listens at one node after another, for up to `limitMs` each, since a node that is cut off hears nothing. */
  constructor(port: RuntimePort, nodes: readonly NodeId[], limitMs: number) {
    this.port = port;
    this.waits = this.listen(nodes, limitMs);
  }

  proceed(): Next {
    return this.waits.next().value ?? 'done';
  }

  onReport(report: BreakpointReport): void {
    const { nowNs } = this.port;
    if (report.kind !== 'breakpoint-set') {
      if (this.heardNs === null) return;
      const { direction, node, peer, isResponse } = report.message;
      const endsSilence = nowNs - this.heardNs >= silenceMinNs && isResponse !== true;
      if (endsSilence) this.onSpeaker(direction === 'sent' ? node : peer);
    }
    this.heardNs = nowNs;
  }

  private onSpeaker(speaker: NodeId): void {
    if (this.speakers.at(-1) !== speaker) this.speakers = [];
    if (this.speakers.push(speaker) >= silencesInARow) this.sender = speaker;
  }

  private *listen(nodes: readonly NodeId[], limitMs: number): Waits {
    const { port } = this;
    for (const node of nodes) {
      this.heardNs = null;
      this.speakers = [];
      port.setBreakpoint({ node, after: null });
      yield* waitUntil(port, () => this.sender !== null, port.inMs(limitMs));
      port.clearBreakpoint();
      if (this.sender !== null) return;
    }
  }
}
