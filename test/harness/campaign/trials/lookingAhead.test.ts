import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { lookingAhead, type Search } from '../../../../harness/campaign/trials/lookingAhead.ts';
import { deltaDebug } from '../../../../harness/campaign/trials/reductions.ts';
import type { Scenario } from '../../../../harness/campaign/trials/scenario.ts';
import type { Attempt, Candidate } from '../../../../harness/campaign/trials/shrink.ts';

/** A stand-in for a scenario is a list of numbers. */
const candidateOf = (items: readonly number[]): Candidate => ({
  scenario: items as unknown as Scenario,
  isHurried: false,
});
const itemsOf = ({ scenario }: Candidate): readonly number[] => scenario as unknown as readonly number[];

/** Removes numbers within a budget of steps. Returns all that it asked for. */
function searchWithin(budget: number): Search<readonly string[]> {
  return async (attempt) => {
    const asked: string[] = [];
    let kept: readonly number[] = [...Array(20).keys()];
    let left = budget;
    for (const candidate of deltaDebug(() => kept, candidateOf)) {
      if (left <= 0) break;
      asked.push(itemsOf(candidate).join());
      const { hasFailed, steps } = await attempt(candidate);
      left -= steps;
      if (hasFailed) kept = itemsOf(candidate);
    }
    return asked;
  };
}

function attemptNeeding(needed: readonly number[], candidate: Candidate): Attempt {
  const items = itemsOf(candidate);
  return { hasFailed: needed.every((one) => items.includes(one)), history: [], steps: 1 + items.length };
}

describe('a shrink that looks ahead', () => {
  it('asks for what it would ask alone, and leaves no other attempt wanted', async () => {
    const cases = [
      fc.uniqueArray(fc.nat(19), { maxLength: 6 }),
      fc.nat(400),
      fc.integer({ min: 1, max: 8 }),
    ] as const;
    const property = fc.asyncProperty(...cases, async (needed, budget, width) => {
      const search = searchWithin(budget);
      const alone = await search((candidate) => Promise.resolve(attemptNeeding(needed, candidate)));
      let wanted = 0;
      const start = (candidate: Candidate) => {
        assert.ok(++wanted <= width);
        const result = (): Promise<Attempt> => {
          wanted--;
          assert.ok(alone.includes(itemsOf(candidate).join()));
          return Promise.resolve(attemptNeeding(needed, candidate));
        };
        return { result, cancel: () => wanted-- };
      };
      assert.deepEqual(await lookingAhead(search, start, width), alone);
      assert.equal(wanted, 0);
    });
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });

  it('guesses every attempt, and early, as long as none fails', async () => {
    const all = [...Array(20).keys()];
    const startedBefore: number[] = [];
    let started = 0;
    const start = (candidate: Candidate) => {
      started++;
      const result = (): Promise<Attempt> => {
        startedBefore.push(started);
        return Promise.resolve(attemptNeeding(all, candidate));
      };
      return { result, cancel: () => assert.fail('a wrong guess') };
    };
    const { length } = await lookingAhead(searchWithin(Infinity), start, 4);
    assert.deepEqual(
      startedBefore,
      Array.from({ length }, (_, at) => Math.min(length, at + 4)),
    );
  });
});
