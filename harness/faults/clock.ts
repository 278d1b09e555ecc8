/**
 * Clock skew. Wall clocks jump forwards or backwards by milliseconds to minutes, or drift in small steps, and jump
 * back when the fault ends, as after a resync. Monotonic clocks are left alone, since real machines never step them.
 * When all nodes are targeted, each gets its own offset, because a common offset would not change any ordering.
 */
import type { NodeId } from '../base/ids.ts';
import type { Prng } from '../base/prng.ts';
import type { Fault, FaultEffect } from './fault.ts';
import {
  choiceOf,
  namedNodes,
  numberOf,
  pickWeighted,
  resolveTarget,
  targets,
  type Target,
} from './targets.ts';

/** Skewing a majority by the same amount is like skewing the remaining minority, so it has a low weight. */
const weights: Readonly<Record<Target, number>> = { one: 3, minority: 2, majority: 1, all: 2, leader: 2 };

/** From the lag of a busy machine to a gross misconfiguration. */
const jumpsMs = [20, 100, 500, 2_000, 10_000, 60_000] as const;
/**
 * If replicas sync less often than this, jumps are scaled up and drift is disabled: skew below the sync interval does
 * not reorder the versions that meet.
 */
const exchangeBaselineMs = 500;
const jumpDefaultMs = 10_000;
const offsetMsMax = 1e9;

/** The interval and size of drift steps: 2% to 50% of elapsed time. */
const driftEveryMs = 250;
const driftStepsMs = [5, 25, 125] as const;

export const clock: Fault = {
  name: 'clock',
  meaning: 'wall clocks drift, or jump forwards or backwards; monotonic clocks are unaffected',
  kind: 'clocks',
  evidence: ['clock-shifted'],
  simulated: 'seldom',
  plot: { color: '#00798c', label: 'clock' },
  lasts: { min: 0.4, max: 1 },
  generate: (prng, { aim, exchangeMs = 0 }) => {
    const target = pickWeighted(prng, weights);
    const sign = prng.chance(0.5) ? 1 : -1;
    const scale = Math.max(1, exchangeMs / exchangeBaselineMs);
    const jumpMs = sign * Math.round(prng.pick(jumpsMs) * (0.5 + prng.next()) * scale);
    const stepMs = sign * prng.pick(driftStepsMs);
    const isDrift = prng.chance(0.3) && scale === 1;
    return { target: aim ?? target, offsetMs: isDrift ? 0 : jumpMs, driftMs: isDrift ? stepMs : 0 };
  },
  varyBrief: (_, given) => ('offsetMs' in given || 'driftMs' in given ? { offsetMs: 0, driftMs: 0 } : {}),
  effect: (params, view, prng) => {
    const given = { offsetMs: 'driftMs' in params ? 0 : jumpDefaultMs, ...params };
    const offsetMs = numberOf(given, 'offsetMs', -offsetMsMax, offsetMsMax);
    const driftMs = 'driftMs' in params ? numberOf(params, 'driftMs', -driftEveryMs, driftEveryMs) : 0;
    const named = namedNodes(params, view);
    const target = named === null ? choiceOf(params, 'target', targets) : 'named';
    const nodes = target === 'named' ? (named ?? []) : resolveTarget(target, view, prng);
    if ('unavailable' in nodes) return nodes;
    const clocks = nodes.map((node) => {
      const factor = target === 'all' ? randomFactor(prng) : 1;
      return { node, offsetMs: scaled(offsetMs, factor), driftMs: scaled(driftMs, factor) };
    });
    return { clocks, resolved: { target, nodes, mode: modeOf(driftMs), clocks: describeClocks(clocks) } };
  },
};

/** A random factor between −1 and 1, with a magnitude of at least 0.1. */
function randomFactor(prng: Prng): number {
  return (prng.chance(0.5) ? 1 : -1) * (0.1 + 0.9 * prng.next());
}

/** Rounds away from zero to whole milliseconds. */
function scaled(ms: number, factor: number): number {
  if (ms === 0) return 0;
  return Math.sign(ms * factor) * Math.ceil(Math.abs(ms * factor));
}

function modeOf(driftMs: number): 'drift' | 'jump' {
  return driftMs === 0 ? 'jump' : 'drift';
}

function describeClocks(clocks: NonNullable<FaultEffect['clocks']>): Record<NodeId, string> {
  return Object.fromEntries(
    clocks.map(({ node, offsetMs, driftMs }) => [
      node,
      driftMs === 0 ? signed(offsetMs) : `${signed(driftMs)} every ${driftEveryMs} ms`,
    ]),
  );
}

function signed(ms: number): string {
  return `${ms < 0 ? '−' : '+'}${Math.abs(ms)} ms`;
}

/** The effect `elapsedMs` after its start, with drift applied. */
export function drifted(effect: FaultEffect, elapsedMs: number): FaultEffect {
  if (effect.clocks === undefined) return effect;
  const steps = Math.floor(elapsedMs / driftEveryMs) + 1;
  const clocks = effect.clocks.map(({ node, offsetMs, driftMs }) => ({
    node,
    offsetMs: offsetMs + (driftMs === 0 ? 0 : steps * driftMs),
    driftMs,
  }));
  return { ...effect, clocks };
}

/** The time of the next drift step, relative to the effect's start; Infinity if no clock drifts. */
export function nextDriftMs(effect: FaultEffect, elapsedMs: number): number {
  if (effect.clocks?.some(({ driftMs }) => driftMs !== 0) !== true) return Infinity;
  return (Math.floor(elapsedMs / driftEveryMs) + 1) * driftEveryMs;
}
