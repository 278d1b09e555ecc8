/** The property that a page is drawn from one state, which its address holds. */
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { createPrng, type Prng } from '../../harness/base/prng.ts';

export interface Visit {
  /** Uses one control. */
  readonly act: (prng: Prng) => Promise<unknown>;
  /** Waits until the page and its address are at rest, and returns all that the state decides. */
  readonly shown: () => Promise<unknown>;
}

/** Whenever a visit has the same address again, after a control, a reload, Back or a link, it must show the same. */
export async function assertAddressHoldsState(
  page: Page,
  { act, shown }: Visit,
  { seed, rounds }: { readonly seed: number; readonly rounds: number },
): Promise<void> {
  const prng = createPrng(seed);
  const seen = new Map<string, unknown>();
  const look = async (after: string, mustBeKnown: boolean): Promise<void> => {
    const now = await shown();
    const address = await page.evaluate<string>('location.href');
    const context = `seed ${seed}, after ${after}, at ${address}`;
    if (mustBeKnown || seen.has(address)) assert.deepEqual(now, seen.get(address), context);
    seen.set(address, now);
  };
  const entry = (): Promise<number> => page.evaluate('navigation.currentEntry.index');
  const first = await entry();
  const elsewhere = async (back: (address: string) => Promise<unknown>): Promise<void> => {
    const address = await page.evaluate<string>('location.href');
    await page.goto('about:blank');
    await back(address);
  };
  const ways: Readonly<Record<string, () => Promise<unknown>>> = {
    'a reload': () => page.reload(),
    Back: async () => (await entry()) > first && page.goBack(),
    'another page and Back': () => elsewhere(() => page.goBack()),
  };
  await look('opening', false);
  for (let round = 0; round < rounds; round++)
    for (const [name, go] of prng.shuffle(Object.entries(ways))) {
      for (let actions = prng.int(1, 4); actions > 0; actions--) {
        await act(prng);
        await look('an action', false);
      }
      await go();
      await look(name, true);
    }
  await elsewhere((address) => page.goto(address));
  await look('a copied link', true);
  assert.ok(new Set([...seen.values()].map((one) => JSON.stringify(one))).size > 2, 'too little has changed');
}

/** Clicks one of the visible elements. */
export async function clickAny(page: Page, selector: string, prng: Prng): Promise<void> {
  const all = page.locator(selector).filter({ visible: true });
  await all.nth(prng.int(0, await all.count())).click();
}
