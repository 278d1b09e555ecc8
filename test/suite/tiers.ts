/** Which run a test belongs to, as its title says, and how a lane runs only a part of a file. */
import type { Suite, Test } from 'mocha';

/** `long` tests belong to the release set, and `further` ones do not. */
export type Tier = 'ci' | 'long' | 'further';

/** Every `count`-th test of a tier, beginning with the one at `index`, from 0. */
export interface Part {
  readonly tier: Tier;
  readonly index: number;
  readonly count: number;
}

const tagOf = (tier: Tier): string => ` [${tier}]`;

export function tagged(title: string, tier: Tier): string {
  return title + tagOf(tier);
}

/** A long test in a further suite is a further test. */
function tierOf(test: Test): Tier {
  return (['further', 'long'] as const).find((tier) => test.fullTitle().includes(tagOf(tier))) ?? 'ci';
}

/** Removes all other tests. Mocha runs no hook of a suite that is left without any. */
export function keepOnly(root: Suite, { tier, index, count }: Part): void {
  const all: Test[] = [];
  root.eachTest((test) => all.push(test));
  const kept = new Set(all.filter((test) => tierOf(test) === tier).filter((_, at) => at % count === index));
  for (const { parent } of all) parent!.tests = parent!.tests.filter((test) => kept.has(test));
}
