/**
 * Draws a run from a statement's conditions. It knows no mistake and expects nothing: checkers/promises judges the history.
 *
 * Most runs are small, and mix many faults. If the conditions state `sizes`, every fourth run varies those instead. Conditions
 * without them have to keep their runs, since hand-outs and repeat commands hold them.
 */
import { createPrng, type Prng } from '../../base/prng.ts';
import type { Statement } from '../../contract/statement.ts';
import type { SearchAction } from './actions.ts';
import { BacklogEpisode } from './backlogEpisode.ts';
import type { Layout } from './drawFaults.ts';
import type { Actions } from './drawRequests.ts';
import { drawSizes } from './drawSizes.ts';
import { LateMessageEpisode } from './lateMessageEpisode.ts';
import { MixedEpisode } from './mixedEpisode.ts';

const seedsPerSizedRun = 4;

export function drawRun(statement: Statement, layout: Layout, seed: number): readonly SearchAction[] {
  const prng = createPrng(`search/${seed}`);
  if (statement.sizes === undefined || seed % seedsPerSizedRun !== 1)
    return [...smallRun(statement, layout, prng)];
  const sizes = drawSizes(statement.sizes, Math.floor(seed / seedsPerSizedRun), prng.fork('sizes'));
  return [
    // A large run costs enough to play and to shrink without it.
    ...(sizes.isLarge ? [] : new LateMessageEpisode('a', statement, layout, prng.fork('late')).actions()),
    ...new BacklogEpisode(sizes, statement, layout, prng.fork('backlog')).actions(),
  ];
}

function* smallRun(statement: Statement, layout: Layout, prng: Prng): Actions {
  // Until a program has had time to find its peers, it need not serve requests.
  if (prng.chance(0.4)) yield { wait: 1000 * statement.patience };
  for (const [number, keyPrefix] of ['a', 'b'].entries())
    yield* new MixedEpisode(keyPrefix, statement, layout, prng.fork(`${number}`)).actions();
}
