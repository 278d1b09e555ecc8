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
import { AccountTally, type Account } from './account.ts';
import { GaveUpTally, isGaveUp } from './gaveUp.ts';
import type { Trial } from './trial.ts';
import type { Gap, Traffic } from '../../contract/results.ts';
import type { Validity } from '../../contract/verdict.ts';
import { unionOf, type Checked } from '../../results/checked.ts';
import { notInjectedIn } from '../../results/evidence/campaign.ts';
import { combinedFailover } from '../../results/evidence/failover.ts';
import { countOf, isUnknown, isVacuous, noRuns, verdictOfRuns, withRun } from '../../results/manyRuns.ts';
import type { FailoverReport } from '../../contract/failover.ts';
import type { NeverRan } from '../../contract/source.ts';
import { StatementTally } from '../../simulator/statements.ts';

export interface SeedTraffic extends Traffic, Pick<Trial, 'seed' | 'profile'> {}

export interface Summary extends Coded {
  readonly valid: Validity;
  readonly seeds: number;
  /** Seeds that were checked, and did not fail. */
  readonly passed: number;
  /** In seed order. */
  readonly failures: readonly Trial[];
  /** The directed tests that ran beside the seeds, up to the first that failed. Absent if there was none. */
  readonly tests?: { readonly passed: readonly string[]; readonly unknown: readonly string[] };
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
  /** Of the first seed that missed a threshold or its challenge, or else of the first that was measured. */
  readonly traffic?: SeedTraffic;
  /** Only for a pass of seeds with random faults. */
  readonly account?: Account;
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
  /** The first seed with an unknown verdict, and the reason; null if there is none. One that may be a violation comes first. */
  readonly firstUnknown: {
    readonly seed: number;
    readonly profile?: string;
    readonly test?: string;
    readonly reason: string;
    readonly coded?: readonly Message[];
    readonly isAbandoned?: true;
    readonly folder?: string;
  } | null;
}

export class Tally {
  private readonly hashes = new Map<number, string>();
  private readonly failures: Trial[] = [];
  private readonly tests: Trial[] = [];
  private readonly probes = new Map<string, number>();
  private readonly caveats = new Map<string, Phrase>();
  private readonly gaveUp = new GaveUpTally();
  private readonly invariants = new Set<string>();
  private readonly statements = new StatementTally();
  private readonly accounts = new AccountTally();
  private failover: FailoverReport | undefined;
  private checked: Checked | undefined;
  private totals = noRuns;
  private firstUnknown: Trial | undefined;
  private firstAssumed: Trial | undefined;
  private firstVacuous: Trial | undefined;
  private firstMeasured: Trial | undefined;
  private firstMiss: Trial | undefined;
  private operations = 0;
  private virtualMs = 0;

  /** Whether it counts. One failed test is enough, and those after it may or may not have started. */
  accepts({ test }: Trial): boolean {
    return test === undefined || this.tests.at(-1)?.outcome !== 'failed';
  }

  add(trial: Trial): void {
    if (trial.test === undefined) this.addSeed(trial);
    else if (this.accepts(trial)) this.addTest(trial);
  }

  /** A pass rests on the seeds, so a test can only prevent one: by a violation, by what may be one, or by a cut that leaks. */
  private addTest(trial: Trial): void {
    // One mistake may keep many tests from being met, and the first says enough.
    const hasWarned = this.tests.some(({ caveats = [] }) => caveats.length > 0);
    if (trial.outcome === 'failed' || !hasWarned) this.addCaveats(trial);
    this.tests.push(trial);
    for (const file of trial.statements ?? []) this.statements.add(file);
    if (trial.outcome === 'failed') this.failures.push(trial);
    if (trial.isAssumed) this.firstAssumed = earlierOf(this.firstAssumed, trial);
    if (trial.hasCrossing) this.firstUnknown = earlierOf(this.firstUnknown, trial);
    if (trial.outcome === 'failed' || trial.isAssumed || trial.hasCrossing)
      this.totals = withRun(this.totals, { outcome: trial.outcome });
  }

  private addCaveats(trial: Trial): void {
    for (const text of trial.caveats ?? []) {
      const caveat = phraseOf(trial, text);
      if (isGaveUp(caveat)) this.gaveUp.add(trial.seed, caveat);
      else this.caveats.set(text, caveat);
    }
  }

