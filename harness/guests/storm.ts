/**
 * Notices a storm: nodes that send to each other as fast as they can, or start threads without end. Such a run would take many
 * minutes to simulate, and on real processes it takes every core. Only counts and virtual time decide, so a seed always stops at
 * the same step.
 */
import type { NodeId } from '../base/ids.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { Opaque } from '../simulator/network.ts';
import type { Simulation } from '../simulator/simulation.ts';
import { threadsMax } from './machine.ts';

/**
 * What one direction of a link may carry in a virtual second: the requests and responses of two nodes that call each other every
 * 4 ms. A loop without a pause makes a round trip in about 1 ms.
 */
const messagesPerLinkMax = 500;
/** A message that arrives this late was held by a fault. It is part of a backlog, as are the few messages that it causes. */
export const backlog = { delayUs: 500_000, messagesEach: 4 };

/** The traffic between nodes in one virtual second. */
interface Second {
  readonly number: number;
  /** Messages and failed connections, by link and direction. */
  readonly counts: Map<string, number>;
  messages: number;
  lateMessages: number;
  failedConnections: number;
  hasExcess: boolean;
  /** The method and path of the last HTTP request beyond the allowance. */
  request: string | undefined;
}

type Observed = Pick<Simulation, 'history' | 'scheduler'>;

export class StormWatch {
  private readonly simulation: Observed;
  private readonly nodes: number;
  private second = newSecond(0);
  /** The messages and failed connections of the whole run that were beyond the allowance of their link. */
  private excess = 0;
  /** The first node that had more than `threadsMax` threads. */
  private overThreadLimit: NodeId | undefined;

  constructor(simulation: Observed, nodes: number) {
    this.simulation = simulation;
    this.nodes = nodes;
  }

  onArrival(from: NodeId, to: NodeId, content: unknown, sentUs: number): void {
    const second = this.currentSecond();
    second.messages++;
    if (this.simulation.scheduler.nowUs - sentUs > backlog.delayUs) second.lateMessages++;
    if (this.count(from, to)) second.request = requestIn(content) ?? second.request;
  }

  onFailedConnection(from: NodeId, to: NodeId): void {
    this.currentSecond().failedConnections++;
    this.count(from, to);
  }

  onTooManyThreads(node: NodeId): void {
    this.overThreadLimit ??= node;
  }

  /** Whether the run must stop, if it may have so many messages beyond the allowance. */
  exceeds(excessMax: number): boolean {
    return this.overThreadLimit !== undefined || this.excess > excessMax;
  }

  /** What was seen, if there is a storm at this moment. Another limit may have stopped the run first. */
  explanation(): Phrase | undefined {
    if (this.overThreadLimit !== undefined)
      return message('thread-storm', { node: this.overThreadLimit, limit: threadsMax });
    const { hasExcess, messages, failedConnections, request } = this.second;
    if (!hasExcess) return undefined;
    if (failedConnections > messages) return message('connection-storm', { count: failedConnections });
    return message('request-storm', { count: messages, example: exampleOf(request) });
  }

  /** Returns whether the message is beyond the allowance. */
  private count(from: NodeId, to: NodeId): boolean {
    const { second } = this;
    const link = `${from}>${to}`;
    const count = (second.counts.get(link) ?? 0) + 1;
    second.counts.set(link, count);
    // After a partition, each node may pass on every operation so far.
    const forOperations = this.simulation.history.length * this.nodes;
    if (count <= messagesPerLinkMax + forOperations + second.lateMessages * backlog.messagesEach)
      return false;
    second.hasExcess = true;
    this.excess++;
    return true;
  }

  private currentSecond(): Second {
    const number = Math.floor(this.simulation.scheduler.nowUs / 1e6);
    if (number !== this.second.number) this.second = newSecond(number);
    return this.second;
  }
}

function newSecond(number: number): Second {
  return {
    number,
    counts: new Map(),
    messages: 0,
    lateMessages: 0,
    failedConnections: 0,
    hasExcess: false,
    request: undefined,
  };
}

export function exampleOf(request: string | undefined): Phrase {
  return request === undefined ? '' : message('storm-example', { request });
}

export function requestIn(content: unknown): string | undefined {
  const name = content instanceof Opaque ? content.payload?.name() : undefined;
  return /^[A-Z]{3,7} \/[\w/-]{0,60}/.exec(name ?? '')?.[0];
}
