/** The parts of the suite, and which of them `npm test` holds. */
import { glob } from 'zx';
import { costOf, type Costs } from './costs.ts';

/** The npm scripts that `test:all` runs before the tests. */
export const checks: readonly string[] = ['typecheck', 'lint', 'site'];

/** Testing a model, comparing quorum sizes, and grading. They start processes, but only Node's. */
const mainUses = ['test/e2e/mainUses.test.ts', 'test/e2e/grade.test.ts'];

const quickCpuSecondsMax = 1;
const quickSecondsMax = 5;

export function allTestFiles(): readonly string[] {
  return glob.sync('test/**/*.test.{ts,tsx}').sort();
}

/** Whether `npm test` runs the file. */
export function isQuick(file: string, costs: Costs): boolean {
  if (mainUses.includes(file)) return true;
  if (file.includes(rootMark)) return false;
  const { cpuSeconds, seconds, usesSystem } = costOf(file, costs);
  return !usesSystem && cpuSeconds <= quickCpuSecondsMax && seconds <= quickSecondsMax;
}

/** The word in the name of a file whose tests need root. */
export const rootMark = '.root.';
