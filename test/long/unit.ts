/** A unit of the long tests: one independent, repeatable check that takes about a minute or more. */
export interface Outcome {
  readonly passed: boolean;
  /** One line with the measurements, followed by any failures. */
  readonly figure: string;
}

export interface Unit {
  readonly name: string;
  /** Typical duration on two idle cores. Shards and budgets are planned with it. */
  readonly seconds: number;
  /** The mocha file that it runs, if any. */
  readonly file?: string;
  /** Two such units can run at once. */
  readonly usesOneCore?: true;
  /** A release does not need it, so it runs only under `--budget` or by name. */
  readonly isFurther?: true;
  /** It is one of many alike, of which the weekly run takes a sample. */
  readonly rotates?: boolean;
  /** The system packages or permissions that it needs and this machine lacks. */
  lacking?(): readonly string[];
  run(): Promise<Outcome>;
}

/** The units that one module defines. */
export interface Kind {
  readonly module: string;
  readonly units: readonly Unit[];
  /** The code that they mainly test. They run it through commands, so no import leads there. */
  readonly folders: readonly string[];
}
