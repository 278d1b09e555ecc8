/** Records what happens inside one simulated run, for its run folder and report. */
import type { Json } from '../../../nodes/kernel/wire.ts';
import type { CarriedMessage } from '../../contract/carriedMessage.ts';
import type { Scheduler } from './scheduler.ts';

export interface NodeLog {
  readonly timeNs: number;
  readonly node: string;
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

/** Plain JSON, in the order of time. Times are those of the history; events before the run began are at 0. */
export interface Traced {
  readonly messages: readonly CarriedMessage[];
  readonly logs: readonly NodeLog[];
}

/** More of either kind is dropped. A shrunk run has a few hundred. */
const entriesMax = 100_000;

export class Trace {
  private readonly messages: CarriedMessage[] = [];
  private readonly logs: NodeLog[] = [];
  private sinceNs = (_atUs?: number): number => 0;

  attach(scheduler: Scheduler, clock: { timeNsOf(atUs: number): number }): void {
    this.sinceNs = (atUs = scheduler.nowUs) => clock.timeNsOf(atUs);
  }

  recorded(): Traced {
    return { messages: this.messages, logs: this.logs };
  }

  /** `sentUs` is on the scheduler's clock. */
  message(fate: CarriedMessage['fate'], from: string, to: string, sentUs: number, content: unknown): void {
    if (this.messages.length === entriesMax) return;
    const message = JSON.parse(JSON.stringify(content ?? null)) as Json;
    this.messages.push({ timeNs: this.sinceNs(), from, to, sentNs: this.sinceNs(sentUs), fate, message });
  }

  log(node: string, stream: NodeLog['stream'], text: string): void {
    if (this.logs.length < entriesMax) this.logs.push({ timeNs: this.sinceNs(), node, stream, text });
  }
}
