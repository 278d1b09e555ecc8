/**
 * Names the source of a value that only Ordeal's probes wrote. They are not part of the history, so a checker finds that nothing
 * wrote it. The violation stands, since the probes have keys of their own: the system has mixed up two keys.
 */
import type { Json } from '../base/json.ts';
import type { ProbeWrites } from '../contract/evidence.ts';
import { inEnglish, message, phraseOf } from '../contract/messages/index.ts';
import type { Anomaly, Verdict } from '../contract/verdict.ts';
import type { History } from '../history/columns/history.ts';

export function withProbeValues(
  checkers: ReadonlyMap<string, Verdict>,
  history: History,
  probes: readonly ProbeWrites[] = [],
): ReadonlyMap<string, Verdict> {
  const named = new Map(checkers);
  for (const [name, verdict] of checkers) {
    if (verdict.valid !== false || probes.length === 0) continue;
    named.set(name, {
      ...verdict,
      anomalies: verdict.anomalies.map((one) => withSource(one, history, probes)),
    });
  }
  return named;
}

function withSource(anomaly: Anomaly, history: History, probes: readonly ProbeWrites[]): Anomaly {
  const returned = anomaly.ops.map((index) => history.op(index)).filter(({ type }) => type === 'ok');
  for (const value of returned.flatMap((op) => integersIn(op.value))) {
    const probe = probes.find(({ first, last }) => first <= value && value <= last);
    if (probe === undefined || isInRequest(history, value)) continue;
    const accusation = phraseOf(anomaly, anomaly.explanation);
    const text = message('with-probe-value', { accusation, value: String(value), key: probe.key });
    return { ...anomaly, explanation: inEnglish(text), coded: [text], probeKey: probe.key };
  }
  return anomaly;
}

/** A user's workload may use any number. */
function isInRequest(history: History, value: number): boolean {
  for (const op of history.ops())
    if (op.type === 'invoke' && integersIn(op.value).includes(value)) return true;
  return false;
}

function integersIn(value: Json | undefined): readonly number[] {
  if (typeof value === 'number') return Number.isInteger(value) ? [value] : [];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(integersIn) : [];
}
