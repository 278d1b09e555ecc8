/** The steps of a benchmark. Each is reported when it starts and journaled when it ends; a journaled step is not repeated. */
import { withCoded, type Phrase } from '../contract/messages/index.ts';
import { secondsOf, type Step } from './plan/duration.ts';
import { longEffort, type Effort } from './plan/effort.ts';

export type StepProgress =
  | { readonly type: 'warning'; readonly text: string }
  | { readonly type: 'step-started'; readonly description: string }
  /** `estimatedSeconds` is the step's part of the estimate for the whole benchmark. */
  | { readonly type: 'step-finished'; readonly estimatedSeconds: number };

interface Journal {
  /** By step. */
  readonly results: ReadonlyMap<string, unknown>;
  store(step: Step, result: unknown): void;
}

const lateFactor = 1.1;
/** Allows for the step in progress. */
const graceSeconds = 15;

export class BenchSteps {
  private readonly journal: Journal;
  private readonly onProgress: (progress: StepProgress) => void;
  private readonly effort: Effort;
  private readonly startedMs = performance.now();
  private finishedSeconds = 0;

  constructor(journal: Journal, onProgress: BenchSteps['onProgress'], effort = longEffort) {
    this.effort = effort;
    this.journal = journal;
    this.onProgress = onProgress;
  }

  /** Whether the benchmark is well behind its estimate, which leaves no time to repeat disturbed runs. */
  get isBehindSchedule(): boolean {
    return (performance.now() - this.startedMs) / 1000 > lateFactor * (this.finishedSeconds + graceSeconds);
  }

  /** The results of all steps so far. */
  get finished(): Readonly<Record<string, unknown>> {
    return Object.fromEntries(this.journal.results);
  }

  /** Passes on the progress of a step that runs in another process. */
  report(progress: StepProgress): void {
    this.onProgress(progress);
  }

  start(description: Phrase): void {
    this.onProgress(withCoded({ type: 'step-started', description }));
  }

  warn(text: Phrase): void {
    this.onProgress(withCoded({ type: 'warning', text }));
  }

  finish(step: Step, result: unknown, estimatedSeconds = secondsOf(step, this.effort.seconds)): void {
    this.journal.store(step, result);
    this.finishedSeconds += estimatedSeconds;
    this.onProgress({ type: 'step-finished', estimatedSeconds });
  }

  stored<T>(step: Step): T | undefined {
    return this.journal.results.get(step) as T | undefined;
  }

  /** Returns the journaled result of a step, or measures it. */
  async run<T>(step: Step, description: Phrase, measure: () => Promise<T>): Promise<T> {
    const stored = this.stored<T>(step);
    if (stored !== undefined) return stored;
    this.start(description);
    const result = await measure();
    this.finish(step, result);
    return result;
  }
}
