/** The test options that grading sets, and their spelling as `jepsen` flags. */

export interface TrialOptions {
  readonly submission?: string;
  /** JSON that overrides fields of submission.json. */
  readonly rules?: string;
  readonly model?: string;
  readonly bug?: string;
  readonly network?: 'netns';
  readonly sandbox?: true;
  readonly test?: string;
  readonly seed?: number;
  readonly timeLimit?: number;
  readonly workload?: string;
  readonly faults?: string;
  readonly faultInterval?: number;
  readonly nodes?: number;
  /** `option=value` pairs; later ones win. */
  readonly set?: readonly string[];
  readonly guarantee?: string;
}

/** Journal keys hash these flags. Changing their spelling or order invalidates every stored journal. */
const flags: Readonly<Record<keyof TrialOptions, string>> = {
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
};

export function flagsOf(options: TrialOptions): readonly string[] {
  return (Object.keys(flags) as (keyof TrialOptions)[]).flatMap((name) =>
    [options[name] ?? []]
      .flat()
      .flatMap((value) => (value === true ? [flags[name]] : [flags[name], String(value)])),
  );
}

/** The trial's options override the program's. */
export function combineOptions(program: TrialOptions, trial: TrialOptions): TrialOptions {
  return { ...program, ...trial, set: [...(program.set ?? []), ...(trial.set ?? [])] };
}
