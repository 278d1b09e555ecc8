/** Sends single writes and reads to a running program, and judges the responses as the clients of a run do. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../base/ids.ts';
import type { Json } from '../base/json.ts';
import { attemptOutcome, type AttemptOutcome } from '../client/outcome.ts';
import { toWire } from '../client/profile.ts';
import type { Action } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import { Interrupted } from '../contract/exit.ts';
import type { Exchanges, WireOutcome } from '../contract/runtime.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { NodeClient } from '../runtime/process/nodeClient.ts';
import type { RunningCluster } from '../targets/systemUnderTest.ts';
import { message } from '../contract/messages/index.ts';

export interface Probe {
  readonly node: NodeId;
  readonly action: Action;
  readonly request: WireRequest;
  readonly response: WireOutcome;
  readonly outcome: AttemptOutcome;
  readonly tookMs: number;
}

export function statusOf({ response }: Probe): number | string {
  return response.kind === 'answer' ? response.status : response.kind;
}

export function lacksRoute(probe: Probe): boolean {
  return [404, 405, 501].includes(Number(statusOf(probe)));
}

/** Several times a client's default, so that a slow program is measured and not mistaken for a mute one. */
const timeoutMs = 5000;
const pollMs = 100;
const counterKey = 'probe';

export class Prober {
  /** The processes that clients talk to. */
  readonly entrances: readonly NodeId[];
  private readonly cluster: RunningCluster;
  private readonly client: NodeClient;
  private readonly signal: AbortSignal;
  private count = 0;

  constructor(
    cluster: RunningCluster,
    client: NodeClient,
    entrances: readonly NodeId[],
    signal: AbortSignal,
  ) {
    this.cluster = cluster;
    this.client = client;
    this.entrances = entrances;
    this.signal = signal;
  }

  /** A key that no earlier request used, and that does not contain a value. */
  newKey(): string {
    return `probe${++this.count}`;
  }

  /** A value that no earlier request used, and that no response contains by chance. */
  newValue(): number {
    return 7_310_000 + 7 * ++this.count;
  }

  write(profile: ApiProfile, node: NodeId, key: string, value: number): Promise<Probe> {
    return this.send(profile, node, { kind: 'write', key, value });
  }

  read(profile: ApiProfile, node: NodeId, key: string): Promise<Probe> {
    return this.send(profile, node, { kind: 'read', key });
  }

  /** Undefined if the read failed. */
  async valueAt(profile: ApiProfile, node: NodeId, key: string): Promise<Json | undefined> {
    const { outcome } = await this.read(profile, node, key);
    return outcome.kind === 'ok' ? outcome.result : undefined;
  }

  increment(profile: ApiProfile, node: NodeId): Promise<Probe> {
    return this.send(profile, node, { kind: 'increment', key: counterKey, amount: 1 });
  }

  /** Undefined if the read failed. A counter that does not exist is 0. */
  async countAt(profile: ApiProfile, node: NodeId): Promise<number | undefined> {
    const { outcome } = await this.send(profile, node, { kind: 'count', key: counterKey });
    return outcome.kind === 'ok' ? Number(outcome.result) : undefined;
  }

  /** Repeats `attempt` until it holds, and returns whether it did within the limit. */
  async eventually(limitMs: number, attempt: () => Promise<boolean>): Promise<boolean> {
    for (const endMs = performance.now() + limitMs; !(await attempt()); await sleep(pollMs))
      if (performance.now() > endMs) return false;
    return true;
  }

  /** Ends early if the trial is interrupted. */
  async play(exchanges: Exchanges): Promise<void> {
    for (let step = exchanges.next([]); !step.done && !this.signal.aborted;) {
      if (step.value === null) await sleep(pollMs);
      const sent = (step.value ?? []).map(({ node, request }) =>
        this.client.send(this.cluster.endpoint(node), request, timeoutMs),
      );
      step = exchanges.next(await Promise.all(sent));
    }
  }

  /** Throws Interrupted. */
  async send(profile: ApiProfile, node: NodeId, action: Action): Promise<Probe> {
    if (this.signal.aborted) throw new Interrupted(message('init.interrupted'));
    // A request of the wrong shape may have crashed it.
    if (this.cluster.isDown(node)) await this.cluster.perform([{ kind: 'start', node }]);
    const request = toWire(profile, action);
    const startMs = performance.now();
    const response = await this.client.send(this.cluster.endpoint(node), request, timeoutMs);
    const tookMs = performance.now() - startMs;
    return {
      node,
      action,
      request,
      response,
      tookMs,
      outcome: attemptOutcome(profile, action, response, true),
    };
  }
}
