/**
 * The run for real processes: no faults, and as many updates at once as may overlap. It looks for races between threads, which the
 * simulator sees only at system calls. One node gets all updates, since those of another could hide one that is missing from a sum.
 */
import { answers, tick, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

/** Conditions without sizes promise no more than the least that they could state. */
const updatesDefault = 100;
const updatesMax = 300;
/** Each is overwritten only a few times, and all conditions allow this many. */
const keyCount = 40;

export class OverlapEpisode extends Episode {
  *actions(): Actions {
    const { prng, clients, statement, layout } = this;
    const { overlap = 1, sizes } = statement;
    const keys = Array.from({ length: keyCount }, () => clients.newKey());
    const groups = Math.floor(Math.min(updatesMax, sizes?.updates ?? updatesDefault) / overlap);
    clients.busy = prng.pick(layout.nodes);
    // Until a program has had time to find its peers, it need not serve requests.
    if (clients.readsAskPeers) yield { ...clients.read(keys[0]!, clients.busy), retries: true };
    for (let group = 0; group < groups; group++) {
      const shared = prng.chance(0.5) ? prng.pick(keys) : undefined;
      const updated = Array.from({ length: overlap }, () => shared ?? prng.pick(keys));
      for (const key of updated) yield clients.update(key);
      yield* [answers, ...clients.look([...new Set(updated)], true), tick];
    }
  }
}