  private addSeed(trial: Trial): void {
    this.hashes.set(trial.seed, trial.hash);
    this.totals = withRun(this.totals, trial);
    this.addCaveats(trial);
    for (const name of trial.invariants ?? []) this.invariants.add(name);
    for (const file of trial.statements ?? []) this.statements.add(file);
    if (trial.failover) this.failover = combinedFailover(this.failover, trial.failover);
    if (trial.checked) this.checked = unionOf(this.checked, trial.checked);
    if (trial.account) this.accounts.addOperations(trial.account);
    if (trial.account && trial.outcome === 'passed')
      this.accounts.addPass(trial.account, trial.faults?.injected ?? []);
    this.operations += trial.operations;
    this.virtualMs += trial.virtualMs ?? 0;
    if (trial.outcome === 'failed') this.failures.push(trial);
    if (isUnknown(trial.outcome)) this.firstUnknown = earlierOf(this.firstUnknown, trial);
    if (trial.isAssumed) this.firstAssumed = earlierOf(this.firstAssumed, trial);
    if (isVacuous(trial.outcome)) this.firstVacuous = earlierOf(this.firstVacuous, trial);
    if (trial.traffic) this.firstMeasured = earlierOf(this.firstMeasured, trial);
    if (trial.traffic && isMiss(trial.traffic)) this.firstMiss = earlierOf(this.firstMiss, trial);
    for (const [name, count] of Object.entries(trial.probes))
      this.probes.set(name, (this.probes.get(name) ?? 0) + count);
  }

  get seeds(): number {
    return this.hashes.size;
  }

  get failureCount(): number {
    return this.failures.length;
  }

  /** Once each node has been taken away in some seed, it no longer matters that the others did not know the leader. */
  private sortedCaveats(): readonly Phrase[] {
    const { servedWithinMs, awaySeconds } = this.failover ?? {};
    const sorted = [...this.caveats.keys()].sort().map((text) => this.caveats.get(text)!);
    if ((servedWithinMs ?? awaySeconds) === undefined) return sorted;
    return sorted.filter((caveat) => typeof caveat === 'string' || caveat.code !== 'leader-unknown');
  }

  summary(): Summary {
    const bySeed = (a: Trial, b: Trial): number => a.seed - b.seed;
    const { totals } = this;
    const first = this.firstAssumed ?? this.firstUnknown;
    const { valid, gaps } = verdictOfRuns(totals);
    const neverRan = this.failures.length === 0 ? this.statements.neverRan() : [];
    const traffic = seedTrafficOf(this.firstMiss ?? this.firstMeasured);
    const account = valid === true ? this.accounts.account(this.failover) : undefined;
    return withCoded({
      valid,
      seeds: this.hashes.size,
      passed: totals.counts.passed,
      failures: this.failures.sort(bySeed),
      ...(this.tests.length > 0 && { tests: testNames(this.tests) }),
      unknown: countOf(totals, isUnknown),
      vacuous: countOf(totals, isVacuous),
      operations: this.operations,
      ...(this.virtualMs > 0 && { virtualMs: this.virtualMs }),
      hash: combined(this.hashes),
      probes: Object.fromEntries([...this.probes].sort(([a], [b]) => (a < b ? -1 : 1))),
      notInjected: notInjectedIn(totals.evidence),
      ...(this.failover && { failover: this.failover }),
      ...(traffic && { traffic }),
      ...(account && { account }),
      caveats: [...this.sortedCaveats(), ...this.gaveUp.caveats, ...vacuousCaveats(this.firstVacuous)],
      ...(this.checked && { checked: this.checked }),
      ...(this.invariants.size > 0 && { invariants: [...this.invariants].sort() }),
      ...(neverRan.length > 0 && { neverRan }),
      gaps,
      firstUnknown:
        first === undefined
          ? null
          : withCoded({
              seed: first.seed,
              profile: first.profile,
              ...(first.test !== undefined && { test: first.test }),
              reason: phraseOf(first, first.unknown ?? ''),
              ...(first.isAbandoned && { isAbandoned: true }),
            }),
    });
  }
}

export function seedTrafficOf(trial: Trial | undefined): SeedTraffic | undefined {
  if (trial?.traffic === undefined) return undefined;
  const { traffic, seed, profile } = trial;
  return { ...traffic, seed, profile };
}

function testNames(tests: readonly Trial[]): NonNullable<Summary['tests']> {
  const passed = tests.filter(({ outcome }) => outcome === 'passed');
  const unknown = tests.filter(({ outcome }) => outcome !== 'passed' && outcome !== 'failed');
  return { passed: passed.map(({ test }) => test!), unknown: unknown.map(({ test }) => test!) };
}

function isMiss({ missed, challenge }: Traffic): boolean {
  return missed !== undefined || (challenge?.isSolved === false && challenge.unmet === undefined);
}

function earlierOf(known: Trial | undefined, trial: Trial): Trial {
  return known !== undefined && known.seed <= trial.seed ? known : trial;
}

function vacuousCaveats(trial: Trial | undefined): readonly Phrase[] {
  const why = trial?.whyVacuous ?? trial?.unknown;
  if (trial === undefined || !why) return [];
  return [message('seed-vacuous', { seed: trial.seed, why: phraseOf(trial, why) })];
}

function combined(hashes: ReadonlyMap<number, string>): string {
  const hash = new TraceHash();
  for (const [seed, digest] of [...hashes].sort(([a], [b]) => a - b)) {
    hash.number(seed);
    hash.text(digest);
  }
  return hash.digest();
}
