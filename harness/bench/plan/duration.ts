/** The steps of a benchmark and their estimated durations. */
import type { BenchSubject } from '../../contract/bench.ts';
import { copiesOf } from '../../decision/profile.ts';
import { repetitionRounds } from '../statistics/throughput.ts';
import type { Effort } from './effort.ts';

type Seconds = Effort['seconds'];

/** The kind comes first: `run quorum r=1 w=1, load 0, block 3`. */
export type Step = `${keyof Seconds} ${string}`;

export function secondsOf(step: Step, seconds: Seconds): number {
  return seconds[step.slice(0, step.indexOf(' ')) as keyof Seconds];
}

/** The replicas for which `seconds.sim` holds. */
const usualCopies = 3;

/** For one subject in virtual time. Every operation reaches all replicas of its key, so the work grows with their number. */
export function simSeconds(subject: BenchSubject, seconds: Seconds): number {
  return seconds.sim * Math.max(1, copiesOf(subject) / usualCopies);
}

/** For one subject on real processes. */
export function realSeconds(latencyRuns: number, overheadRuns: number, seconds: Seconds): number {
  const { capacity, repetition, run, overhead, freshness, failures, lostWrites, verdict } = seconds;
  const throughput = capacity + repetitionRounds * repetition;
  return (
    throughput + latencyRuns * run + overheadRuns * overhead + freshness + failures + lostWrites + verdict
  );
}
