/** Brings the run folder of an earlier release into today's form. No verdict changes. */
import type { Results } from '../contract/results.ts';
import type { RunConfig } from '../contract/config.ts';
import { fieldsOf } from '../base/json.ts';
import { meantFault, ownFaultName } from '../contract/ownFaultName.ts';
import { History } from '../history/columns/history.ts';

type StoredResults = Omit<Results, 'gaps' | 'deciding'> & Partial<Results>;

export function upgradeResults(stored: StoredResults): Results {
  // 0.1.0 had no gaps, and did not say which checkers only measured.
  return { gaps: [], deciding: Object.keys(stored.checkers), ...stored };
}

/** The error that a node printed. Earlier gradebooks did not store it, and this warning may have no code. */
export function printedErrorIn({ warnings }: Results): string | undefined {
  return warnings.flatMap((warning) => /^\S+ printed: (.*)$/s.exec(warning)?.slice(1) ?? [])[0];
}

/** Until 1.2.0, a test's own fault was stored as `corrupt`, `disk-error` or `disk-full`. Only its entries have `among`. */
export function upgradeConfig(stored: RunConfig): RunConfig {
  const schedule = stored.schedule.map((entry) =>
    'among' in entry.params ? { ...entry, fault: ownFaultName(entry.fault) } : entry,
  );
  const own = schedule
    .filter((entry, at) => entry.fault !== stored.schedule[at]!.fault)
    .map(({ fault }) => fault);
  return own.length === 0
    ? stored
    : { ...stored, schedule, faults: stored.faults.map((name) => meantFault(name, own)) };
}

/** Names the events of such a fault after its entry in the upgraded `schedule`. */
export function upgradeOwnFaults(history: History, { schedule }: RunConfig): History {
  const own = new Map(
    schedule.filter(({ fault }) => fault.startsWith('own-')).map(({ id, fault }) => [id, fault]),
  );
  if (own.size === 0) return history;
  const ops = Array.from(history.ops(), (op) => {
    const fault = op.process === 'nemesis' && own.get(Number(fieldsOf(op.value)['entry']));
    return fault ? { ...op, f: op.f.replace(/(?<=^(start|stop|unavailable)-).+/, fault) } : op;
  });
  return History.of(ops).readAs(history.reading);
}
