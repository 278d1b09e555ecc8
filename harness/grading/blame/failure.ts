/** The facts about a failure that may decide who is to blame. Ordeal's own sentences are not among them. */
import { phraseOf, quotationsIn } from '../../contract/messages/index.ts';
import type { ProcessFailure } from '../../contract/processFailure.ts';
import type { Problem, Results } from '../../contract/results.ts';

export interface StagedFailure extends ProcessFailure {
  /** `run`: a node that had once started failed later, for example at a restart. */
  readonly stage: Problem['kind'] | 'run';
}

export function failureOf({ problem, gaps }: Pick<Results, 'problem' | 'gaps'>): StagedFailure | undefined {
  if (problem !== undefined) return failureBehind(problem);
  const failure = gaps.find((gap) => gap.failure !== undefined)?.failure;
  if (failure !== undefined) return { ...failure, stage: 'run' };
  // A node that keeps running reports what the machine denies it in its responses.
  const output = gaps[0]?.error;
  return output === undefined ? undefined : { stage: 'run', ending: { kind: 'unknown' }, output };
}

/** If no process failed, the output is what the problem quotes: responses, logs and the errors of hooks. */
export function failureBehind(problem: Problem): StagedFailure {
  const { kind: stage, failure, explanation } = problem;
  if (failure !== undefined) return { ...failure, stage };
  return { stage, ending: { kind: 'unknown' }, output: quotationsIn(phraseOf(problem, explanation)) };
}
