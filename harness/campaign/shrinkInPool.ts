/** Shrinks a seed from the parent process, so that the attempts of a program run on several workers. */
import type { QueuedTask } from '../engine/workerPool.ts';
import type { BegunShrink, RecordedRun, Work } from './serve.ts';
import { lookingAhead } from './trials/lookingAhead.ts';
import { shrinkerOf, type Attempt } from './trials/shrink.ts';

/** Each attempt that fails makes those after it pointless, so more at once would gain little. */
const attemptsAtOnceMax = 8;

export async function shrinkInPool(
  seed: number,
  queue: <Result>(work: Work) => QueuedTask<Result>,
  jobs: number,
): Promise<RecordedRun> {
  const begun = await queue<RecordedRun | BegunShrink>({ kind: 'shrink', seed }).result();
  if (!('goal' in begun)) return begun;
  const { goal, constraints, entrances, timedFailure } = begun;
  const scenario = await lookingAhead(
    shrinkerOf(begun, { ...constraints, entrances: (size) => entrances[size]! }, goal.budget),
    (candidate) => queue<Attempt>({ kind: 'attempt', seed, goal, candidate }),
    Math.min(jobs, attemptsAtOnceMax),
  );
  return queue<RecordedRun>({ kind: 'record-shrunk', seed, scenario, timedFailure }).result();
}
