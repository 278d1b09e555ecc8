/** The result of a campaign, and its verdict. */
import type { StoredExplanation } from '../contract/explanation.ts';
import { withCoded, type Coded } from '../contract/messages/index.ts';
import type { Results, Traffic } from '../contract/results.ts';
import type { KeyLine } from '../contract/source.ts';
import { Tally, type SeedTraffic, type Summary } from './trials/tally.ts';
import type { Trial } from './trials/trial.ts';
import { simReproLine, type CampaignOptions } from './campaign.ts';
import { kindsOf, originOf, type FailureKind } from './kinds.ts';

export interface SeedRange {
  readonly first: number;
  readonly count: number;
}

export interface SimFailure
  extends
    Coded,
    Pick<Trial, 'seed' | 'profile' | 'test' | 'otherSize' | 'kind' | 'explanation' | 'isUnrepeated'> {
  /** The command that reproduces it. */
  readonly repro: string;
  /** Only for the first failure: its run folder. */
  readonly folder?: string;
  readonly shrunk?: ShrunkFailure;
  /** Instead of `shrunk`, if the folder holds the whole seed. */
  readonly unshrunk?: ShrunkFailure;
}

export interface ShrunkFailure extends Coded {
  readonly nodes: number;
  readonly faults: number;
  /** In the profiles `rounds` and `laggards`, the faults come from these. */
  readonly rounds?: number;
  /** What happened in each round, including a last one that reconnects all nodes. */
  readonly roundSteps?: readonly string[];
  /** The operations and faults of a user's test, if they are few. */
  readonly steps?: readonly string[];
  readonly operations: number;
  /** Those of them that Ordeal added after the scenario's own, such as final reads. */
  readonly finalOperations?: number;
  readonly explanation: string;
  /** The account of the failure, as in its report. */
  readonly diagnosis?: StoredExplanation;
  /** The calls of a user's program that the account shows. */
  readonly lines?: readonly KeyLine[];
  /** The command that replays it. */
  readonly repro: string;
}

/** The replay of a scenario from the playground. It is stored whatever its verdict. */
export interface PlaygroundReplay
  extends
    Pick<Results, 'valid' | 'reasons' | 'warnings' | 'coded'>,
    Pick<ShrunkFailure, 'diagnosis' | 'repro'> {
  readonly folder: string;
  readonly moves: number;
}

/** What a replay ran. It stops once the stored failure has shown. */
export interface Replay {
  /** The seed that the scenario came from. */
  readonly seed: number;
  readonly tried: readonly ReplayStage[];
  /** The program that was tested, unless it is a reference model. */
  readonly program?: string;
  /** The kind of the stored failure. Absent if the scenario does not say. */
  readonly expected?: string;
  /**
   * `present`: some run showed the stored failure. `replaced`: none did, but some showed another. `gone`: no run failed.
   * Absent if the runs do not tell.
   */
  readonly outcome?: 'present' | 'replaced' | 'gone';
}

export interface ReplayStage extends Pick<Summary, 'unknown' | 'vacuous'> {
  /** The stored scenario, other timings of it, the original seed, or other timings of that. */
  readonly what: 'scenario' | 'timings' | 'seed' | 'seed-timings';
  readonly runs: number;
  /** The kind of the stored failure if that ended the stage, or else of its first failure; null if there was none. */
  readonly failure: string | null;
  /** Whether its last run showed the stored failure. Absent if that is not known. */
  readonly showsStoredFailure?: boolean;
  /** The kind of failure in each run that failed in another way. Absent if none did. */
  readonly otherFailures?: readonly string[];
}

/** The data that `mergeShards` needs from one part of a campaign. */
export interface SimShard {
  /** 1-based. */
  readonly number: number;
  readonly of: number;
  readonly release: string;
  readonly flags: CampaignOptions;
  /** The seeds of the whole campaign. */
  readonly seeds: SeedRange;
  /** Set by `--fail-fast`: the trials end with this part's first failure. */
  readonly stopsAtFailure?: boolean;
  /** The trials of this part only. */
  readonly trials: readonly Trial[];
}

