/**
 * Checks Δ-atomicity (Golab, Li & Shah, "Analyzing Consistency Properties for Fun and Profit", PODC 2011): every read
 * returns a value that was current at some moment between Δ before its start and its completion. Equivalently, the
 * history is linearizable if all reads start Δ earlier. Uses zones (`conflicts.ts`), so it requires unique writes.
 *
 * Precedence comes from the event order. Timestamps only provide durations. O(n log n).
 */
import { nsPerMs } from '../../contract/event.ts';
import type { Json } from '../../base/json.ts';
import type { History } from '../../history/columns/history.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { accessesOf, initialId } from '../accesses.ts';
import type { Budget, Checker } from '../checker.ts';
import { counted } from '../describe.ts';
import { budgetUsedUp, notAccesses, conclude } from '../conclude.ts';
import { storedData } from '../evidence.ts';
import { scratchOf } from '../linearizable/fast/scratch.ts';
import { noWriter } from '../writers.ts';
import { clockOf } from './clock.ts';
import { conflictOf, zonesOf } from './conflicts.ts';
import { tooStale } from './deltaWitness.ts';
import { anomalyOf } from './regularWitness.ts';
import { timelineOf } from './timeline.ts';
import { versionsByKey } from './versions.ts';
import { type Anomaly, type Verdict, unknownVerdict } from '../../contract/verdict.ts';

export interface DeltaAtomicOptions {
  /** The initial value of every key. */
  readonly initial?: Json;
}

/** Maximum number of violations to explain. */
const explainedMax = 16;
/**
 * Creates a checker that rejects reads of a value that was overwritten more than `deltaMs` before the read started.
 */
export function deltaAtomic(
  deltaMs: number,
  spec: SequentialSpec,
  options: DeltaAtomicOptions = {},
): Checker {
  return {
    name: `delta-atomic-${deltaMs}ms`,
    meaning: `reads are at most ${deltaMs} ms stale (${spec.name})`,
    evidence: storedData,
    check: (history, budget) => check(history, budget, spec, { initial: options.initial ?? null, deltaMs }),
  };
}

function check(
  history: History,
  budget: Budget,
  spec: SequentialSpec,
  { initial, deltaMs }: { readonly initial: Json; readonly deltaMs: number },
): Verdict {
  const accesses = accessesOf(history, spec);
  if (!accesses) return unknownVerdict(notAccesses);
  const slack = { readsNs: deltaMs * nsPerMs, writesNs: 0 };
  const clock = clockOf(history.events);
  const timeline = timelineOf(accesses, history.length);
  const anomalies: Anomaly[] = [];
  const stats = { keys: 0, violatedKeys: 0, undecidedKeys: 0 };
  const report = (explain: () => Anomaly): void => {
    if (stats.violatedKeys++ < explainedMax) anomalies.push(explain());
  };
  for (const [, versions] of versionsByKey(accesses, initialId(history, spec, initial))) {
    stats.keys++;
    const [unexplained] = versions.unexplained;
    if (unexplained)
      report(() =>
        anomalyOf(accesses, { read: unexplained.read, source: unexplained.writer, replaced: noWriter }),
      );
    else if (versions.ambiguity !== undefined) stats.undecidedKeys++;
    else {
      const zones = zonesOf(versions, clock, scratchOf(history.events).atEvent);
      const conflict = conflictOf(zones, slack);
      if (conflict) report(() => tooStale({ accesses, timeline, zones }, conflict, slack));
    }
    if (!budget.spend(0)) return conclude(anomalies, stats, budgetUsedUp);
  }
  return conclude(anomalies, stats, stats.undecidedKeys > 0 ? reasonOf(stats.undecidedKeys) : undefined);
}

function reasonOf(unknownKeys: number): string {
  return `${counted(unknownKeys, 'key')} could not be checked: this check needs unique writes and no cas`;
}
