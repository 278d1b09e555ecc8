/** Collects the effects of one step, so that handlers read like the paper: persist, send, reply, set a timer. */
import type { NodeId, RequestId } from '../../harness/base/ids.ts';
import type { Effects, Protocol } from './protocol.ts';

/** Not frozen, because JavaScript engines iterate over frozen arrays slowly. */
const none: readonly never[] = [];

export class Outbox<P extends Protocol> {
  private journal: P['record'][] = [];
  private compacted: readonly P['record'][] | undefined;
  private sends: { to: NodeId; message: P['message'] }[] = [];
  private replies: { id: RequestId; response: P['response'] }[] = [];
  private timers: { timer: P['timer']; delayMs: number | null }[] = [];
  private probes: string[] = [];
  private decisions: string[] | undefined;

  /** Appends a record that must be durable before any output of this step is released. */
  persist(record: P['record']): void {
    this.journal.push(record);
  }

  /** Replaces the whole journal with `records`, including records appended earlier in this step. */
  compact(records: readonly P['record'][]): void {
    this.compacted = records;
    this.journal = [];
  }

  send(to: NodeId, message: P['message']): void {
    this.sends.push({ to, message });
  }

  reply(id: RequestId, response: P['response']): void {
    this.replies.push({ id, response });
  }

  setTimer(timer: P['timer'], delayMs: number): void {
    this.timers.push({ timer, delayMs });
  }

  cancelTimer(timer: P['timer']): void {
    this.timers.push({ timer, delayMs: null });
  }

  /** Records an event for coverage counts, such as `election-won` or `log-truncated`. */
  probe(name: string): void {
    this.probes.push(name);
  }

  /** Adds a line to the node's log. It is for decisions, not for every request or heartbeat. */
  log(decision: string): void {
    (this.decisions ??= []).push(decision);
  }

  /** Returns all effects collected since the last call, and empties the outbox. */
  drain(): Effects<P> {
    const { journal, compacted, sends, replies, timers, probes, decisions } = this;
    // Most steps have few kinds of effects, so reallocate only the arrays that were used.
    if (journal.length > 0) this.journal = [];
    if (sends.length > 0) this.sends = [];
    if (replies.length > 0) this.replies = [];
    if (timers.length > 0) this.timers = [];
    if (probes.length > 0) this.probes = [];
    const effects = {
      journal: journal.length > 0 ? journal : none,
      sends: sends.length > 0 ? sends : none,
      replies: replies.length > 0 ? replies : none,
      timers: timers.length > 0 ? timers : none,
      probes: probes.length > 0 ? probes : none,
    };
    if (compacted === undefined && decisions === undefined) return effects;
    this.compacted = this.decisions = undefined;
    return { ...(compacted && { compacted }), ...effects, ...(decisions && { decisions }) };
  }
}
