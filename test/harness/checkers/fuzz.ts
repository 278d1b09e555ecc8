/**
 * Differential fuzzing: a fast checker and its slow reference implementation must agree on every history. The seed is
 * fixed, so `npm test` tries the same histories everywhere. `ORDEAL_FUZZ_RUNS` sets the number of runs,
 * `ORDEAL_FUZZ_SCALE` multiplies each property's default, and `ORDEAL_FUZZ_SEED` changes the seed. A failure is
 * shrunk, and prints the seed and path that reproduce it.
 */
import * as fc from 'fast-check';

const seedDefault = 20_241_109;

/** Defines a mocha test. `property` must throw if the checker and its reference disagree. */
export function agreesOn<T>(
  title: string,
  arbitrary: fc.Arbitrary<T>,
  property: (value: T) => void,
  runsByDefault = 1_000,
): void {
  it(title, async function () {
    const scale = Number(process.env['ORDEAL_FUZZ_SCALE'] ?? 1);
    const numRuns = Number(process.env['ORDEAL_FUZZ_RUNS'] ?? scale * runsByDefault);
    const seed = Number(process.env['ORDEAL_FUZZ_SEED'] ?? seedDefault);
    this.timeout(180_000 + numRuns * 50);
    // fast-check also passes a context, which must not land in an optional parameter.
    await fc.assert(
      fc.property(arbitrary, (value) => property(value)),
      { seed, numRuns },
    );
  });
}
