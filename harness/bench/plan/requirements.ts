/** Reads the flags that say what a recommendation has to meet. Throws UsageError. */
import type { BenchRequirements } from '../../contract/bench.ts';
import { UsageError } from '../../contract/exit.ts';
import { guarantees } from '../../contract/guarantee.ts';
import type { NetworkLatency } from '../../contract/latency.ts';
import { quoted } from '../../latency/measured.ts';
import { regionsOf } from '../../latency/networks.ts';
import { choose } from '../../text/choice.ts';
import type { BenchConfig } from '../config.ts';
import { message } from '../../contract/messages/index.ts';

const levels = [...guarantees, 'none' as const].map((name) => ({ name }));

export function requirementsIn(config: BenchConfig, network: NetworkLatency): BenchRequirements {
  const { guarantee, surviveNodes, surviveRegions, surviveDisks, availability, maxLatency } = config;
  if ((surviveRegions ?? 0) > 0 && regionsOf(network).length === 0)
    throw new UsageError(message('bench-no-regions-to-lose'));
  return {
    ...(guarantee !== undefined && { guarantee: choose('guarantee', levels, guarantee).name }),
    ...(surviveNodes !== undefined && { failures: surviveNodes }),
    ...(surviveRegions !== undefined && { lostRegions: surviveRegions }),
    ...(surviveDisks !== undefined && { lostDisks: surviveDisks }),
    ...(availability !== undefined && { nines: ninesIn(availability) }),
    ...(maxLatency !== undefined && { latencyMs: millisecondsIn(maxLatency) }),
  };
}

/** `80%`, `80` and `0.8` are the same. NaN for anything else, and for a bare 1, which could be either. */
export function shareIn(text: string): number {
  const [, amount, percent] = /^\s*(\d+\.?\d*|\.\d+)\s*(%)?\s*$/.exec(text) ?? [];
  if (percent === undefined && Number(amount) === 1) return NaN;
  return percent === undefined && Number(amount) < 1 ? Number(amount) : Number(`${amount}e-2`);
}

function ninesIn(text: string): number {
  const share = shareIn(text);
  // A small number is more likely a count of nines.
  if (!(share >= 0.5 && share < 1))
    throw new UsageError(message('bench-bad-availability', { text: quoted(text) }));
  const down = Number((1 - share).toFixed(15));
  return Number((-Math.log10(Math.max(down, 1e-15))).toPrecision(12));
}

function millisecondsIn(text: string): number {
  const [, amount, unit] = /^\s*([\d.]+)\s*(ms|s)\s*$/.exec(text) ?? [];
  const ms = Number(`${amount}e${unit === 's' ? 3 : 0}`);
  if (ms > 0 && Number.isFinite(ms)) return ms;
  throw new UsageError(message('bench-bad-latency', { text: quoted(text) }));
}
