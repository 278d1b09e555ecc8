/** Manages the worker processes of a campaign from the parent process. */
import type { System } from '../../contract/system.ts';
import { simJobProgram } from '../../build/processes.ts';
import { describeTarget } from '../../contract/target.ts';
import { HarnessError } from '../../contract/exit.ts';
import { watchdogReportIn } from '../../runtime/guest/watchdog.ts';
import { planTrial, profileOf, type Campaign } from './trials/trialPlan.ts';
import type { Trial } from './trials/trial.ts';
import { runInPool } from '../workerPool.ts';
import { campaignOf, selectsProgram, type CampaignOptions } from './campaign.ts';
import type { SeedRange } from './result.ts';
import type { RecordedRun, Task, Work } from './serve.ts';

type SeedsTask = Extract<Task, { kind: 'seeds' }>;

/** Small enough for steady progress reports, large enough that workers rarely wait for the parent. */
const seedsPerBatch = 8;

export class Workers {
  readonly campaign: Campaign<System>;
  readonly options: CampaignOptions;
  private readonly signal: AbortSignal;

  private constructor(campaign: Campaign<System>, options: CampaignOptions, signal: AbortSignal) {
    this.campaign = campaign;
    this.options = options;
    this.signal = signal;
  }

  /** Starts nothing yet. Throws UsageError. */
  static async open(options: CampaignOptions, signal = new AbortController().signal): Promise<Workers> {
    if (!selectsProgram(options)) return new Workers(campaignOf(options), options, signal);
    const { openProgram } = await import('./programCampaign.ts');
    return new Workers((await openProgram(options)).campaign, options, signal);
  }

  get name(): string {
    return describeTarget(planTrial(this.campaign, 0).config).name;
  }

  async runSeeds(range: SeedRange, jobs: number, onTrial: (trial: Trial) => void): Promise<void> {
    const { campaign, options, signal } = this;
    // A program can crash its worker, which must lose only the seed that it was running.
    const size = campaign.target.isSimulatable ? seedsPerBatch : 1;
    await runInPool<SeedsTask, readonly Trial[]>({
      program: await this.program(),
      workers: Math.min(jobs, Math.ceil(range.count / seedsPerBatch)),
      tasks: batchesOf(options, range, size),
      signal,
      onResult: (trials) => trials.forEach(onTrial),
      resultOnCrash({ seeds: [seed = 0] }, stderr) {
        const report = watchdogReportIn(stderr);
        const emptyTrial = { unknown: null, vacuous: false, operations: 0, probes: {} };
        return (
          report && [
            { ...report, ...emptyTrial, seed, profile: profileOf(campaign, seed).name, hash: report.kind },
          ]
        );
      },
    });
  }

  /** Undefined if the campaign was stopped. */
  async record(work: Exclude<Work, { kind: 'seeds' }>): Promise<RecordedRun | undefined> {
    let recorded: RecordedRun | undefined;
    await runInPool<Task, RecordedRun>({
      program: await this.program(),
      workers: 1,
      tasks: [{ ...work, options: this.options }].values(),
      signal: this.signal,
      onResult: (run) => void (recorded = run),
      resultOnCrash(_, stderr) {
        const report = watchdogReportIn(stderr);
        if (report !== undefined) throw new HarnessError(report.explanation);
        return undefined;
      },
    });
    return recorded;
  }

  private program(): Promise<string> {
    return simJobProgram(this.campaign.target.isSimulatable ? 'simMain' : 'programMain');
  }
}

function* batchesOf(
  options: CampaignOptions,
  { first, count }: SeedRange,
  size: number,
): Generator<SeedsTask> {
  for (let done = 0; done < count; done += size) {
    const seeds = Array.from({ length: Math.min(size, count - done) }, (_, at) => first + done + at);
    yield { kind: 'seeds', options, seeds };
  }
}
