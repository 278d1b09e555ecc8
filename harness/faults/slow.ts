/** Slow links: added latency and jitter, and sometimes limited bandwidth. Messages stay in order, unless `from` and `to` list nodes. */
import type { Fault } from './fault.ts';
import { randomTarget, linkEffect } from './linkFault.ts';
import { numberOf } from './targets.ts';

export const slow: Fault = {
  name: 'slow',
  meaning: 'adds latency and jitter to links, and sometimes limits their bandwidth',
  kind: 'poor-links',
  evidence: ['link-slowed', 'links-used'],
  simulated: 'often',
  plot: { color: '#8d96a3', label: 'slow' },
  lasts: { min: 0.4, max: 0.9 },
  defaults: { delayMs: 100, jitterMs: 0, bytesPerSecond: null },
  generate: (prng, { aim }) => ({
    target: randomTarget(prng, aim),
    // A round trip over slow links usually stays below an election timeout.
    delayMs: prng.int(5, 80),
    jitterMs: prng.int(0, 80),
    // Enough for heartbeats, but not for replicating a busy log.
    bytesPerSecond: prng.chance(1 / 3) ? prng.int(32, 512) * 1024 : null,
  }),
  varyBrief: (prng, given) => ({
    delayMs: prng.int(100, 400),
    jitterMs: 'delayMs' in given ? 0 : prng.int(0, 80),
    bytesPerSecond: null,
  }),
  effect: (params, view, prng) => {
    const delayMs = numberOf(params, 'delayMs', 0, 60_000);
    const isOvertaken = Array.isArray(params['from']) && Array.isArray(params['to']);
    return linkEffect(params, view, prng, {
      ...(isOvertaken && { isOvertaken }),
      delayMs,
      jitterMs: numberOf(params, 'jitterMs', 0, 60_000),
      bytesPerSecond:
        params['bytesPerSecond'] === null
          ? null
          : numberOf(params, 'bytesPerSecond', 1, Number.MAX_SAFE_INTEGER),
    });
  },
};
