/**
 * Shares the machine among the submissions of a grading. Runs wait for their cores before they start, and then have them. With
 * priorities instead, a simulation could starve while its time limits ran out.
 */
import { Semaphore } from '../base/semaphore.ts';
import { gradeJobProgram } from '../build/processes.ts';
import type { GradedTrial } from '../contract/grading.ts';
import { SpareWorkers } from '../engine/spareWorkers.ts';
import { WorkerPool } from '../engine/workerPool.ts';
import { coresPerCluster, workersEach, workersMax, type Capacity } from './capacity.ts';
import { runJobs } from './jobs.ts';
import type { SimFinding, SimTask, SimWorkers } from './simulation/tasks.ts';
import type { PlannedTrial } from './trials/plan.ts';
import type { Runners } from './trials/runners.ts';
import { realRunsAtOnce } from './trials/searchTrial.ts';
import { runTrial, type TrialContext } from './trials/runTrial.ts';

/**
 * This only stops a program that has found a way to block the simulator. A run takes seconds, but shrinking one of Java can take
 * minutes on a busy machine.
 */
const taskTimeoutMs = 15 * 60_000;

export class Scheduler implements Runners {
  private readonly capacity: Capacity;
  private readonly attempt: Runners['runReal'];
  private readonly cores: Semaphore;
  private readonly clusters: Semaphore;
  private readonly spares: SpareWorkers<SimTask, SimFinding>;
  private unfinished = 0;
  private hasSimulated = false;

  constructor(capacity: Capacity, attempt: Runners['runReal'] = runTrial) {
    this.capacity = capacity;
    this.attempt = attempt;
    this.cores = new Semaphore(capacity.cores);
    this.clusters = new Semaphore(capacity.clusters);
    this.spares = new SpareWorkers(capacity.cores);
  }

  /** Like `runJobs`. Call it once: the spare workers end with it. */
  async runAll<Submission>(
    submissions: readonly Submission[],
    signal: AbortSignal | undefined,
    grade: (submission: Submission) => Promise<void>,
  ): Promise<void> {
    this.unfinished = submissions.length;
    try {
      await runJobs(submissions, { jobs: this.capacity.jobs, signal }, (submission) =>
        grade(submission).finally(() => this.unfinished--),
      );
    } finally {
      this.spares.close();
    }
  }

  /** Each worker starts its own sandboxes, so a submission gets more than one only when there are cores left over. */
  openWorkers(): SimWorkers {
    const { capacity, cores, spares } = this;
    const program = (): Promise<string> => {
      this.hasSimulated = true;
      return gradeJobProgram();
    };
    const share = (): number => workersEach(capacity, this.inProgress);
    return new WorkerPool({ program, workers: workersMax, taskTimeoutMs }, { cores, spares, share });
  }

  runBuild<Built>(build: () => Promise<Built>, signal?: AbortSignal): Promise<Built> {
    this.hasSimulated = true;
    return this.cores.holding(1, build, signal);
  }

  /** Whatever a crowded attempt does too late is inconclusive. Its retry has all the cores that a cluster needs. */
  runReal(trial: PlannedTrial, context: TrialContext): Promise<GradedTrial | undefined> {
    const { clusters, cores } = demandOf(trial, context);
    const attempt = (): Promise<GradedTrial | undefined> => {
      const isShared = cores < coresPerCluster && this.inProgress > this.capacity.clusters;
      const isSideBySide = trial.isSideBySide === true && cores === 0;
      const wasCrowded = (): boolean => isSideBySide || (isShared && (this.hasSimulated || clusters < 1));
      return this.attempt(trial, { ...context, wasCrowded });
    };
    const { signal } = context;
    return this.clusters.holding(clusters, () => this.cores.holding(cores, attempt, signal), signal);
  }

  private get inProgress(): number {
    return Math.min(this.capacity.jobs, this.unfinished);
  }
}

/** What a real run takes away from other real runs, and from simulations. */
function demandOf(
  { isLight, isSideBySide }: PlannedTrial,
  { isRetry, program }: TrialContext,
): Pick<Capacity, 'clusters' | 'cores'> {
  if (isRetry === true) return { clusters: 1, cores: coresPerCluster };
  if (isSideBySide === true) return { clusters: 1 / realRunsAtOnce, cores: 0 };
  if (isLight !== true) return { clusters: 1, cores: 1 };
  // Without namespaces, every further cluster is another that may want the same ports.
  return { clusters: program.network === 'netns' ? 0.5 : 1, cores: 0 };
}
