/**
 * Notices a storm that is too slow for storm.ts, but lasts. A loop without a pause makes only some fifty round trips a second on a
 * slow network, and a run waits minutes for a cluster that does not serve. Only counts and virtual time decide.
 *
 * Frequent heartbeats look the same, so a cluster may keep the rate that it had while it served.
 */
import type { NodeId } from '../base/ids.ts';
import type { Watcher } from '../contract/watcher.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import type { Simulation, StormLimit } from '../simulator/simulation.ts';
import { backlog, exampleOf, requestIn } from './storm.ts';

/** A shorter time without a success is no outage. */
const outageUs = 2e6;
/** An outage may bring retries, so it allows this many times the rate of the busiest link before. */
export const retryFactor = 2;
/** Terms that rise faster come from a timer that keeps firing. Its requests may be as few as heartbeats, but never end. */
const termsPerSecondMax = 20;

interface Observed extends Pick<Simulation, 'history' | 'scheduler'> {
  readonly feed?:
    | { readonly watcher: Pick<Watcher, 'waitsFor' | 'acceptedProbes' | 'highestTerm'> }
    | undefined;
}

/** Some time of the run. `surplus` counts the messages that were beyond the allowance of their link. */
interface Stretch {
  readonly fromUs: number;
  messages: number;
  surplus: number;
}

export class LastingStorm {
  /** Set once the run has to stop. */
  explanation: Phrase | undefined;
  private readonly simulation: Observed;
  private readonly limit: StormLimit;
  private readonly nodes: number;
  private readonly whole: Stretch = { fromUs: 0, messages: 0, surplus: 0 };
  private sinceSuccess: Stretch = { fromUs: 0, messages: 0, surplus: 0 };
  private second = 0;
  /** In that second, by link and direction. */
  private readonly counts = new Map<string, number>();
  private highestCount = 0;
  /** What that was at the last success. */
  private servingCount = 0;
  private servingTerm = 0;
  /** The method and path of the last HTTP request beyond the allowance. */
  private request: string | undefined;
  private seenEvents = 0;
  private successes = 0;
  private lateMessages = 0;
  /** An operation has failed since the last success, or none has succeeded yet. An idle cluster may gossip. */
  private isFailing = true;

  constructor(simulation: Observed, limit: StormLimit, nodes: number) {
    this.simulation = simulation;
    this.limit = limit;
    this.nodes = nodes;
  }

  /** The most that one direction of a link has carried in a second, up to the last success. */
  get workingRate(): number {
    this.readHistory();
    return this.servingCount;
  }

  onArrival(from: NodeId, to: NodeId, content: unknown, sentUs: number): void {
    this.readHistory();
    const { whole, sinceSuccess, limit } = this;
    const { scheduler, feed } = this.simulation;
    const count = this.count(`${from}>${to}`);
    const isServing = this.successes > 0 && scheduler.nowUs - sinceSuccess.fromUs < outageUs;
    const isOutage = !isServing && (this.isFailing || feed?.watcher.waitsFor !== undefined);
    this.highestCount = Math.max(this.highestCount, count);
    if (scheduler.nowUs - sentUs > backlog.delayUs) this.lateMessages++;
    const surplusBefore = whole.surplus + sinceSuccess.surplus;
    whole.messages++;
    sinceSuccess.messages++;
    if (count > limit.perLink) whole.surplus++;
    if (isOutage && count > this.perLinkInOutage) sinceSuccess.surplus++;
    if (whole.surplus + sinceSuccess.surplus > surplusBefore)
      this.request = requestIn(content) ?? this.request;
    const stormy = [whole, sinceSuccess].find(({ surplus }) => surplus > this.surplusMax);
    if (stormy === undefined) return;
    this.explanation ??= message('lasting-storm', {
      count: stormy.messages,
      seconds: Math.max(1, Math.ceil((scheduler.nowUs - stormy.fromUs) / 1e6)),
      outcome: stormy === whole ? '' : message('storm-without-success'),
      example: exampleOf(this.request),
    });
  }

  private get perLinkInOutage(): number {
    const { scheduler, feed } = this.simulation;
    const terms = (feed?.watcher.highestTerm ?? 0) - this.servingTerm;
    if (terms > (termsPerSecondMax * (scheduler.nowUs - this.sinceSuccess.fromUs)) / 1e6) return 0;
    return Math.max(this.limit.perLinkInOutage, retryFactor * this.servingCount);
  }

  /** Each event of a client may cause a message to every node, and each success may be passed on between all of them. */
  private get surplusMax(): number {
    const { nodes } = this;
    const successes = this.successes + (this.simulation.feed?.watcher.acceptedProbes ?? 0);
    const forOperations = this.seenEvents * nodes + 2 * successes * nodes ** 2;
    return this.limit.surplus + forOperations + this.lateMessages * backlog.messagesEach;
  }

  private count(link: string): number {
    const second = Math.floor(this.simulation.scheduler.nowUs / 1e6);
    if (second !== this.second) this.counts.clear();
    this.second = second;
    const count = (this.counts.get(link) ?? 0) + 1;
    this.counts.set(link, count);
    return count;
  }

  private readHistory(): void {
    const { history, scheduler, feed } = this.simulation;
    for (; this.seenEvents < history.length; this.seenEvents++) {
      const { type, process } = history[this.seenEvents]!;
      if (process === 'nemesis' || type === 'invoke') continue;
      this.isFailing = type !== 'ok';
      if (this.isFailing) continue;
      this.successes++;
      this.servingCount = this.highestCount;
      this.servingTerm = feed?.watcher.highestTerm ?? 0;
      this.sinceSuccess = { fromUs: scheduler.nowUs, messages: 0, surplus: 0 };
    }
  }
}
