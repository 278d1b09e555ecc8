/** Distributes the seeds of a campaign over worker processes, which run simMain.ts. */
import { fork, type ChildProcess } from 'node:child_process';
import { jobFlags, simJobProgram } from '../../build/processes.ts';
import { HarnessError } from '../../contract/exit.ts';
import { profileOf, type Trial } from '../../runtime/sim/trial.ts';
import { campaignOf, simReproLine, type CampaignOptions } from './campaign.ts';
import type { SeedRange } from './result.ts';
import type { FromJob, ToJob } from './simMain.ts';

export interface Work {
  readonly options: CampaignOptions;
  readonly seeds: SeedRange;
  readonly jobs: number;
  readonly onTrial: (trial: Trial) => void;
  /** Stops the work; batches in progress are discarded. */
  readonly signal: AbortSignal;
}

/** Small enough for steady progress reports, large enough that workers rarely wait for the parent. */
const seedsPerBatch = 8;

export async function runSeeds(work: Work): Promise<void> {
  const { signal } = work;
  const { first, count } = work.seeds;
  let next = first;
  const nextBatch = (): readonly number[] => {
    const size = signal.aborted ? 0 : Math.min(seedsPerBatch, first + count - next);
    const seeds = Array.from({ length: size }, (_, at) => next + at);
    next += size;
    return seeds;
  };
  const program = await simJobProgram();
  if (signal.aborted) return;
  const size = Math.min(work.jobs, Math.ceil(count / seedsPerBatch));
  const jobs = Array.from({ length: size }, () =>
    fork(program, { execArgv: [...jobFlags], stdio: ['ignore', 'ignore', 'pipe', 'ipc'] }),
  );
  const stop = (): void => {
    for (const job of jobs) job.kill('SIGKILL');
  };
  signal.addEventListener('abort', stop);
  // A worker notices that its parent is gone only between batches.
  process.on('exit', stop);
  try {
    await Promise.all(jobs.map((job) => feed(job, nextBatch, work)));
  } finally {
    signal.removeEventListener('abort', stop);
    process.removeListener('exit', stop);
    stop();
  }
}

/** Sends batches to one worker until none are left. */
function feed(
  job: ChildProcess,
  nextBatch: () => readonly number[],
  { options, onTrial, signal }: Work,
): Promise<void> {
  return new Promise((resolve, reject) => {
    let stderr = '';
    job.stderr?.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    // A failed send means that the worker died, which `close` reports with more detail.
    const send = (message: ToJob): boolean => job.send(message, () => undefined);
    job.on('message', (message: FromJob) => {
      try {
        if ('defect' in message) throw simulatorFailure(options, message.seed, message.defect);
        for (const trial of message.trials) onTrial(trial);
        const seeds = nextBatch();
        if (seeds.length > 0) send({ seeds });
        else resolve();
      } catch (error) {
        reject(error as Error);
      }
    });
    job.on('error', reject);
    job.on('close', (code, killedBy) => {
      if (signal.aborted) resolve();
      else
        reject(new HarnessError(`a simulation worker exited with ${killedBy ?? code}\n${stderr}`.trimEnd()));
    });
    send({ options });
  });
}

function simulatorFailure(options: CampaignOptions, seed: number, stack: string): HarnessError {
  const profile = profileOf(campaignOf(options), seed).name;
  return new HarnessError(
    `the simulator itself failed at seed ${seed}; reproduce it with\n  ${simReproLine(options, { seed, profile })}\n${stack}`,
  );
}
