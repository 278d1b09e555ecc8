/** Splits the long tests into shards, runs them, and accounts for every unit: passed, failed or not run. */
import { twoAtATime } from './twoAtATime.ts';
import type { Outcome, Unit } from './unit.ts';

/** Shard `index` of `count`, from 1, in the original order. Each unit, longest first, goes to the shard with the least work. */
export function shardOf(units: readonly Unit[], index: number, count: number): readonly Unit[] {
  const seconds = Array.from({ length: count }, () => 0);
  const chosen = new Set<Unit>();
  for (const unit of units.toSorted((one, other) => other.seconds - one.seconds)) {
    const least = Math.min(...seconds);
    const shard = seconds.indexOf(least);
    seconds[shard] = least + unit.seconds;
    if (shard === index - 1) chosen.add(unit);
  }
  return units.filter((unit) => chosen.has(unit));
}

/** Any so many consecutive turns run every unit. */
export const turnsInRotation = 8;

/** The units that do not rotate, and this turn's part of those that do. */
export function sampleOf(units: readonly Unit[], turn: number): readonly Unit[] {
  const rotating = units.filter(({ rotates }) => rotates);
  const chosen = new Set(shardOf(rotating, (turn % turnsInRotation) + 1, turnsInRotation));
  return units.filter((unit) => !unit.rotates || chosen.has(unit));
}

export interface RunOptions {
  /** A unit does not start unless its declared time fits into what is left of this. */
  readonly budgetSeconds: number;
  /** Outcomes on the same code, by name. Units that passed are not run again. */
  readonly earlier: Readonly<Record<string, Outcome>>;
  readonly record: (name: string, outcome: Outcome) => void;
  readonly print: (line: string) => void;
}

/** Resolves to the exit code: 0 if all passed, 1 if any failed, otherwise 2. */
export async function runUnits(units: readonly Unit[], options: RunOptions): Promise<number> {
  const { budgetSeconds, earlier, record, print } = options;
  const deadlineMs = performance.now() + budgetSeconds * 1000;
  const failed: string[] = [];
  const notRun: string[] = [];
  let passed = 0;

  function report({ name }: Unit, took: string, outcome: Outcome): void {
    const line = `${outcome.passed ? '✔' : '✘'} ${name} (${took}): ${outcome.figure}`;
    print(line);
    if (outcome.passed) passed++;
    else failed.push(line);
  }

  async function runUnit(unit: Unit): Promise<void> {
    const known = earlier[unit.name];
    const lacking = unit.lacking?.() ?? [];
    const startedMs = performance.now();
    if (known?.passed) report(unit, 'earlier', known);
    else if (lacking.length > 0) notRun.push(`- ${unit.name}: needs ${lacking.join(', ')}`);
    else if (startedMs + unit.seconds * 1000 > deadlineMs) notRun.push(`- ${unit.name}: over the budget`);
    else {
      const outcome = await unit.run().catch((error: unknown) => ({ passed: false, figure: String(error) }));
      record(unit.name, outcome);
      report(unit, `${Math.round((performance.now() - startedMs) / 1000)} s`, outcome);
    }
  }

  for (const batch of batchesOf(units)) await twoAtATime(batch, runUnit);
  // Failures are repeated last, because CI services often keep only the end of a long log.
  if (notRun.length > 0) print(`\nnot run:\n${notRun.join('\n')}`);
  if (failed.length > 0) print(`\nfailed:\n${failed.join('\n')}`);
  print(`${passed} passed, ${failed.length} failed${notRun.length > 0 ? `, ${notRun.length} not run` : ''}`);
  return failed.length > 0 ? 1 : notRun.length > 0 ? 2 : 0;
}

/** Consecutive single-core units share a batch; every other unit has the machine to itself. */
function batchesOf(units: readonly Unit[]): readonly (readonly Unit[])[] {
  const batches: Unit[][] = [];
  for (const unit of units) {
    const last = batches.at(-1);
    if (unit.usesOneCore && last?.[0]?.usesOneCore) last.push(unit);
    else batches.push([unit]);
  }
  return batches;
}
