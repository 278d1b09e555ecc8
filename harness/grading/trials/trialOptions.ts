/** The test options that grading sets, and their spelling as `jepsen` flags. */
import type { RunSettings } from '../../contract/runOptions.ts';

export type TrialOptions = Pick<RunSettings, keyof typeof flags>;

/** Journal keys hash these flags. Changing their spelling or order invalidates every stored journal. */
const flags = {
  submission: '--submission',
  rules: '--rules',
  model: '--model',
  bug: '--bug',
  network: '--network',
  sandbox: '--sandbox',
  test: '--test',
  seed: '--seed',
  timeLimit: '--time-limit',
  workload: '--workload',
  faults: '--faults',
  faultInterval: '--fault-interval',
  nodes: '--nodes',
  set: '--set',
  guarantee: '--guarantee',
} as const;

export function flagsOf(options: TrialOptions): readonly string[] {
  return (Object.keys(flags) as (keyof TrialOptions)[]).flatMap((name) =>
    [options[name] ?? []]
      .flat()
      .flatMap((value) =>
        typeof value === 'boolean' ? (value ? [flags[name]] : []) : [flags[name], String(value)],
      ),
  );
}

/** The trial's options override the program's. */
export function combineOptions(program: TrialOptions, trial: TrialOptions): TrialOptions {
  return { ...program, ...trial, set: [...(program.set ?? []), ...(trial.set ?? [])] };
}