/** The figures of one seed of a Maelstrom program. */
export interface SimTraffic extends Traffic {
  readonly seed: number;
  /** The command that measures them again. */
  readonly repro: string;
}

/** The output of `sim --json`, plus `valid` and `firstUnknown`. */
export interface SimResult extends Omit<Summary, 'failures' | 'traffic'> {
  readonly traffic?: SimTraffic;
  /** In seed order. */
  readonly failures: readonly SimFailure[];
  /** The same failures by kind. Absent if there is none. */
  readonly kinds?: readonly FailureKind[];
  readonly seedsPerMinute: number;
  /** The command that reproduces the first seed without a verdict. */
  readonly unknownRepro?: string;
  /** With `--budget`: the seeds that ended in time, and the command that runs exactly these. */
  readonly covered?: SeedRange & { readonly repro: string };
  readonly shard?: SimShard;
  readonly playground?: PlaygroundReplay;
  readonly replay?: Replay;
}

export function simFailureOf(trial: Trial, options: CampaignOptions): SimFailure {
  const { kind, explanation, coded, isUnrepeated } = trial;
  const repro = simReproLine(options, trial);
  return withCoded({
    ...originOf(trial),
    kind,
    explanation,
    coded,
    repro,
    ...(isUnrepeated && { isUnrepeated }),
  });
}

export function simTrafficOf({ profile, ...traffic }: SeedTraffic, options: CampaignOptions): SimTraffic {
  return { ...traffic, repro: simReproLine(options, { seed: traffic.seed, profile }) };
}

export function simResultOf(
  { traffic, ...summary }: Summary,
  seedsPerMinute: number,
  options: CampaignOptions,
): SimResult {
  const failures = summary.failures.map((trial) => simFailureOf(trial, options));
  const kinds = kindsOf(summary.failures, (trial) => simReproLine(options, trial));
  const unknownRepro = summary.firstUnknown ? unknownReproOf(summary.firstUnknown, options) : undefined;
  return {
    ...summary,
    failures,
    ...(kinds.length > 0 && { kinds }),
    ...(traffic && { traffic: simTrafficOf(traffic, options) }),
    seedsPerMinute,
    ...(unknownRepro !== undefined && { unknownRepro }),
  };
}

function unknownReproOf(
  { seed, profile, test }: NonNullable<Summary['firstUnknown']>,
  options: CampaignOptions,
): string {
  if (options.measuredSeed === undefined)
    return simReproLine(options, { seed, profile: options.profile, test });
  // Without its profile, the seed would be the first of its campaign, and so be measured.
  return simReproLine(options, { seed, profile });
}

export function summaryOf(trials: readonly Trial[]): Summary {
  const tally = new Tally();
  for (const trial of trials) tally.add(trial);
  return tally.summary();
}

export function perMinute(seeds: number, sinceMs: number): number {
  return Math.round((seeds / (performance.now() - sinceMs)) * 60_000);
}

/** The same result, all of whose failures this command reproduces. */
export function withRepro(result: SimResult, repro: string): SimResult {
  const kinds = result.kinds?.map((kind) => ({ ...kind, repro }));
  return { ...result, failures: result.failures.map((one) => ({ ...one, repro })), ...(kinds && { kinds }) };
}

/** `spell` adapts a command to how the user started Ordeal. */
export function withSpelling(result: SimResult, spell: (command: string) => string): SimResult {
  const failures = result.failures.map(({ shrunk, unshrunk, ...failure }) => ({
    ...failure,
    repro: spell(failure.repro),
    ...(shrunk && { shrunk: { ...shrunk, repro: spell(shrunk.repro) } }),
    ...(unshrunk && { unshrunk: { ...unshrunk, repro: spell(unshrunk.repro) } }),
  }));
  const kinds = result.kinds?.map((kind) => ({ ...kind, repro: spell(kind.repro) }));
  const traffic = result.traffic && { ...result.traffic, repro: spell(result.traffic.repro) };
  const covered = result.covered && { ...result.covered, repro: spell(result.covered.repro) };
  return {
    ...result,
    failures,
    ...(kinds && { kinds }),
    ...(traffic && { traffic }),
    ...(covered && { covered }),
  };
}
