/** Runs units side by side, and accounts for each: passed, failed or not run. */
import { runJobs } from '../suite/schedule.ts';
import type { Pass, Result } from './record.ts';
import { durationText, Timing } from './timing.ts';
import type { Outcome, Pool, Unit } from './unit.ts';
import type { Execute } from './unitProcess.ts';

export interface RunOptions {
  /** A unit starts only if its expected time fits into what is left of this. One that has started may finish. */
  readonly budgetSeconds: number;
  /** The passes that stand, by name. Their units are not run again. */
  readonly passes: ReadonlyMap<string, Pass>;
  /** More units, for the time that is left at the end. It is no fault if some of them do not fit after all. */
  readonly sample: (leftSeconds: number) => readonly Unit[];
  readonly timing: Timing;
  readonly execute: Execute;
  /** A unit that takes longer is taken to hang. */
  readonly limitSeconds: (unit: Unit) => number;
  readonly interrupt: AbortSignal;
  readonly record: (name: string, result: Result) => void;
  readonly print: (line: string) => void;
}

const progressMs = 60_000;
/** If more units than this did not run for one reason, only their number is shown. */
const namesMax = 10;

/** Resolves to the exit code: 0 if all passed, 1 if any failed, otherwise 2. */
export async function runUnits(units: readonly Unit[], options: RunOptions): Promise<number> {
  const run = new Run(options);
  const due = units.filter(({ name }) => !options.passes.has(name));
  const notRun = await run.runAll(due, `${due.length} of ${units.length} units are due`);
  const sample = options.interrupt.aborted ? [] : options.sample(run.leftSeconds);
  const leftOut = await run.runAll(sample, `Sampling ${sample.length} further units`);
  return run.summarize([...units, ...sample.filter((unit) => !leftOut.has(unit))], notRun);
}

/** Units that need the whole machine come first, or they would wait until all others are done. Short ones fill the end. */
export function inRunningOrder(units: readonly Unit[], timing: Timing): readonly Unit[] {
  const rankOf = (unit: Unit): number => (timing.coresOf(unit) === timing.cores ? 0 : 1);
  return units.toSorted(
    (one, other) => rankOf(one) - rankOf(other) || timing.seconds(other) - timing.seconds(one),
  );
}

class Run {
  private readonly options: RunOptions;
  private readonly startedMs = performance.now();
  private readonly passes: Map<string, Pass>;
  private readonly failures: string[] = [];
  /** With the time at which each started. */
  private readonly running = new Map<Unit, number>();

  constructor(options: RunOptions) {
    this.options = options;
    this.passes = new Map(options.passes);
  }

  get leftSeconds(): number {
    return this.options.budgetSeconds - secondsSince(this.startedMs);
  }

  /** Resolves to the units that did not run, each with the reason. */
  async runAll(units: readonly Unit[], title: string): Promise<ReadonlyMap<Unit, string>> {
    const { timing, print } = this.options;
    const notRun = new Map<Unit, string>();
    if (units.length === 0) return notRun;
    print(`${title}: about ${durationText(timing.wallSeconds(units))}.`);

    const unfinished = new Set(units);
    const progress = setInterval(() => this.printProgress([...unfinished]), progressMs);
    const jobs = inRunningOrder(units, timing).map((unit) => ({
      cores: timing.coresOf(unit),
      run: async () => {
        const reason = this.whyNotStart(unit) ?? (await this.runUnit(unit));
        if (reason !== undefined) notRun.set(unit, reason);
        unfinished.delete(unit);
      },
    }));
    await runJobs(jobs, timing.cores).finally(() => clearInterval(progress));
    return notRun;
  }

  private whyNotStart(unit: Unit): string | undefined {
    if (this.options.interrupt.aborted) return 'interrupted';
    if (this.options.timing.seconds(unit) > this.leftSeconds) return 'over the budget';
    const lacking = unit.lacking?.() ?? [];
    return lacking.length > 0 ? `needs ${lacking.join(', ')}` : undefined;
  }

