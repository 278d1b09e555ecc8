/** Measures the time and memory of the checkers and the history reader, each round in a fresh process. */
import { statSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { resolve } from 'node:path';
import { UsageError } from '../../contract/exit.ts';
import { withTemporaryFolder } from '../../runtime/temporaryFolder.ts';
import { benchCases, growthPairs, outputPairs } from './cases.ts';
import { runCase, type CaseSummary, type RoundSettings } from './rounds.ts';
import { growthOf, outputCostsOf, type Growth, type OutputCost } from './table.ts';

export interface CheckersSettings extends Omit<RoundSettings, 'place'> {
  /** Selects the cases whose name contains this string. */
  readonly only?: string;
  /** A folder with recorded histories. */
  readonly histories?: string;
  /** Called for each selected case that needs `histories`, if none were given. */
  readonly onSkipped: (name: string) => void;
}

/** The output of `--json`; see benchCheckers.schema.json. */
export interface CheckersSummary {
  readonly rounds: number;
  readonly machine: {
    readonly node: string;
    readonly processor: string;
    readonly cores: number;
    readonly load: number;
  };
  readonly cases: readonly CaseSummary[];
  readonly growth: readonly Growth[];
  readonly outputCosts: readonly OutputCost[];
}

/** If interrupted, returns the cases that have finished. */
export async function benchCheckers(settings: CheckersSettings): Promise<CheckersSummary> {
  const { only = '', histories, rounds, onSkipped } = settings;
  if (histories !== undefined && !statSync(histories, { throwIfNoEntry: false })?.isDirectory())
    throw new UsageError(`--histories: ${histories} is not a folder`);
  const selected = benchCases.filter(({ name }) => name.includes(only));
  if (selected.length === 0)
    throw new UsageError(
      `no case matches '${only}'. Cases: ${benchCases.map(({ name }) => name).join(', ')}`,
    );
  const cases: CaseSummary[] = [];
  await withTemporaryFolder('ordeal-bench-', async (folder) => {
    const place = { folder, ...(histories !== undefined && { histories: resolve(histories) }) };
    for (const benchCase of selected) {
      if (benchCase.needsHistories && histories === undefined) {
        onSkipped(benchCase.name);
        continue;
      }
      const summary = await runCase(benchCase, { ...settings, place });
      if (summary === undefined) return;
      cases.push(summary);
    }
  });
  const machine = {
    node: process.version,
    processor: cpus()[0]?.model ?? 'unknown',
    cores: cpus().length,
    load: loadavg()[0] ?? 0,
  };
  return {
    rounds,
    machine,
    cases,
    growth: growthOf(growthPairs, cases),
    outputCosts: outputCostsOf(outputPairs, cases),
  };
}
