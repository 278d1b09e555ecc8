/** The test options that grading sets, and their conversion to `jepsen` flags. */
import type { NetworkKind } from '../../contract/config.ts';
import { flagArgs } from '../../text/flags.ts';
import type { RunSettings } from '../../contract/runOptions.ts';

/** `testFolder` is no flag, so it appears neither in a journal's key nor in a student's command. */
export type TrialOptions = Pick<RunSettings, (typeof flags)[number] | 'testFolder'>;

/** Journal keys hash these flags. Changing their spelling or order invalidates every stored journal. */
const flags = [
  'submission',
  'manifest',
  'rules',
  'model',
  'bug',
  'network',
  'sandbox',
  'test',
  'seed',
  'timeLimit',
  'workload',
  'faults',
  'faultInterval',
  'nodes',
  'set',
  'guarantee',
  'rate',
] as const;

export function flagsOf(options: TrialOptions): readonly string[] {
  return flagArgs(options, flags);
}

export function networkOf({ network }: TrialOptions): NetworkKind {
  return network === 'netns' ? 'netns' : 'links';
}

/** The trial's options override the program's. */
export function combineOptions(program: TrialOptions, trial: TrialOptions): TrialOptions {
  return { ...program, ...trial, set: [...(program.set ?? []), ...(trial.set ?? [])] };
}
