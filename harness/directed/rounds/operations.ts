/** Takes single reads and writes from a workload's generator, whenever a round asks for one. */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { Op } from '../../contract/event.ts';
import {
  mapRest,
  pending,
  type Generator,
  type GeneratorContext,
  type Invocation,
  type Step,
} from '../../generator/generator.ts';
import { exhausted } from '../../generator/leaves.ts';
import { specOfWorkload, type Workload } from '../../generator/workload.ts';
import type { DirectedRun } from '../../run/director.ts';

export interface Order {
  readonly node: NodeId;
  /** If the workload has no such operation just now, another is taken. */
  readonly suits: (invocation: Invocation) => boolean;
  readonly timeoutMs: number;
  readonly prng: Prng;
}

/** Generators are values, so one can be asked repeatedly until its operation suits. */
const drawsMax = 12;

/** Unlike other generators it is mutable, so each run needs its own. */
export class Operations implements Generator {
  /** The workload, with this in place of its generator. */
  readonly workload: Workload;
  private generator = exhausted;
  private order: (Order & { readonly isOwn: (thread: number) => boolean }) | undefined;
  private isReleased = false;
  private readonly observers: readonly string[];
  /** The invocation in flight of each process. */
  private readonly open = new Map<Op['process'], Op>();
  private readonly succeeded = new WeakSet<Op>();
  private latest: Op | undefined;
  /** Whether each kind of operation that was tried has ever succeeded. */
  private readonly successes = new Map<string, boolean>();

  constructor(workload: Workload) {
    this.observers = specOfWorkload(workload)?.observers ?? [];
    this.workload = {
      ...workload,
      generator: (options) => {
        // So few operations meet only if they share a key, as those of a single client do.
        this.generator = workload.generator({ ...options, concurrency: 1 });
        return this;
      },
    };
  }

  readonly isRead = ({ f }: Invocation): boolean => this.observers.includes(f);
  readonly isUpdate = (invocation: Invocation): boolean => !this.isRead(invocation);
  /** After a lost write, a compare-and-set mostly mismatches and changes nothing. */
  readonly isWrite = (invocation: Invocation): boolean => this.isUpdate(invocation) && invocation.f !== 'cas';

  get unsuccessful(): readonly string[] {
    return [...this.successes].filter(([, hasSucceeded]) => !hasSucceeded).map(([f]) => f);
  }

  isOpen(invocation: Op | undefined): boolean {
    return invocation !== undefined && this.open.get(invocation.process) === invocation;
  }

  hasSucceeded(invocation: Op): boolean {
    return this.succeeded.has(invocation);
  }

  /** Returns undefined if the node's clients are all busy, or the workload is waiting. */
  invoke({ clients, entrances, port }: DirectedRun, order: Order): Op | undefined {
    const before = this.latest;
    // Sessions stay with one node, so each node has threads of its own.
    this.order = { ...order, isOwn: (thread) => entrances[thread % entrances.length] === order.node };
    clients.dispatch(port.nowNs);
    this.order = undefined;
    return this.latest === before ? undefined : this.latest;
  }

  /** From now on the workload goes on by itself. */
  release(): void {
    this.isReleased = true;
  }

  next(context: GeneratorContext): Step {
    const step = this.isReleased ? this.generator.next(context) : this.ordered(context);
    return mapRest(step, (rest) => {
      this.generator = rest;
      return this;
    });
  }

  update(context: GeneratorContext, event: Op): Generator {
    this.generator = this.generator.update(context, event);
    this.successes.set(event.f, event.type === 'ok' || this.successes.get(event.f) === true);
    const invocation = this.open.get(event.process);
    if (event.type === 'ok' && invocation !== undefined) this.succeeded.add(invocation);
    if (event.type === 'invoke') {
      this.open.set(event.process, event);
      this.latest = event;
    } else this.open.delete(event.process);
    return this;
  }

  /** It is never pending beyond the present, so that the next order is seen at once. */
  private ordered(context: GeneratorContext): Step {
    const { order, generator } = this;
    this.order = undefined;
    const free = order === undefined ? [] : context.free.filter(order.isOwn);
    if (order === undefined || free.length === 0) return pending(generator, context.timeNs);
    const { node, timeoutMs, prng, suits } = order;
    const own = { ...context, free, prng };
    let step = generator.next(own);
    for (let draws = 1; draws < drawsMax && step.kind === 'op' && !suits(step.op); draws++)
      step = generator.next(own);
    if (step.kind !== 'op') return pending(step.kind === 'pending' ? step.rest : generator, context.timeNs);
    return { ...step, op: { thread: free[0]!, node, timeoutMs, ...step.op } };
  }
}
