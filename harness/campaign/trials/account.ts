/** What a campaign tested, how the system behaved, and what was left untested. None of it affects the verdict. */
import { commonestErrors, kindReports } from '../../checkers/operationKinds.ts';
import type { Op } from '../../contract/event.ts';
import type { FailoverReport } from '../../contract/failover.ts';
import { message } from '../../contract/messages/index.ts';
import type { KindReport, Results, Untested } from '../../contract/results.ts';
import { describedFaults } from '../../engine/faultChoice.ts';
import { possibleAmong } from '../../faults/index.ts';
import { untestedBySettings, untestedFailover, untestedFaults } from '../../results/untested.ts';
import { simRuntime } from '../../simulator/abilities.ts';
import type { TrialPlan } from './trialPlan.ts';

/** A row of the table of operations. It has no latencies, because each seed draws the delays of its network and disks. */
export interface KindTotals extends Omit<KindReport, 'medianMs' | 'p99Ms' | 'longestOutage'> {
  /** In virtual time. */
  readonly longestOutage: { readonly ms: number } | null;
}

type Subject = Pick<Results, 'model' | 'submission' | 'system' | 'workload'>;

/** One seed's part. */
export interface SeedAccount {
  readonly subject: Subject;
  readonly nodes: number;
  /** The faults that the system claims to survive, and that the simulator can inject. */
  readonly claimed: readonly string[];
  /** The faults that the user chose. */
  readonly chosen: readonly string[];
  readonly byKind: readonly KindTotals[];
  /** What its settings leave untested, whichever faults it has. */
  readonly untested: readonly Untested[];
}

export interface Account {
  /** Covers the seeds that passed. `nodes` are the cluster sizes in order, and `faults` are those that took effect. */
  readonly tested: Subject & { readonly nodes: readonly number[]; readonly faults: readonly string[] };
  /** Also covers the seeds with nothing to check, in which the system may have served worst. The most frequent kind is first. */
  readonly byKind: readonly KindTotals[];
  readonly untested: readonly Untested[];
  /** The faults that the user chose, and that took effect in no seed that passed. They are not in `untested`. */
  readonly missedFaults: readonly string[];
}

export function seedAccount(plan: TrialPlan, history: readonly Op[], results: Results): SeedAccount {
  const { model, submission, system, workload } = results;
  const { nodes, faults } = plan.config;
  return {
    subject: { model, workload, ...(submission !== undefined && { submission }), ...(system && { system }) },
    nodes,
    claimed: possibleAmong(nodes, describedFaults(plan.target, plan.description, simRuntime)),
    chosen: plan.profileFaults === undefined ? faults : [],
    byKind: kindReports(history).map(({ medianMs: _median, p99Ms: _p99, longestOutage, ...outcomes }) => ({
      ...outcomes,
      longestOutage: longestOutage && { ms: longestOutage.ms },
    })),
    untested: untestedBySettings(plan, results),
  };
}

/** Seeds may arrive in any order. */
export class AccountTally {
  private subject: Subject | undefined;
  private readonly nodes = new Set<number>();
  private readonly claimed = new Set<string>();
  private readonly chosen = new Set<string>();
  private readonly injected = new Set<string>();
  private readonly kinds = new Map<string, KindTally>();
  /** What every seed that passed left untested. */
  private untested: readonly Untested[] | undefined;

  addOperations({ byKind }: SeedAccount): void {
    for (const row of byKind) {
      const tally = this.kinds.get(row.kind) ?? new KindTally(row.kind);
      this.kinds.set(row.kind, tally);
      tally.add(row);
    }
  }

  /** Only a seed that passed has tested its faults. */
  addPass({ subject, nodes, claimed, chosen, untested }: SeedAccount, injected: readonly string[]): void {
    this.subject = subject;
    this.nodes.add(nodes);
    for (const fault of claimed) this.claimed.add(fault);
    for (const fault of chosen) this.chosen.add(fault);
    for (const fault of injected) this.injected.add(fault);
    this.untested = (this.untested ?? untested).filter((one) =>
      untested.some(({ what }) => what === one.what),
    );
  }

  /** Undefined if no seed passed. `failover` is that of all seeds. */
  account(failover: FailoverReport | undefined): Account | undefined {
    const { subject, chosen, injected, untested = [] } = this;
    if (subject === undefined) return undefined;
    // A power loss is also a crash.
    const isTested = (fault: string): boolean =>
      injected.has(fault) || (fault === 'kill' && injected.has('disk'));
    // The entry for syncs stands for power losses.
    const isListed = (fault: string): boolean =>
      chosen.has(fault) || (fault === 'disk' && untested.some(({ code }) => code === 'syncs'));
    const rows = [...this.kinds.keys()].sort().map((kind) => this.kinds.get(kind)!.totals());
    return {
      tested: { ...subject, nodes: [...this.nodes].sort((a, b) => a - b), faults: [...injected].sort() },
      byKind: rows.sort((one, other) => invokedIn(other) - invokedIn(one)),
      untested: [
        ...untestedFailover(failover, message('to-test-failover-by-profile')),
        ...untestedFaults([...this.claimed].filter((fault) => !isTested(fault) && !isListed(fault))),
        ...untested,
      ],
      missedFaults: [...chosen].filter((fault) => !injected.has(fault)).sort(),
    };
  }
}

/** A seed reports only its commonest errors, so their sums are lower bounds. */
class KindTally {
  private readonly kind: string;
  private readonly counts = { ok: 0, refused: 0, fail: 0, info: 0 };
  private readonly errors = new Map<string, number>();
  private outageMs = 0;

  constructor(kind: string) {
    this.kind = kind;
  }

  add(row: KindTotals): void {
    for (const outcome of ['ok', 'refused', 'fail', 'info'] as const) this.counts[outcome] += row[outcome];
    for (const { error, count } of row.errors) this.errors.set(error, (this.errors.get(error) ?? 0) + count);
    this.outageMs = Math.max(this.outageMs, row.longestOutage?.ms ?? 0);
  }

  totals(): KindTotals {
    const { kind, counts, outageMs } = this;
    const errors = commonestErrors(new Map([...this.errors].sort(([a], [b]) => (a < b ? -1 : 1))));
    return { kind, ...counts, errors, longestOutage: outageMs > 0 ? { ms: outageMs } : null };
  }
}

function invokedIn({ ok, refused, fail, info }: KindTotals): number {
  return ok + refused + fail + info;
}
