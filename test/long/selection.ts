/** Chooses among the long tests: those near a change, and the order in which a budget is spent. */
import { createPrng } from '../../harness/base/prng.ts';
import { testsNear } from '../suite/changed.ts';
import type { Referrers } from '../suite/references.ts';
import type { Kind, Unit } from './unit.ts';

/** The units whose mocha file or module is near a change, as for `npm test`, and those that test a changed folder. */
export function unitsNear(
  changed: readonly string[],
  kinds: readonly Kind[],
  testFiles: readonly string[],
  referrers: Referrers,
): readonly Unit[] {
  const near = new Set(testsNear(changed, [...testFiles, ...kinds.map(({ module }) => module)], referrers));
  const hasChanged = (folder: string): boolean => changed.some((file) => file.startsWith(`${folder}/`));
  return kinds.flatMap(({ module, units, folders }) =>
    folders.some(hasChanged)
      ? units
      : units.filter(({ file }) => near.has(file ?? module) || changed.includes(module)),
  );
}

/**
 * An order of which every beginning is a fair sample: each kind has had about the same time, on units drawn at random. A unit is
 * placed by the time at which it would be half done, if each kind had a machine to itself.
 */
export function interleaved(kinds: readonly (readonly Unit[])[], seed: string): readonly Unit[] {
  const prng = createPrng(seed);
  const placed: { readonly unit: Unit; readonly atSeconds: number }[] = [];
  for (const units of kinds) {
    let spentSeconds = 0;
    for (const unit of prng.shuffle(units)) {
      placed.push({ unit, atSeconds: spentSeconds + unit.seconds / 2 });
      spentSeconds += unit.seconds;
    }
  }
  return placed.sort((one, other) => one.atSeconds - other.atSeconds).map(({ unit }) => unit);
}
