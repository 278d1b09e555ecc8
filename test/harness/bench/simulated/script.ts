/** Drives a simulated cluster step by step: a generator yields requests, faults and pauses, and gets their outcomes. */
import type { NodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { ReferenceSystem } from '../../../../harness/bench/system.ts';
import { attemptOutcome } from '../../../../harness/client/outcome.ts';
import { toWire } from '../../../../harness/client/profile.ts';
import { apiProfileOf } from '../../../../harness/client/profiles/index.ts';
import type { Action } from '../../../../harness/contract/action.ts';
import { rosterOf } from '../../../../harness/contract/roster.ts';
import type { ClusterAction, Command, Report } from '../../../../harness/contract/runtime.ts';
import { quietPersonality } from '../../../../harness/simulator/personality.ts';
import { simulate } from '../../../../harness/simulator/simulation.ts';

type Step =
  | { readonly send: Action; readonly to: NodeId }
  | { readonly perform: readonly ClusterAction[] }
  | { readonly waitMs: number };

/** A request that succeeds yields its result. Everything else yields null. */
export type Script<T> = Generator<Step, T, { readonly result: unknown } | null>;

export function runScript<T>({ model, config }: ReferenceSystem, script: Script<T>): T {
  const { options } = config;
  const profile = apiProfileOf(model, options);
  let current: IteratorResult<Step, T> | undefined;
  let id = 0;
  const answerTo = (report: Report): { readonly result: unknown } | null => {
    if (report.kind !== 'outcome' || current?.done !== false || !('send' in current.value)) return null;
    const outcome = attemptOutcome(profile, current.value.send, report.outcome, true);
    return outcome.kind === 'ok' ? outcome : null;
  };
  const on = (report: Report, nowNs: number): readonly Command[] => {
    if (current?.done || !['start', 'wake', 'outcome', 'performed'].includes(report.kind)) return [];
    current = script.next(answerTo(report));
    if (current.done) return [{ kind: 'finish' }];
    const step = current.value;
    if ('waitMs' in step) return [{ kind: 'wake', atNs: nowNs + step.waitMs * 1e6 }];
    if ('perform' in step) return [{ kind: 'perform', id: ++id, actions: step.perform }];
    return [{ kind: 'send', id: ++id, node: step.to, request: toWire(profile, step.send), timeoutMs: 1000 }];
  };
  const { failure } = simulate({
    model,
    options,
    bug: null,
    nodes: rosterOf(model, options, config.nodes).nodes,
    personality: quietPersonality,
    run: { on },
    prng: createPrng(config.seed),
    limitMs: 600_000,
    isUnmonitored: true,
  });
  if (!current?.done) throw new Error(`the script did not finish: ${failure?.explanation}`);
  return current.value;
}
