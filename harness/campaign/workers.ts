/** Manages the worker processes of a campaign from the parent process. Its seeds, tests and shrinking share one pool. */
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { functionNamed } from '../contract/functionName.ts';
import { message, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { simJobProgram } from '../build/processes.ts';
import { describeTarget } from '../contract/target.ts';
import { HarnessError, UsageError } from '../contract/exit.ts';
import { requireFunction } from '../engine/functionPlan.ts';
import { watchdogReportIn } from '../guests/watchdog.ts';
import { directedProfile, drawSeed, profileOf } from './trials/drawSeed.ts';
import { planTrial, type Campaign } from './trials/trialPlan.ts';
import type { StallShape, Trial } from './trials/trial.ts';
import { runTasks, withPool, WorkerLost, type QueuedTask, type WorkerPool } from '../engine/workerPool.ts';
import {
  campaignFor,
  campaignOf,
  selectsProgram,
  timeLimitWith,
  withDefaults,
  type CampaignOptions,
} from './campaign.ts';
import { withFallback } from './fallback.ts';
import type { Debugged, DebugWork } from './replay/debugTask.ts';
import { asOpeningTest, type OpeningTests } from './openingTests.ts';
import type { SeedRange } from './result.ts';
import type { RecordedRun, ServedTrial, Task, Work } from './serve.ts';
import { onOtherSize, otherSizeOf } from './sizes.ts';
import type { SeedNote } from './slowSeeds.ts';
import { TaskOrder } from './taskOrder.ts';
import { shrinkInPool } from './shrinkInPool.ts';
import type { VirtualProgram } from '../guests/transport.ts';
import { simRuntime } from '../simulator/abilities.ts';
import { testsOf } from '../engine/applicableTests.ts';
import { profileNameIn } from './trials/profileName.ts';

type SeedsTask = Extract<Task, { kind: 'seeds' }>;
type OnSeedNote = (note: SeedNote) => void;

/** Small enough for steady progress reports, large enough that workers rarely wait for the parent. */
const seedsPerBatch = 8;
/** A worker takes about as long to start as a batch of a model's seeds, or as this many runs of a program. */
const programRunsPerWorker = 3;

/** What the workers of a campaign run. */
interface Subject {
  /** The options without their defaults. */
  readonly given: Partial<CampaignOptions>;
  readonly campaign: Campaign<System>;
  readonly options: CampaignOptions;
  /** The directed tests that `--test` selects. */
  readonly tests: readonly string[];
  /** The built program. */
  readonly folder: string | undefined;
  /** After a fallback, the caveat that says so. */
  readonly fallback: Phrase | undefined;
  readonly pool: WorkerPool<Task, unknown>;
  /** The size of the pool. */
  readonly jobs: number;
  readonly noteListeners: Set<OnSeedNote>;
  /** Failing runs that did not repeat. */
  readonly seen: RecordedRun[];
}

interface SeedsControl {
  /** Ends only these seeds, not the campaign. */
  readonly enough?: AbortSignal;
  /** If set, seeds give up early on a stall (stallSearch.ts). It may grow while they run. */
  readonly provenStalls?: ReadonlySet<StallShape> | undefined;
  /** Those of a seed are looked up when it is due, so they may be withdrawn until then. */
  readonly openingTests?: OpeningTests;
  readonly onNote?: OnSeedNote;
}

/** The program looped or allocated without end, so nothing of its run was recorded. */
export class RunawayProgram extends HarnessError {
  readonly trial: Trial;

  constructor(trial: Trial) {
    super(phraseOf(trial, trial.unknown ?? trial.explanation));
    this.trial = trial;
  }
}

export class Workers {
  private readonly subject: Subject;
  private readonly signal: AbortSignal;

  private constructor(subject: Subject, signal: AbortSignal) {
    this.subject = subject;
    this.signal = signal;
  }

  /**
   * Fills in the defaults and builds the program. The build lasts until `run` has ended. After a fallback, `run` is called
   * again with other workers. Throws UsageError or ProgramError.
   */
  static async use<T>(
    given: Partial<CampaignOptions> & { readonly jobs?: number | undefined },
    signal: AbortSignal = new AbortController().signal,
    run: (workers: Workers) => Promise<T>,
  ): Promise<T> {
    await requireFunction(given);
    let scratch: string | undefined;
    let folder: string | undefined;
    const runWith = async (flags: Partial<CampaignOptions>, fallback?: Phrase): Promise<T> => {
      const { campaign, options, program } = await openCampaign(flags);
      const tests = selectedTests(campaign, options);
      if (program?.build !== undefined && scratch === undefined) {
        scratch = mkdtempSync(resolve(tmpdir(), 'ordeal-build-'));
        folder = await program.build(scratch, signal);
      }
      const subject = { campaign: { ...campaign, test: tests[0] }, options, tests, folder, fallback };
      const { jobs = availableParallelism() } = given;
      const noteListeners = new Set<OnSeedNote>();
      const onNote = (note: unknown): void => noteListeners.forEach((listener) => listener(note as SeedNote));
      return withPool(
        { program: workerProgram(campaign), workers: jobs, onNote },
        signal,
        (pool: Subject['pool']) =>
          run(new Workers({ ...subject, given, pool, jobs, noteListeners, seen: [] }, signal)),
      );
    };
    try {
      return await withFallback(
        () => runWith(given),
        (feature) => runWith({ ...given, native: true }, message('fell-back', { feature })),
      );
    } finally {
      if (scratch !== undefined) rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
    }
  }

  get fallback(): Phrase | undefined {
    return this.subject.fallback;
  }

  get campaign(): Campaign<System> {
    return this.subject.campaign;
  }

  get options(): CampaignOptions {
    return this.subject.options;
  }

  /** Holds the built program, if it has a build. */
  get folder(): string | undefined {
    return this.subject.folder;
  }

  get tests(): readonly string[] {
    return this.subject.tests;
  }

  /** The same workers, for one of the tests. */
  forTest(test: string): Workers {
    const { subject, campaign, options, signal } = this;
    return new Workers(
      { ...subject, campaign: { ...campaign, test }, options: { ...options, test }, tests: [test] },
      signal,
    );
  }

  /** The same workers and the same build, under other options. Throws UsageError. */
  async reopened(given: Partial<CampaignOptions>, fallback = this.fallback): Promise<Workers> {
    const { campaign, options } = await openCampaign({ ...given, ...(fallback && { native: true }) });
    return new Workers({ ...this.subject, given, campaign, options, fallback }, this.signal);
  }

  /** The same workers, after the first guest has refused `feature`. Throws UsageError. */
  natively(feature: Phrase): Promise<Workers> {
    return this.reopened(this.subject.given, message('fell-back', { feature }));
  }

  /** How many workers are worth starting for this many runs. */
  countFor(runs: number): number {
    const each = this.isCheap ? seedsPerBatch : programRunsPerWorker;
    return Math.min(this.subject.jobs, Math.ceil(runs / each));
  }

  /** No user's code runs, so a run takes milliseconds and cannot crash its worker. */
  private get isCheap(): boolean {
    const { target, test } = this.campaign;
    return target.isSimulatable === true && functionNamed(test) === undefined;
  }

  get name(): string {
    return describeTarget(planTrial(this.campaign, 0).config).name;
  }

  /** Runs the seeds of the campaign, or of one test. Trials are reported in order, so that nothing depends on `jobs`. */
  async runSeeds(
    range: SeedRange,
    onTrial: (trial: Trial) => void,
    { enough, provenStalls, openingTests = new Map(), onNote }: SeedsControl = {},
  ): Promise<void> {
    const { options, folder, pool, noteListeners } = this.subject;
    // After an error, the other seeds must not keep the workers from what comes next.
    const ended = new AbortController();
    // A program can crash its worker, which must lose only the seed that it was running.
    const size = this.isCheap ? seedsPerBatch : 1;
    const order = new TaskOrder<SeedsTask, readonly Trial[]>((trials) => trials.forEach(onTrial));
    const marked = (trial: Trial, { options: { test } }: SeedsTask): Trial =>
      test === undefined || test === options.test ? trial : asOpeningTest(trial, test);
    if (onNote !== undefined) noteListeners.add(onNote);
    try {
      await runTasks(pool as WorkerPool<SeedsTask, readonly ServedTrial[]>, {
        workers: this.countFor(range.count + [...openingTests.values()].flat().length),
        tasks: order.noting(batchesOf({ options, folder }, range, size, { provenStalls, openingTests })),
        signal: AbortSignal.any([this.signal, ended.signal, ...(enough ? [enough] : [])]),
        onResult: (trials, task) =>
          order.add(
            task,
            trials.map((trial) => marked(this.keepingRun(trial), task)),
          ),
        resultOnCrash: ({ seeds: [seed = 0], options: { test } }, stderr) => {
          const trial = (test === undefined ? this : this.forTest(test)).runawayTrial(seed, stderr);
          return trial && [trial];
        },
      });
    } finally {
      ended.abort();
      if (onNote !== undefined) noteListeners.delete(onNote);
    }
  }

  /** Runs one seed by itself. Returns no trial if the campaign was stopped. */
  async runSeed(seed: number): Promise<readonly Trial[]> {
    try {
      const trials = await this.perform<readonly ServedTrial[]>({ kind: 'seeds', seeds: [seed] }, seed);
      return trials?.map((trial) => this.keepingRun(trial)) ?? [];
    } catch (error) {
      if (error instanceof RunawayProgram) return [error.trial];
      throw error;
    }
  }

  /** The run in which a seed failed, if it was the first of its worker that did not repeat. */
  seenRun(seed: number): RecordedRun | undefined {
    const { test } = this.campaign;
    return this.subject.seen.findLast(({ config }) => config.seed === seed && config.test === test);
  }

  private keepingRun({ seen, ...trial }: ServedTrial): Trial {
    if (seen !== undefined) this.subject.seen.push(seen);
    return trial;
  }

  /** Undefined if the campaign was stopped. Rejects with RunawayProgram. */
  record(work: Extract<Work, { kind: 'shrink' | 'record' | 'replay' }>): Promise<RecordedRun | undefined> {
    if (work.kind === 'shrink')
      return this.settled(work.seed, () =>
        shrinkInPool(work.seed, (part) => this.queue(part), this.subject.jobs),
      );
    return this.perform(work, work.kind === 'replay' ? work.scenario.seed : work.seed);
  }

  /** Runs in a worker of its own, which gets the user's standard streams. Undefined if the campaign was stopped. */
  debug(work: DebugWork, onStart: () => void): Promise<Debugged | undefined> {
    const own = { program: workerProgram(this.campaign), workers: 1, sharesStdio: true, onNote: onStart };
    return withPool(own, this.signal, (pool: Subject['pool']) =>
      new Workers({ ...this.subject, pool }, this.signal).perform<Debugged>(work, work.scenario.seed),
    );
  }

  private queue<Result>(work: Work | DebugWork): QueuedTask<Result> {
    const { options, folder, pool } = this.subject;
    return pool.add({ ...work, options, folder }) as QueuedTask<Result>;
  }

  private perform<Result>(work: Work | DebugWork, seed: number): Promise<Result | undefined> {
    return this.settled(seed, () => this.queue<Result>(work).result());
  }

  /** Undefined if the campaign was stopped. Rejects with a task's own error, with RunawayProgram, WorkerLost or Disturbed. */
  private async settled<Result>(seed: number, work: () => Promise<Result>): Promise<Result | undefined> {
    try {
      this.signal.throwIfAborted();
      return await work();
    } catch (error) {
      // A signal to the process group also ends the worker, and its end may be noticed first.
      await nextTurn();
      if (this.signal.aborted) return undefined;
      const trial = error instanceof WorkerLost ? this.runawayTrial(seed, error.stderr) : undefined;
      throw trial === undefined ? error : new RunawayProgram(trial);
    }
  }

  /** Undefined unless the watchdog ended the worker. */
  private runawayTrial(seed: number, stderr: string): Trial | undefined {
    const report = watchdogReportIn(stderr);
    const emptyTrial = { unknown: null, vacuous: false, operations: 0, probes: {} };
    const profile = profileOf(this.campaign, seed).name;
    if (report?.isOfTest) {
      const unknown = phraseOf(report, report.explanation);
      return withCoded({
        ...emptyTrial,
        seed,
        profile,
        hash: report.kind,
        outcome: 'undecided',
        kind: null,
        explanation: '',
        unknown,
      });
    }
    if (report === undefined) return undefined;
    const trial: Trial = {
      ...report,
      ...emptyTrial,
      outcome: 'failed',
      seed,
      profile,
      hash: report.kind,
    };
    const nodes = otherSizeOf(this.campaign, seed);
    return nodes === undefined ? trial : onOtherSize(trial, nodes);
  }
}

/** Rejects a test that does not apply before anything starts. */
function selectedTests(campaign: Campaign<System>, { test, profile }: CampaignOptions): readonly string[] {
  if (test === undefined && profileNameIn(profile) === directedProfile)
    throw new UsageError(message('directed-needs-test'));
  if (test === undefined) return [];
  const tests = test === 'all' ? testsOf(campaign.target, simRuntime) : [test];
  for (const name of tests) drawSeed({ ...campaign, test: name }, 0);
  return tests;
}

function workerProgram({ target }: Campaign<System>): () => Promise<string> {
  const hasGuests = !target.isSimulatable || functionNamed(target.settings.test) !== undefined;
  return () => simJobProgram(hasGuests ? 'programMain' : 'simMain');
}

/** Fills in the defaults, some of which depend on the program's language. Throws UsageError. */
export async function openCampaign(
  given: Partial<CampaignOptions>,
): Promise<Pick<Subject, 'campaign' | 'options'> & { readonly program?: VirtualProgram }> {
  const options = withDefaults(given);
  if (!selectsProgram(options)) return { campaign: campaignOf(options), options };
  const { isSlow, openProgram } = await import('./programCampaign.ts');
  const opened = await openProgram(options);
  const { campaign, program } = opened;
  const { timeLimitDefault } = program;
  const timeLimit = given.timeLimit ?? (timeLimitDefault && timeLimitWith(given, timeLimitDefault));
  const own = withDefaults({
    ...given,
    ...(options.latency && { latency: options.latency }),
    ...(timeLimit !== undefined && { timeLimit }),
    ...(options.hasDefaultTimeLimit && { hasDefaultTimeLimit: true }),
    ...(isSlow(opened) && { isSlow: true }),
  });
  if (isDeepStrictEqual(own, options)) return { ...opened, options };
  return { campaign: campaignFor(campaign.target, own, program.isResizable), options: own, program };
}

function* batchesOf(
  program: Pick<Task, 'options' | 'folder'>,
  { first, count }: SeedRange,
  size: number,
  { provenStalls, openingTests }: SeedsControl,
): Generator<SeedsTask> {
  for (let done = 0; done < count; done += size) {
    const seeds = Array.from({ length: Math.min(size, count - done) }, (_, at) => first + done + at);
    for (const test of openingTests?.get(first + done) ?? [])
      yield { kind: 'seeds', ...program, options: { ...program.options, test }, seeds };
    yield { kind: 'seeds', ...program, seeds, ...(provenStalls && { provenStalls: [...provenStalls] }) };
  }
}
