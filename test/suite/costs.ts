/**
 * The table of what each test file and check costs. It decides what `npm test` holds, and what runs side by side.
 * `--record` writes it.
 */
import { readFileSync, writeFileSync } from 'node:fs';

export interface Cost {
  /** With all the processes that it starts. */
  readonly cpuSeconds: number;
  readonly seconds: number;
  /** How many cores it keeps busy, on average. */
  readonly cores: number;
  /** Whether it calls `needs`, starts a process or opens a connection, and may therefore need more than Node. */
  readonly usesSystem: boolean;
}

/** By the path of a test file, or the name of a check. */
export type Costs = Readonly<Record<string, Cost>>;

export const costsFile = 'test/suite/costs.json';

/** What is assumed without a row. It counts as quick, so that `npm test` runs a new file. */
const unmeasured: Cost = { cpuSeconds: 0, seconds: 0, cores: 1, usesSystem: false };

export function costOf(name: string, costs: Costs): Cost {
  return costs[name] ?? unmeasured;
}

export function readCosts(file = costsFile): Costs {
  return JSON.parse(readFileSync(file, 'utf8')) as Costs;
}

/** Writes the rows of these names, one on each line, so that a diff shows which have changed. */
export function writeCosts(costs: Costs, names: readonly string[], file = costsFile): void {
  const measured = names.filter((name) => name in costs).sort();
  const rows = measured.map((name) => `  ${JSON.stringify(name)}: ${JSON.stringify(costs[name])}`);
  writeFileSync(file, `{\n${rows.join(',\n')}\n}\n`);
}
