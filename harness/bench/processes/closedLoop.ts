/**
 * So many clients that each ask again as soon as they are answered: autocannon. Its own histogram counts whole
 * milliseconds, and its correction for coordinated omission takes seconds for milliseconds, so neither is used: every
 * answer is counted here.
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

export interface ClosedLoop {
  /** Where the nodes listen; connections go to them in turn. */
  readonly urls: readonly string[];
  readonly profile: ApiProfile;
  readonly clients: number;
  /** Not counted, before the rest is: connections open, code gets warm. */
  readonly warmUpMs: number;
  readonly countedMs: number;
  /** What is asked next. */
  readonly draw: () => Action;
  readonly signal: AbortSignal;
}

export type ClosedLoopResult = Capacity['steps'][number];

/** A request that takes longer counts as an error. */
const timeoutSeconds = 2;

export async function runClosedLoop(loop: ClosedLoop): Promise<ClosedLoopResult> {
  const { urls, clients, warmUpMs, countedMs, signal } = loop;
  const latencies = new LatencyHistogram();
  let errors = 0;
  // Autocannon passes the body of a response to one callback, and its duration to another immediately afterwards.
  let isOk = false;
  const startMs = performance.now() + warmUpMs;
  const endMs = startMs + countedMs;
  const isCounted = (): boolean => {
    const nowMs = performance.now();
    return nowMs >= startMs && nowMs < endMs;
  };
  const finished = new Promise<void>((resolve, reject) => {
    const instance = autocannon(
      {
        // The types know one only; autocannon takes a list, and gives its connections to them in turn.
        url: urls as unknown as string,
        connections: clients,
        duration: (warmUpMs + countedMs) / 1000,
        sampleInt: 50,
        timeout: timeoutSeconds,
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
      if (!isCounted()) return;
      if (isOk) latencies.record(ms);
      else errors++;
    });
    instance.on('reqError', () => {
      if (isCounted()) errors++;
    });
  });
  await finished;
  return {
    clients,
    perSecond: (latencies.count * 1000) / countedMs,
    ...percentilesAt(latencies, ['p50', 'p99']),
    errors,
  };
}

/**
 * Each request is drawn when it is sent. What answers ask clients to give back is given back, or a store that keeps
 * concurrent values would pile them up.
 */
function requestsOf(
  { profile, draw }: Pick<ClosedLoop, 'profile' | 'draw'>,
  onResult: (isOk: boolean) => void,
): autocannon.Request {
  const contexts = new Contexts(profile);
  return {
    setupRequest: (request, context) => {
      const action = draw();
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
      const answer = outcomeOf({ status, body: text }, '');
      const isOk = attemptOutcome(profile, action, answer).kind === 'ok';
      if (isOk && answer.kind === 'answer' && answer.body !== undefined) contexts.learn(key, answer.body);
      onResult(isOk);
    },
  };
}
