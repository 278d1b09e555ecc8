/** Records what happens inside one simulated run, for its run folder and report. */
import type { Descriptions } from '../contract/system.ts';
import type { Json } from '../base/json.ts';
import type { DataCopy } from '../contract/dataCopy.ts';
import type { MessageRecord, SocketDetails } from '../contract/messageRecord.ts';
import {
  outputBytesMax,
  traceEntriesMax,
  truncationNotice,
  type NodeLog,
  type NodeState,
  type SimTrace,
  type StorageLimits,
} from '../contract/trace.ts';
import type { Scheduler } from './scheduler.ts';
import { SourceRecorder } from './sourceTrace.ts';

const encoder = new TextEncoder();

export class Trace {
  readonly source: SourceRecorder = new SourceRecorder(() => this.sinceNs());
  /** Without them, neither data folders nor the bytes of messages are kept. */
  readonly limits: StorageLimits | undefined;
  private data: SimTrace['data'];
  private readonly messages: MessageRecord[] = [];
  private readonly logs: NodeLog[] = [];
  private readonly states: NodeState[] = [];
  /** Bytes of UTF-8, by node and stream. */
  private readonly loggedBytes = new Map<string, number>();
  private readonly describe: Descriptions | undefined;
  private sinceNs = (_atUs?: number): number => 0;

  constructor(describe?: Descriptions, limits?: StorageLimits) {
    this.limits = limits;
    this.describe = describe;
  }

  attach(scheduler: Scheduler, clock: { timeNsOf(atUs: number): number }): void {
    this.sinceNs = (atUs = scheduler.nowUs) => clock.timeNsOf(atUs);
  }

  recorded(): SimTrace {
    const source = this.source.recorded();
    const { messages, logs, states, data } = this;
    return { messages, logs, states, ...(source && { source }), ...(data && { data }) };
  }

  /** `sentUs` is on the scheduler's clock. */
  message(
    fate: MessageRecord['fate'],
    from: string,
    to: string,
    sentUs: number,
    content: unknown,
    details?: SocketDetails,
  ): void {
    if (this.messages.length === traceEntriesMax) return;
    const message = jsonOf(content);
    const label = this.describe?.message?.(message);
    this.messages.push({
      timeNs: this.sinceNs(),
      from,
      to,
      sentNs: this.sinceNs(sentUs),
      fate,
      // Reports search the text from `message` on for values.
      ...details,
      message,
      ...(label && { label }),
    });
  }

  state(node: string, status: unknown): void {
    const state = jsonOf(status);
    const previous = this.states.findLast((one) => one.node === node);
    if (this.states.length === traceEntriesMax || JSON.stringify(previous?.state) === JSON.stringify(state))
      return;
    const summary = this.describe?.status(status);
    const raft = this.describe?.raft?.(state);
    this.states.push({
      timeNs: this.sinceNs(),
      node,
      state,
      ...(summary && { summary }),
      ...(raft && { raft }),
    });
  }

  /** The states of a user's program, which are already bounded. */
  sampled(states: readonly NodeState[]): void {
    for (const state of states) this.states.push(state);
  }

  dataFolder(node: string, copy: DataCopy): void {
    this.data = { ...this.data, [node]: copy };
  }

  log(node: string, stream: NodeLog['stream'], text: string): void {
    const key = `${node} ${stream}`;
    const logged = this.loggedBytes.get(key) ?? 0;
    if (this.logs.length === traceEntriesMax || logged > outputBytesMax) return;
    const bytes = encoder.encode(text);
    this.loggedBytes.set(key, logged + bytes.length);
    const left = outputBytesMax - logged;
    const kept =
      bytes.length <= left
        ? text
        : new TextDecoder().decode(bytes.subarray(0, left)) + truncationNotice(outputBytesMax);
    this.logs.push({
      timeNs: this.sinceNs(),
      node,
      stream,
      text: kept,
      messagesBefore: this.messages.length,
    });
  }
}

function jsonOf(value: unknown): Json {
  return JSON.parse(JSON.stringify(value ?? null)) as Json;
}
