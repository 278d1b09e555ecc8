/**
 * A closed loop driven by autocannon. Its histogram has a resolution of one millisecond, and its correction for
 * coordinated omission confuses seconds with milliseconds, so neither is used: every response is recorded here.
 */
import autocannon from 'autocannon';
import type { Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { Capacity } from '../../contract/bench.ts';
import { HarnessError, Interrupted } from '../../contract/exit.ts';
import { Contexts } from '../../client/contexts.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { toWire } from '../../client/profile.ts';
import { outcomeOf } from '../../runtime/process/httpClient.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import { percentilesAt } from '../statistics/percentiles.ts';
import { usualTimeoutMs } from '../load/loadPlan.ts';

export interface ClosedLoop {
  /** Node addresses. Connections are distributed round-robin. */
  readonly urls: readonly string[];
  readonly profile: ApiProfile;
  readonly clients: number;
  /** Not measured: time to open connections and warm up the code. */
  readonly warmUpMs: number;
  readonly measuredMs: number;
  /** A request that takes longer counts as an error. */
  readonly timeoutMs?: number;
  /** Generates the next request. */
  readonly sample: () => Action;
  readonly signal: AbortSignal;
}

export type ClosedLoopResult = Capacity['steps'][number];

export async function runClosedLoop(loop: ClosedLoop): Promise<ClosedLoopResult> {
  const { urls, clients, warmUpMs, measuredMs, signal, timeoutMs = usualTimeoutMs } = loop;
  const latencies = new LatencyHistogram();
  let errors = 0;
  // Autocannon passes the body of a response to one callback, and its duration to another immediately afterwards.
  let isOk = false;
  const startMs = performance.now() + warmUpMs;
  const endMs = startMs + measuredMs;
  const isMeasuring = (): boolean => {
    const nowMs = performance.now();
    return nowMs >= startMs && nowMs < endMs;
  };
  const finished = new Promise<void>((resolve, reject) => {
    const instance = autocannon(
      {
        // The type declarations allow only one URL, but autocannon accepts a list and distributes connections
        // round-robin.
        url: urls as unknown as string,
        connections: clients,
        duration: (warmUpMs + measuredMs) / 1000,
        sampleInt: 50,
        timeout: timeoutMs / 1000,
        requests: [requestsOf(loop, (succeeded) => (isOk = succeeded))],
      },
      (error: Error | null) => {
        signal.removeEventListener('abort', stop);
        if (signal.aborted) reject(new Interrupted('interrupted while measuring throughput'));
        else if (error) reject(new HarnessError(`autocannon failed: ${error.message}`));
        else resolve();
      },
    );
    const stop = (): void => instance.stop();
    signal.addEventListener('abort', stop);
    instance.on('response', (_client, _status, _bytes, ms) => {
      if (!isMeasuring()) return;
      if (isOk) latencies.record(ms);
      else errors++;
    });
    instance.on('reqError', () => {
      if (isMeasuring()) errors++;
    });
  });
  await finished;
  return {
    clients,
    perSecond: (latencies.count * 1000) / measuredMs,
    ...percentilesAt(latencies, ['p50', 'p99']),
    count: latencies.count,
    errors,
  };
}

/**
 * Generates each request when it is sent. Causal contexts from responses are sent back, or a store that keeps
 * concurrent values would accumulate siblings.
 */
function requestsOf(
  { profile, sample }: Pick<ClosedLoop, 'profile' | 'sample'>,
  onResult: (isOk: boolean) => void,
): autocannon.Request {
  const contexts = new Contexts(profile);
  return {
    setupRequest: (request, context) => {
      const action = sample();
      const key = 'key' in action ? action.key : '';
      Object.assign(context, { key, action });
      const { method, path, body } = toWire(profile, action, undefined, contexts.of(0, key));
      const headers = { 'content-type': 'application/json' };
      return body === undefined
        ? { ...request, method, path, body: '', headers: {} }
        : { ...request, method, path, body: JSON.stringify(body), headers };
    },
    onResponse: (status: number, text: string, context: object) => {
      const { key, action } = context as { readonly key: string; readonly action: Action };
      const outcome = outcomeOf({ status, body: text }, '');
      const isOk = attemptOutcome(profile, action, outcome).kind === 'ok';
      if (isOk && outcome.kind === 'answer' && outcome.body !== undefined) contexts.learn(key, outcome.body);
      onResult(isOk);
    },
  };
}
