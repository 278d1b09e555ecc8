/** The order in which an area's tests meet a mutant. The quick ones catch most, and soon show an endless loop. */
import { costOf, readCosts, type Costs } from '../../suite/costs.ts';

const quickSecondsMax = 1;

/** Each stage is one run of mocha: first all quick files, then each other file, the cheapest first. */
export function stagesOf(
  files: readonly string[],
  costs: Costs = readCosts(),
): readonly (readonly string[])[] {
  const secondsOf = (file: string): number => costOf(file, costs).cpuSeconds;
  const quick = files.filter((file) => secondsOf(file) <= quickSecondsMax);
  const slow = files.filter((file) => !quick.includes(file));
  slow.sort((one, other) => secondsOf(one) - secondsOf(other));
  return [quick, ...slow.map((file) => [file])].filter((stage) => stage.length > 0);
}

export function cpuSecondsOf(files: readonly string[]): number {
  const costs = readCosts();
  return files.reduce((sum, file) => sum + costOf(file, costs).cpuSeconds, 0);
}
