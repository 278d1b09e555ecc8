/**
 * Summarizes the trials of a campaign. Trials may arrive in any order and from any number of jobs: the hash is
 * computed at the end, in seed order.
 */
import {
  message,
  phraseOf,
  withCoded,
  type Coded,
  type Message,
  type Phrase,
} from '../../contract/messages/index.ts';
import { TraceHash } from '../../simulator/traceHash.ts';
import { GaveUpTally, isGaveUp } from './gaveUp.ts';
import { areOutagesRare } from './outage.ts';
import type { Trial } from './trial.ts';
import type { Gap } from '../../contract/results.ts';
import type { Validity } from '../../contract/verdict.ts';
import { unionOf, type Checked } from '../../results/checked.ts';
import { CampaignEvidence } from '../../results/evidence/campaign.ts';
import { combinedFailover } from '../../results/evidence/failover.ts';
import type { FailoverReport } from '../../contract/failover.ts';
import type { NeverRan } from '../../contract/source.ts';
import { StatementTally } from '../../simulator/statements.ts';

export interface Summary extends Coded {
  readonly seeds: number;
  /** In seed order. */
  readonly failures: readonly Trial[];
  /** Seeds with an unknown verdict. */
  readonly unknown: number;
  /** Seeds with nothing to check. */
  readonly vacuous: number;
  readonly operations: number;
  /** The sum over the trials that have it. */
  readonly virtualMs?: number;
  /** Covers the traces of all seeds. */
  readonly hash: string;
  /** Counts of protocol events, summed over all seeds. */
  readonly probes: Readonly<Record<string, number>>;
  /** The faults that were asked for and that no seed injected. */
  readonly notInjected: readonly string[];
  /** Over all seeds. Absent for leaderless systems. */
  readonly failover?: FailoverReport;
  /** What the verdicts of some seeds do not cover. */
  readonly caveats: readonly string[];
  /** What held in the seeds that passed. */
  readonly checked?: Checked;
  /** The invariants that some seed checked on samples of a program's state. */
  readonly invariants?: readonly string[];
  /** For each of a program's own files. Absent if a seed failed, which ends a run early. */
  readonly neverRan?: readonly NeverRan[];
  /** The evidence that is missing for a pass. */
  readonly gaps: readonly Gap[];
  /** The first seed with an unknown verdict, and the reason; null if there is none. */
  readonly firstUnknown: {
    readonly seed: number;
    readonly reason: string;
    readonly coded?: readonly Message[];
    readonly isAbandoned?: true;
    readonly folder?: string;
  } | null;
}

export class Tally {
  private readonly hashes = new Map<number, string>();
  private readonly failures: Trial[] = [];
  private readonly unknown: Trial[] = [];
  private readonly probes = new Map<string, number>();
  private readonly evidence = new CampaignEvidence();
  private readonly caveats = new Map<string, Phrase>();
  private readonly gaveUp = new GaveUpTally();
  private readonly invariants = new Set<string>();
  private readonly statements = new StatementTally();
  private failover: FailoverReport | undefined;
  private checked: Checked | undefined;
  private vacuous = 0;
  private firstVacuous: Trial | undefined;
  private operations = 0;
  private virtualMs = 0;

  add(trial: Trial): void {
    this.hashes.set(trial.seed, trial.hash);
    this.evidence.add(trial.seemsOutage ? { ...trial, vacuous: true } : trial);
    for (const text of trial.caveats ?? []) {
      const caveat = phraseOf(trial, text);
      if (isGaveUp(caveat)) this.gaveUp.add(trial.seed, caveat);
      else this.caveats.set(text, caveat);
    }
    for (const name of trial.invariants ?? []) this.invariants.add(name);
    for (const file of trial.statements ?? []) this.statements.add(file);
    if (trial.failover) this.failover = combinedFailover(this.failover, trial.failover);
    if (trial.checked) this.checked = unionOf(this.checked, trial.checked);
    this.operations += trial.operations;
    this.virtualMs += trial.virtualMs ?? 0;
    if (trial.kind !== null) this.failures.push(trial);
    else if (trial.unknown !== null) this.unknown.push(trial);
    else if (trial.vacuous) {
      this.vacuous++;
      if (trial.seed < (this.firstVacuous?.seed ?? Infinity)) this.firstVacuous = trial;
    }
    for (const [name, count] of Object.entries(trial.probes))
      this.probes.set(name, (this.probes.get(name) ?? 0) + count);
  }

  get seeds(): number {
    return this.hashes.size;
  }

  get failureCount(): number {
    return this.failures.length;
  }

  summary(): Summary {
    const bySeed = (a: Trial, b: Trial): number => a.seed - b.seed;
    const outages = this.rareOutages().sort(bySeed);
    const unknown = outages.length === 0 ? this.unknown : this.unknown.filter((trial) => !trial.seemsOutage);
    const [first] = unknown.sort(bySeed);
    const neverRan = this.failures.length === 0 ? this.statements.neverRan() : [];
    return withCoded({
      seeds: this.hashes.size,
      failures: this.failures.sort(bySeed),
      unknown: unknown.length,
      vacuous: this.vacuous + outages.length,
      operations: this.operations,
      ...(this.virtualMs > 0 && { virtualMs: this.virtualMs }),
      hash: combined(this.hashes),
      probes: Object.fromEntries([...this.probes].sort(([a], [b]) => (a < b ? -1 : 1))),
      notInjected: this.evidence.notInjected,
      ...(this.failover && { failover: this.failover }),
      caveats: [
        ...[...this.caveats.keys()].sort().map((caveat) => this.caveats.get(caveat)!),
        ...this.gaveUp.caveats,
        ...vacuousCaveats(this.firstVacuous),
        ...vacuousCaveats(outages[0]),
      ],
      ...(this.checked && { checked: this.checked }),
      ...(this.invariants.size > 0 && { invariants: [...this.invariants].sort() }),
      ...(neverRan.length > 0 && { neverRan }),
      gaps: this.evidence.gaps,
      firstUnknown:
        first === undefined
          ? null
          : withCoded({
              seed: first.seed,
              reason: phraseOf(first, first.unknown ?? ''),
              ...(first.isAbandoned && { isAbandoned: true }),
            }),
    });
  }

  /** The seeds without a verdict that count as vacuous instead. */
  private rareOutages(): Trial[] {
    const outages = this.unknown.filter(({ seemsOutage }) => seemsOutage);
    const passes = this.seeds - this.failures.length - this.unknown.length - this.vacuous;
    return areOutagesRare(outages.length, passes) ? outages : [];
  }
}

function vacuousCaveats(trial: Trial | undefined): readonly Phrase[] {
  const why = trial?.whyVacuous ?? trial?.unknown;
  if (trial === undefined || !why) return [];
  return [message('seed-vacuous', { seed: trial.seed, why: phraseOf(trial, why) })];
}

export function validityOf({ failures, unknown, gaps }: Summary): Validity {
  if (failures.length > 0) return false;
  return unknown > 0 || gaps.length > 0 ? 'unknown' : true;
}

function combined(hashes: ReadonlyMap<number, string>): string {
  const hash = new TraceHash();
  for (const [seed, digest] of [...hashes].sort(([a], [b]) => a - b)) {
    hash.number(seed);
    hash.text(digest);
  }
  return hash.digest();
}
