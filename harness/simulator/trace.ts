/** Records what happens inside one simulated run, for its run folder and report. */
import type { Descriptions } from '../contract/system.ts';
import type { Json } from '../base/json.ts';
import type { DataCopy } from '../contract/dataCopy.ts';
import type { MessageRecord, SocketDetails } from '../contract/messageRecord.ts';
import {
  outputBytesMax,
  traceEntriesMax,
  truncationNotice,
  type ClientRequest,
  type NodeLog,
  type NodeState,
  type Restart,
  type SimTrace,
  type StartUpTimes,
  type StorageLimits,
} from '../contract/trace.ts';
import type { Scheduler } from './scheduler.ts';
import { SourceRecorder } from './sourceTrace.ts';

const encoder = new TextEncoder();
/** Only the steps of a directed test are shown with their bodies. */
const requestsMax = 2000;
const requestLengthMax = 2000;

export class Trace {
  readonly source: SourceRecorder = new SourceRecorder(
    () => this.sinceNs(),
    (index) => this.timeOf('interruptions', index),
  );
  /** Without them, neither data folders nor the bytes of messages are kept. */
  readonly limits: StorageLimits | undefined;
  private data: SimTrace['data'];
  private readonly messages: MessageRecord[] = [];
  private readonly requests: ClientRequest[] = [];
  private readonly logs: NodeLog[] = [];
  private readonly states: NodeState[] = [];
  private readonly restarts: Restart[] = [];
  /** Bytes of UTF-8, by node and stream. */
  private readonly loggedBytes = new Map<string, number>();
  private readonly describe: Descriptions | undefined;
  private sinceNs = (_atUs?: number): number => 0;
  private nowUs = (): number => 0;
  /** The entries of the start-up, with their times on the scheduler's clock. */
  private readonly early: (readonly [list: keyof StartUpTimes, index: number, atUs: number])[] = [];

  constructor(describe?: Descriptions, limits?: StorageLimits) {
    this.limits = limits;
    this.describe = describe;
  }

  attach(scheduler: Scheduler, clock: { timeNsOf(atUs: number): number }): void {
    this.sinceNs = (atUs = scheduler.nowUs) => clock.timeNsOf(atUs);
    this.nowUs = () => scheduler.nowUs;
  }

  /** How long the cluster took to become ready, or has taken so far. */
  get startUpNs(): number {
    return this.nowUs() * 1000 - this.sinceNs();
  }

  recorded(): SimTrace {
    const source = this.source.recorded();
    const { messages, requests, logs, states, restarts, data } = this;
    const startUp: Record<keyof StartUpTimes, Record<number, number>> = {
      arrivals: {},
      sendings: {},
      logs: {},
      states: {},
      interruptions: {},
    };
    for (const [list, index, atUs] of this.early) startUp[list][index] = atUs * 1000 - this.startUpNs;
    return {
      messages,
      requests,
      logs,
      states,
      startUp,
      ...(restarts.length > 0 && { restarts }),
      ...(source && { source }),
      ...(data && { data }),
    };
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
      timeNs: this.timeOf('arrivals', this.messages.length),
      from,
      to,
      sentNs: this.timeOf('sendings', this.messages.length, sentUs),
      fate,
      // Reports search the text from `message` on for values.
      ...details,
      message,
      ...(label && { label }),
    });
  }

  request(request: ClientRequest): void {
    if (this.requests.length === requestsMax) return;
    const text = JSON.stringify(request);
    if (text.length <= requestLengthMax) this.requests.push(JSON.parse(text) as ClientRequest);
  }

  state(node: string, status: unknown): void {
    const state = jsonOf(status);
    const previous = this.states.findLast((one) => one.node === node);
    if (this.states.length === traceEntriesMax || JSON.stringify(previous?.state) === JSON.stringify(state))
      return;
    const summary = this.describe?.status(status);
    const raft = this.describe?.raft?.(state);
    this.states.push({
      timeNs: this.timeOf('states', this.states.length),
      node,
      state,
      ...(summary && { summary }),
      ...(raft && { raft }),
    });
  }

  /** The states of a user's program, which are already bounded. `timesUs` are theirs on the scheduler's clock. */
  sampled(states: readonly NodeState[], timesUs: readonly number[] = []): void {
    for (const [at, atUs] of timesUs.entries()) this.timeOf('states', this.states.length + at, atUs);
    for (const state of states) this.states.push(state);
  }

  restart(node: string): void {
    this.restarts.push({ timeNs: this.sinceNs(), node });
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
      timeNs: this.timeOf('logs', this.logs.length),
      node,
      stream,
      text: kept,
      messagesBefore: this.messages.length,
    });
  }

  /** An entry's time on the history's clock. If that is still 0, the true time is kept too. */
  private timeOf(list: keyof StartUpTimes, index: number, atUs = this.nowUs()): number {
    const timeNs = this.sinceNs(atUs);
    if (timeNs === 0) this.early.push([list, index, atUs]);
    return timeNs;
  }
}

function jsonOf(value: unknown): Json {
  return JSON.parse(JSON.stringify(value ?? null)) as Json;
}