  /** Resolves to the reason if it has no result. */
  private async runUnit(unit: Unit): Promise<string | undefined> {
    const { execute, interrupt, limitSeconds, record, print } = this.options;
    const stop = new AbortController();
    const abort = (): void => stop.abort();
    const limit = setTimeout(abort, limitSeconds(unit) * 1000);
    interrupt.addEventListener('abort', abort);
    const startedMs = performance.now();
    this.running.set(unit, startedMs);
    const ended = await execute(unit, stop.signal).catch((error: unknown) => failure(String(error)));
    this.running.delete(unit);
    interrupt.removeEventListener('abort', abort);
    clearTimeout(limit);
    if (ended === undefined && interrupt.aborted) return 'interrupted';

    const outcome = ended ?? failure(`did not end within ${durationText(limitSeconds(unit))}`);
    const result = { outcome, seconds: secondsSince(startedMs), endedMs: Date.now() };
    record(unit.name, result);
    const line = `${outcome.passed ? '✔' : '✘'} ${unit.name} (${Math.round(result.seconds)} s): ${outcome.figure}`;
    print(line);
    if (outcome.passed) this.passes.set(unit.name, { ...result, isOnThisCode: true });
    else {
      this.passes.delete(unit.name);
      this.failures.push(line);
    }
    return undefined;
  }

  private printProgress(unfinished: readonly Unit[]): void {
    const { timing, print } = this.options;
    const left = durationText(Math.max(0, Math.min(timing.wallSeconds(unfinished), this.leftSeconds)));
    const running = [...this.running].map(([{ name }, ms]) => `${name} (${Math.round(secondsSince(ms))} s)`);
    print(`… ${unfinished.length} units to go, about ${left}. Running: ${running.join('; ')}`);
  }

  /** Returns the exit code. */
  summarize(units: readonly Unit[], notRun: ReadonlyMap<Unit, string>): number {
    const { timing, print } = this.options;
    for (const pool of new Set(units.flatMap((unit) => unit.pool ?? []))) this.judge(pool);
    // Failures are repeated last, because CI services often keep only the end of a long log.
    if (notRun.size > 0) print(`\nnot run:\n${notRunLines(notRun).join('\n')}`);
    if (this.failures.length > 0) print(`\nfailed:\n${this.failures.join('\n')}`);

    const passed = units.filter(({ name }) => this.passes.has(name));
    const passes = passed.map(({ name }) => this.passes.get(name)!);
    const earlier = passes.filter(({ isOnThisCode }) => !isOnThisCode).length;
    const measured = new Timing(timing.cores, Object.fromEntries(this.passes));
    const sum = durationText(passes.reduce((seconds, pass) => seconds + pass.seconds, 0));
    const wall = durationText(measured.wallSeconds(passed));
    print(
      `\nThis run took ${durationText(secondsSince(this.startedMs))}. ` +
        `The times of all passes add up to ${sum}, or about ${wall} on ${timing.cores} cores.`,
    );
    print(
      `${passed.length} passed (${passed.length - earlier} on this code, ${earlier} on earlier code), ` +
        `${this.failures.length} failed, ${notRun.size} not run`,
    );
    if (this.failures.length > 0) return 1;
    return notRun.size > 0 || this.options.interrupt.aborted ? 2 : 0;
  }

  /** Units of the pool that passed in other runs count too. */
  private judge({ name, unitNames, shareMin }: Pool): void {
    const counts = unitNames.flatMap((unitName) => this.passes.get(unitName)?.outcome.count ?? []);
    if (counts.length < unitNames.length) {
      this.options.print(`- ${name}: not judged, with ${counts.length} of its ${unitNames.length} units`);
      return;
    }
    const hits = counts.reduce((sum, count) => sum + count.hits, 0);
    const tries = counts.reduce((sum, count) => sum + count.tries, 0);
    const isMet = hits / tries >= shareMin;
    const line = `${isMet ? '✔' : '✘'} ${name}: ${hits} of ${tries}, and ${Math.round(100 * shareMin)} % are required`;
    this.options.print(line);
    if (!isMet) this.failures.push(line);
  }
}

function notRunLines(notRun: ReadonlyMap<Unit, string>): readonly string[] {
  return [...new Set(notRun.values())].flatMap((reason) => {
    const names = [...notRun].filter(([, why]) => why === reason).map(([{ name }]) => name);
    return (names.length > namesMax ? [`${names.length} units`] : names).map(
      (name) => `- ${name}: ${reason}`,
    );
  });
}

function failure(figure: string): Outcome {
  return { passed: false, figure };
}

function secondsSince(ms: number): number {
  return (performance.now() - ms) / 1000;
}
