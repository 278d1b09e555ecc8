/** Code shared by the models that converge by periodic anti-entropy: causal, crdt and eventual. */
import { Core } from './core.ts';
import type { OptionSpec } from '../../harness/contract/system.ts';
import type { ConvergenceTiming } from '../../harness/contract/claim.ts';
import { Outbox } from './outbox.ts';
import type { Prng } from '../../harness/base/prng.ts';
import type { Effects, NodeEvent, Now, Protocol } from './protocol.ts';
import type { Json } from '../../harness/base/json.ts';

export const syncIntervalOption = {
  name: 'syncInterval',
  type: 'number',
  unit: 'ms',
  min: 10,
  max: 600_000,
  default: 500,
  vary: [50, 200],
  meaning: 'time between anti-entropy rounds',
} as const satisfies OptionSpec;

/** A message into a partition times out after a second (nodes/host/carrier.ts), so shorter intervals gain nothing. */
export function gossipConvergence(intervalMs: number): ConvergenceTiming {
  return { intervalMs: Math.max(intervalMs, 500), deadlineMs: Math.max(10 * intervalMs, 10_000) };
}

/**
 * Hosts reject bodies nested more than 100 levels deep (nodes/host/jsonBounds.ts), and `/sync` nests a value deeper
 * than a client's write does. The margin ensures that a value accepted by one node can reach the others.
 */
const valueDepthMax = 90;

export function isTooDeep(value: Json, depthLeft = valueDepthMax): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depthLeft === 0 || Object.values(value).some((item: Json) => isTooDeep(item, depthLeft - 1));
}

export const tooDeep = {
  type: 'malformed',
  why: `a value is nested more than ${valueDepthMax} levels deep`,
} as const;

/** A core that starts an anti-entropy round on its `sync` timer, every `syncInterval` milliseconds. */
export abstract class GossipCore<P extends Protocol> extends Core<P, { now: Now; readonly out: Outbox<P> }> {
  protected abstract readonly options: { readonly syncInterval: number };
  protected readonly out = this.state.out;
  /** Whether the current step is the first of this incarnation. */
  protected isFirst = false;
  private readonly prng: Prng;

  constructor(prng: Prng) {
    super({ now: { monotonicMs: 0, wallMs: 0 }, out: new Outbox<P>() });
    this.prng = prng;
  }

  override step(event: NodeEvent<P>, now: Now): Effects<P> {
    this.isFirst = event.kind === 'start';
    this.startStep();
    return super.step(event, now);
  }

  /** The first round comes at a random time, so that nodes that start together do not sync in lockstep. */
  protected onStart(): void {
    this.out.setTimer('sync', this.prng.int(1, this.options.syncInterval + 1));
  }

  /** A core with other timers overrides this and delegates `sync` to it. */
  protected onTimeout(_timer: P['timer']): void {
    this.startSync();
    this.out.setTimer('sync', this.options.syncInterval);
  }

  /** Clears the per-step fields of `status`. */
  protected abstract startStep(): void;
  protected abstract startSync(): void;
}
