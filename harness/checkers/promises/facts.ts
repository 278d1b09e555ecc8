/** What the rules know about a run, and what a rule is. */
import { nodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { Op } from '../../contract/event.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { OptionValues } from '../../contract/system.ts';
import type { Conditions, StatedPromise, Statement } from '../../contract/statement.ts';
import { FaultTimeline } from './faultTimeline.ts';
import { requestsIn, searchEvents, type Request } from './record.ts';
import { causalOrder, orderInTime, type WriteOrder } from './writeOrder.ts';

export interface Cluster {
  /** The nodes, without the proxies. */
  readonly members: readonly string[];
  /** The model's options, of which `r` and `w` matter. */
  readonly options: OptionValues;
}

export function clusterOf({ nodes, options }: RunConfig): Cluster {
  return { members: Array.from({ length: nodes }, (_, at) => nodeId(at + 1)), options };
}

/** How a request breaks a promise. */
export interface Breach {
  /** Completes a sentence whose subject is the request. */
  readonly what: Phrase;
  /** The other requests that prove it. */
  readonly others?: readonly Request[];
  /** When the deadline passed, in milliseconds. Default: the end of the request. */
  readonly atMs?: number;
}

/** Judges a request that has ended. It may rely only on what is certain, so that no correct program breaks it. */
export type Rule = (request: Request, promise: StatedPromise, facts: Facts) => Breach | undefined;

export class Facts {
  readonly requests: readonly Request[];
  readonly faults: FaultTimeline;
  readonly members: readonly string[];
  readonly data: NonNullable<Conditions['data']>;
  /** When the cluster had first accepted an update, in milliseconds. Infinity if it never has. */
  readonly servingMs: number;
  private readonly options: OptionValues;
  private readonly patienceMs: number;
  /** By key. */
  private readonly updates = new Map<string, readonly Request[]>();
  /** By key. */
  private readonly orders = new Map<string, WriteOrder>();

  constructor(
    history: readonly Op[],
    { data = 'register', patience }: Statement,
    { members, options }: Cluster,
  ) {
    this.requests = requestsIn(history);
    this.faults = new FaultTimeline(history, members);
    this.members = members;
    this.data = data;
    this.options = options;
    this.patienceMs = 1000 * patience;
    const accepted = this.requests.filter(({ kind, isOk }) => kind === 'update' && isOk);
    const isFromStartUp = history.some(({ f }) => f === searchEvents.startUp);
    this.servingMs = isFromStartUp ? Math.min(...accepted.map(({ end }) => end)) : 0;
  }

  isAtProxy({ node }: Request): boolean {
    return !this.members.includes(node);
  }

  /** False if the client of a directed test gave up sooner than the statement allows. */
  hasFailed({ isOk, operation, start, end }: Request): boolean {
    return !isOk && (operation.completion?.error !== 'timeout' || Math.ceil(end - start) >= this.patienceMs);
  }

  /** How many nodes it needs, by its level and the quorum sizes. */
  quorumOf({ level, kind }: Pick<Request, 'level' | 'kind'>): number {
    if (level === 'ONE') return 1;
    if (level === 'ALL') return this.members.length;
    const size = this.options[kind === 'read' ? 'r' : 'w'];
    return typeof size === 'number' && size > 0 ? size : Math.floor(this.members.length / 2) + 1;
  }

  /** The node whose own copy a read has shown. Undefined if it may have shown another's. */
  copyShownBy(read: Request): string | undefined {
    if (this.data !== 'register' && !this.isAtProxy(read)) return read.node;
    const sources = this.members.filter((node) => !this.faults.isCut(node, read.node, read));
    return sources.length === 1 ? sources[0] : undefined;
  }

  /** Those of its key, whatever their outcome. */
  updatesOf({ key }: Request): readonly Request[] {
    let updates = this.updates.get(key);
    if (updates === undefined) {
      updates = this.requests.filter((each) => each.kind === 'update' && each.key === key);
      this.updates.set(key, updates);
    }
    return updates;
  }

  /** The updates of its key that were acknowledged before it was sent. */
  updatesBefore(request: Request): readonly Request[] {
    return this.updatesOf(request).filter(({ isOk, end }) => isOk && end <= request.start);
  }

  /** The successful reads of its key that were sent before it. */
  earlierReads(request: Request): readonly Request[] {
    const earlier = this.requests.slice(0, this.requests.indexOf(request));
    return earlier.filter(({ kind, key, isOk }) => kind === 'read' && key === request.key && isOk);
  }

  /** The write whose value a read has returned. */
  writeOf(read: Request): Request | undefined {
    return this.updatesOf(read).find(({ value, start }) => value === read.value && start <= read.end);
  }

  replacedBy(write: Request): ReadonlySet<Request> {
    let order = this.orders.get(write.key);
    if (order === undefined) {
      const ofKey = this.requests.filter(({ key }) => key === write.key);
      order = this.data === 'causal' ? causalOrder(ofKey) : orderInTime(ofKey, this.faults);
      this.orders.set(write.key, order);
    }
    return order.get(write)!;
  }

  /** Those of the updates that prove a read outdated, if it had to reflect them all. */
  missedBy(read: Request, updates: readonly Request[]): readonly Request[] {
    if (this.data === 'counter') return Number(read.value) < sumOf(updates) ? updates : [];
    const shown = this.writeOf(read);
    const isMissed = (write: Request): boolean =>
      read.value === null || (shown !== undefined && this.replacedBy(write).has(shown));
    return updates.filter(isMissed).slice(0, 1);
  }
}

export function sumOf(increments: readonly Request[]): number {
  return increments.reduce((sum, { value }) => sum + Number(value), 0);
}

/**
 * When the group had been connected for `seconds`, between `sinceMs` and the read. The time starts again with every restart,
 * since a node may have to learn again which of its writes are confirmed.
 */
export function deadlineOf(
  read: Request,
  group: readonly string[],
  sinceMs: number,
  seconds: number,
  { faults }: Facts,
): number | undefined {
  const kills = faults.during({ start: sinceMs, end: read.end }).filter(({ kind }) => kind === 'kill');
  const start = Math.max(sinceMs, ...kills.map(({ end }) => end));
  return faults.endOfCalm(group, { start, end: read.start }, 1000 * seconds);
}
