/** Notices that nodes send each other messages without end, and says which. Such a run would otherwise cost many seconds. */
import type { NodeId } from '../base/ids.ts';
import type { Op } from '../contract/event.ts';
import { joined, message, type Phrase } from '../contract/messages/index.ts';
import { textOf } from '../simulator/network.ts';
import type { Scheduler } from '../simulator/scheduler.ts';

/** Allowed in one virtual second, whatever the load: heartbeats every two milliseconds between five nodes. */
const messagesPerSecondMin = 10_000;
/** The number of messages that are compared to find the most frequent kind. */
const sampleSize = 200;
const shownLengthMax = 300;

interface Kind {
  readonly example: string;
  count: number;
}

export class MessageLoop {
  /** Set once a loop has been found. */
  explanation: Phrase | undefined;
  private readonly scheduler: Scheduler;
  private readonly history: readonly Op[];
  private readonly nodes: number;
  private second = 0;
  private arrived = 0;
  private readonly kinds = new Map<string, Kind>();

  constructor(scheduler: Scheduler, history: readonly Op[], nodes: number) {
    this.scheduler = scheduler;
    this.history = history;
    this.nodes = nodes;
  }

  /** Only messages that arrive count, so that retries across a partition do not. */
  readonly onArrival = (from: NodeId, to: NodeId, content: unknown): void => {
    const second = Math.floor(this.scheduler.nowUs / 1e6);
    if (second !== this.second) {
      this.second = second;
      this.arrived = 0;
      this.kinds.clear();
    }
    // After a partition, every operation so far may be flooded to all nodes at once. An operation is two events.
    const limit = messagesPerSecondMin + this.history.length * this.nodes ** 2;
    if (++this.arrived <= limit) return;
    const text = textOf(content).slice(0, shownLengthMax);
    const shape = text.replace(/\d+/g, '');
    const kind = this.kinds.get(shape) ?? { example: `${from} → ${to}: ${text}`, count: 0 };
    kind.count++;
    this.kinds.set(shape, kind);
    if (this.arrived < limit + sampleSize) return;
    const [mostFrequent] = [...this.kinds.values()].sort((one, other) => other.count - one.count);
    this.explanation ??= joined(
      [message('message-loop', { limit }), mostFrequent!.example, message('find-message-loop')],
      '\n',
    );
  };
}
