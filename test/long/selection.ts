/** Chooses among the long tests: those near a change, a shard, and a sample that fits a budget. */
import { createPrng } from '../../harness/base/prng.ts';
import { testsNear } from '../suite/changed.ts';
import { reaching, type Referrers } from '../suite/references.ts';
import type { Results } from './record.ts';
import { Timing } from './timing.ts';
import type { Kind, Pool, Unit } from './unit.ts';

/** The units whose mocha file or module is near a change, as for `npm test`, and those that test a changed folder. */
export function unitsNear(
  changed: readonly string[],
  kinds: readonly Kind[],
  testFiles: readonly string[],
  referrers: Referrers,
): readonly Unit[] {
  // A mocha file that only a unit runs is not among the suite's.
  const files = kinds.flatMap(({ module, units }) => [module, ...units.flatMap(({ file }) => file ?? [])]);
  const near = new Set(testsNear(changed, [...new Set([...testFiles, ...files])], referrers));
  const redefined = reaching(
    changed.filter((file) => /^test\/long\/[^/]+\.ts$/.test(file)),
    referrers,
  );
  const tested = changed.filter((file) => !file.endsWith('/README.md'));
  const hasChanged = (folder: string): boolean => tested.some((file) => file.startsWith(`${folder}/`));
  return kinds.flatMap(({ module, units, folders }) =>
    redefined.has(module) || folders.some(hasChanged)
      ? units
      : units.filter(({ file }) => near.has(file ?? module)),
  );
}

/** The units of a pool form one group, since it is judged only when all have run. Every other unit is a group by itself. */
function groupsOf(units: readonly Unit[]): readonly (readonly Unit[])[] {
  const groups = new Map<Pool | Unit, Unit[]>();
  for (const unit of units) {
    const key = unit.pool ?? unit;
    groups.set(key, [...(groups.get(key) ?? []), unit]);
  }
  return [...groups.values()];
}

/** Shard `index` of `count`, from 1, in the original order. Each group, longest first, goes to the shard with the least work. */
export function shardOf(units: readonly Unit[], index: number, count: number): readonly Unit[] {
  // Every machine must arrive at the same shards, so nothing that it has measured counts.
  const timing = new Timing(2);
  const longestFirst = groupsOf(units).toSorted(
    (one, other) => timing.wallSeconds(other) - timing.wallSeconds(one),
  );
  const seconds = Array.from({ length: count }, () => 0);
  const chosen = new Set<Unit>();
  for (const group of longestFirst) {
    const least = Math.min(...seconds);
    const shard = seconds.indexOf(least);
    seconds[shard] = least + timing.wallSeconds(group);
    if (shard === index - 1) for (const unit of group) chosen.add(unit);
  }
  return units.filter((unit) => chosen.has(unit));
}

/** First those that failed, then those that never ran, in an order that `seed` draws, and then the oldest passes. */
export function oldestFirst(units: readonly Unit[], results: Results, seed: string): readonly Unit[] {
  function rankOf({ name }: Unit): number {
    const result = results[name];
    if (result === undefined) return 0;
    return result.outcome.passed ? result.endedMs : -1;
  }
  const groups = createPrng(seed).shuffle(groupsOf(units));
  return groups.flat().sort((one, other) => rankOf(one) - rankOf(other));
}

/** Takes each unit in turn that this machine can run, and that fits into what is left of the budget. */
export function sampleOf(units: readonly Unit[], budgetSeconds: number, timing: Timing): readonly Unit[] {
  const sample: Unit[] = [];
  let leftSeconds = budgetSeconds;
  for (const unit of units) {
    if (timing.seconds(unit) > leftSeconds || (unit.lacking?.() ?? []).length > 0) continue;
    sample.push(unit);
    leftSeconds -= timing.wallSeconds([unit]);
  }
  return sample;
}
