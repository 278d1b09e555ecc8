/** The timeouts with which a subject was measured, for its results. */
import type { Timing } from '../contract/bench.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { clientTimeoutMs, lengthenedTimeouts, roundTripOf } from '../latency/timeouts.ts';
import { usualTimeoutMs } from './load/loadPlan.ts';
import type { BenchSystem } from './system.ts';

export function timingOf({ derived, network }: BenchSystem): Timing {
  return { options: derived, clientTimeoutMs: clientTimeoutMs(roundTripOf(network), usualTimeoutMs) };
}

/** A sentence for each timeout of a reference model that the user has set too short for the network. */
export function shortTimeoutsOf({ target, model, subject, network }: BenchSystem): readonly Phrase[] {
  if (target.isSimulatable !== true) return [];
  return Object.entries(lengthenedTimeouts(model.name, subject.options, roundTripOf(network))).map(
    ([name, ms]) => message('bench-timeout-too-short', { name, given: subject.options[name]!, ms }),
  );
}
