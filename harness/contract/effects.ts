/** What actions do to a cluster. A run counts the effects that it orders, and a runtime those that it brings about. */
import { assertNever } from '../base/assert.ts';
import type { Effect, EffectCounts } from './evidence.ts';
import type { ClusterAction, LinkRule } from './runtime.ts';

export class EffectCounter {
  private readonly totals: Partial<Record<Effect, number>> = {};

  get counts(): EffectCounts {
    return { ...this.totals };
  }

  add(action: ClusterAction): void {
    for (const effect of effectsOf(action)) this.totals[effect] = (this.totals[effect] ?? 0) + 1;
  }
}

/** A runtime counts these once a call has failed or a file has changed. */
const troubleEffects = {
  error: ['call-failed'],
  full: ['space-exhausted'],
  corrupt: ['data-corrupted'],
  over: [],
} as const;

/** Empty for an action that ends a fault, and for a user's own code. */
export function effectsOf(action: ClusterAction): readonly Effect[] {
  switch (action.kind) {
    case 'kill':
      return action.damage === undefined ? ['node-down'] : ['power-lost'];
    case 'stop':
    case 'discard':
      return ['node-down'];
    case 'pause':
      return ['node-paused'];
    case 'clock':
      return action.offsetMs === 0 ? [] : ['clock-shifted'];
    case 'disk':
      return troubleEffects[action.trouble?.kind ?? 'over'];
    case 'link':
      return effectsOfRule(action.rule);
    case 'start':
    case 'create':
    case 'resume':
    case 'custom':
      return [];
    default:
      return assertNever(action);
  }
}

function effectsOfRule(rule: LinkRule): readonly Effect[] {
  const effects: Effect[] = [];
  if (rule.mode !== 'pass') effects.push('link-cut');
  if (rule.delayMs > 0 || rule.jitterMs > 0 || rule.bytesPerSecond !== null) effects.push('link-slowed');
  if (rule.resetRatio > 0 || rule.duplicateRatio > 0) effects.push('link-flaky');
  return effects;
}
