/** A unit of the long tests: one independent, repeatable check that takes at most five minutes. */
export interface Outcome {
  readonly passed: boolean;
  /** One line with the measurements, followed by any failures. */
  readonly figure: string;
  /** What a unit adds to its pool: how many cases it tried, and how many of them went well. */
  readonly count?: { readonly hits: number; readonly tries: number };
}

/** A statistical claim whose sample is split over several units. Its threshold applies to the sum of their counts. */
export interface Pool {
  readonly name: string;
  readonly unitNames: readonly string[];
  readonly shareMin: number;
}

export interface Unit {
  readonly name: string;
  /** Typical duration on two idle cores. Budgets are planned with it until it has been measured, and shards always. */
  readonly seconds: number;
  /** The mocha file that it runs, if any. */
  readonly file?: string;
  /**
   * How many cores it keeps busy, on average. Without this it has the machine to itself, as it must if it measures time or starts
   * a worker for each core.
   */
  readonly cores?: number;
  /** It stays on one core, which makes simulations much cheaper (suite/cores.ts). Real clusters need several, to race. */
  readonly isPinned?: boolean;
  /** A release does not need it, so it runs only under `--budget` or by name. */
  readonly isFurther?: true;
  readonly pool?: Pool;
  /** The system packages or permissions that it needs and this machine lacks. */
  lacking?(): readonly string[];
  /** Is called in a process of its own. */
  run(): Promise<Outcome>;
}

/** The units that one module defines. */
export interface Kind {
  /** It must export the units, singly or in lists. */
  readonly module: string;
  readonly units: readonly Unit[];
  /** The code that they mainly test. They run it through commands, so no import leads there. */
  readonly folders: readonly string[];
}

export function further(unit: Unit): Unit {
  return { ...unit, isFurther: true };
}

export function pooled(name: string, shareMin: number, units: readonly Unit[]): readonly Unit[] {
  const pool = { name, shareMin, unitNames: units.map((unit) => unit.name) };
  return units.map((unit) => ({ ...unit, pool }));
}

/** Finds a unit among the exports of its module. */
export function unitIn(exports: object, name: string): Unit | undefined {
  return (Object.values(exports).flat() as readonly Partial<Unit>[]).find(
    (value): value is Unit => value.name === name && value.run !== undefined,
  );
}
