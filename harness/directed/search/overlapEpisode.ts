/**
 * The run for real processes: no faults, and as many updates at once as may overlap. It looks for races between threads at places
 * where the simulator switches none. One node gets most updates, and one of each group goes to a peer, which then has news for it.
 */
import { answers, outweighing, tick, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

/** Conditions without sizes promise no more than the least that they could state. */
const updatesDefault = 100;
const updatesMax = 300;
/** Each is overwritten only a few times, and all conditions allow this many. */
const keyCount = 40;
/** The update of a group that goes to a peer. Those before it still race with each other. */
const newsAt = 2;

export class OverlapEpisode extends Episode {
  *actions(): Actions {
    const { prng, clients, statement, layout } = this;
    const { overlap = 1, sizes } = statement;
    const keys = Array.from({ length: keyCount }, () => clients.newKey());
    const groups = Math.floor(Math.min(updatesMax, sizes?.updates ?? updatesDefault) / overlap);
    if (!clients.hasLeader) clients.busy = prng.pick(layout.nodes);
    const peers = layout.nodes.filter((node) => node !== clients.busy);
    // Until a program has had time to find its peers, it need not serve requests.
    if (clients.readsAskPeers) yield { ...clients.read(keys[0]!, clients.busy), retries: true };
    for (let group = 0; group < groups; group++) {
      const shared = prng.chance(0.5) ? prng.pick(keys) : undefined;
      const updated = Array.from({ length: overlap }, () => shared ?? prng.pick(keys));
      for (const [at, key] of updated.entries())
        yield at === newsAt ? clients.update(key, prng.pick(peers)) : outweighing(clients.update(key));
      // Reads of every key at every node would cost more than all the updates.
      const [first, ...others] = new Set(updated);
      yield* [answers, ...others.map((key) => clients.read(key, clients.busy))];
      yield* [...clients.look([first!], true), tick];
    }
  }
}
