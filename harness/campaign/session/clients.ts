/**
 * The clients of a session. Each node has a few threads for a person's requests, which follow no redirect. The remaining threads
 * run the workload's own generator, as background load.
 */
import type { NodeId } from '../../base/ids.ts';
import { appendTo } from '../../checkers/graph/groups.ts';
import type { ClientPool } from '../../client/clientPool.ts';
import type { Op } from '../../contract/event.ts';
import { onThreads } from '../../generator/combinators.ts';
import {
  pending,
  type Generator,
  type GeneratorContext,
  type Invocation,
  type Step,
} from '../../generator/generator.ts';
import { stagger } from '../../generator/pace.ts';
import type { Workload, WorkloadOptions } from '../../generator/workload.ts';
import { checkedLevels } from '../../run/runnerOptions.ts';
import type { RunPlan } from '../../targets/systemUnderTest.ts';
import { choose } from '../../text/choice.ts';
import { sessionLevels } from '../../verdict/run.ts';
import { sessionWorkloads } from './requests.ts';
import { sessionLimits, type RequestMove } from './session.ts';

/** So that a read is possible while writes hang. */
const threadsPerNode = 3;
/** With fewer, workloads use only one key at a time. */
const loadThreadsMin = 4;
const loadIntervalMs = 100;

export function concurrencyFor(entrances: number): number {
  return entrances * threadsPerNode + Math.max(loadThreadsMin, entrances);
}

/** Keeps a workload's own operations, and its final reads, off the person's threads. */
export function inBackground(workload: Workload, entrances: number): Workload {
  const first = entrances * threadsPerNode;
  const concurrency = concurrencyFor(entrances) - first;
  const threads = Array.from({ length: concurrency }, (_, at) => first + at);
  const set = { threads, includes: (thread: number) => thread >= first };
  const narrowed = (options: WorkloadOptions): WorkloadOptions => ({ ...options, concurrency });
  return {
    ...workload,
    generator: (options) => onThreads(set, workload.generator(narrowed(options))),
    finalGenerator: (options, keys) => onThreads(set, workload.finalGenerator(narrowed(options), keys)),
  };
}

/** Unlike other generators it is mutable, because moves reach it from outside the run. */
export class SessionClients implements Generator {
  /**
   * The person is one client that moves between the nodes, so that session guarantees can be broken by hand. Otherwise each
   * node has its own clients: the claim may require that, and writes are concurrent only if they share no context.
   */
  readonly isRoaming: boolean;
  private readonly pool: ClientPool;
  private readonly entrances: readonly NodeId[];
  private readonly requests: (typeof sessionWorkloads)[number];
  private readonly queue: Invocation[] = [];
  private readonly busy = new Set<number>();
  private readonly eventsByKey = new Map<string | undefined, Op[]>();
  private load: Generator;
  private isLoadOn = false;
  private written = 0;

  constructor(pool: ClientPool, plan: RunPlan, entrances: readonly NodeId[]) {
    const { workload } = plan;
    const levels = checkedLevels(plan);
    this.isRoaming =
      pool.workloadOptions.sessions === 'roaming' && levels.some((level) => sessionLevels.has(level));
    this.pool = pool;
    this.entrances = entrances;
    this.requests = choose('playground workload', sessionWorkloads, workload.name);
    this.load = stagger(loadIntervalMs, workload.generator(pool.workloadOptions));
    pool.play(this);
  }

  get hasLoad(): boolean {
    return this.isLoadOn;
  }

  setLoad(isOn: boolean): void {
    this.isLoadOn = isOn;
    this.pool.play(this);
  }

  /** What the request would be; null if it is not possible now. It has no thread while all of its node's are busy. */
  invocationOf({ kind, node, key: chosen }: RequestMove): Invocation | null {
    const { entrances } = this;
    const { service } = this.pool;
    const key = this.requests.onlyKey?.(service) ?? chosen;
    const earlier = this.eventsByKey.get(key) ?? [];
    const request = this.requests[kind]?.({ key, fresh: this.written + 1, earlier, service });
    if (!request || !entrances.includes(node)) return null;
    const threads = Array.from(
      { length: threadsPerNode },
      (_, at) => at * entrances.length + (this.isRoaming ? 0 : entrances.indexOf(node)),
    );
    const thread = threads.find((one) => !this.busy.has(one));
    return { ...request, key, node, ...(thread !== undefined && { thread }) };
  }

  request(move: RequestMove): void {
    const invocation = this.invocationOf(move);
    if (invocation?.thread === undefined) return;
    if (move.kind === 'write') this.written++;
    this.busy.add(invocation.thread);
    this.queue.push(invocation);
    this.pool.play(this);
  }

  next(context: GeneratorContext): Step {
    const op = this.queue.shift();
    if (op !== undefined) return { kind: 'op', op, rest: this };
    const step = this.isLoadOn ? this.load.next(context) : undefined;
    if (step === undefined || step.kind === 'exhausted')
      return pending(this, 2 * sessionLimits.timeUs * 1000);
    this.load = step.rest;
    return { ...step, rest: this };
  }

  update(context: GeneratorContext, event: Op): Generator {
    this.load = this.load.update(context, event);
    const thread = context.threadOf(Number(event.process));
    if (!this.busy.has(thread)) return this;
    appendTo(this.eventsByKey, event.key, event);
    if (event.type !== 'invoke') this.busy.delete(thread);
    return this;
  }
}
