/**
 * An episode in which a request waits for a silent node, while a write of the same key succeeds. What a program does once that request
 * fails, such as undoing it, must leave the write alone. Random outages seldom bring the two together.
 */
import { isolation } from './drawFaults.ts';
import { answers, atLevel, tick, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

export class FailingRequestEpisode extends Episode {
  /** None without the level `ALL`, since only that lets a request fail at a node which can serve another. */
  *actions(): Actions {
    const { prng, layout, clients } = this;
    const { levels = [], patience } = this.statement;
    if (!clients.readsAskPeers || !this.allows('partition') || !levels.includes('ALL')) return;
    const [node, silent] = prng.shuffle(layout.nodes) as [number, number];
    const key = clients.newKey();
    // The last look has cut the links, and a program may take this long to trust them again.
    yield { wait: 1000 * patience };
    yield* [atLevel('ALL', clients.update(key, node)), answers, tick];
    yield { faults: [isolation(silent, prng.pick(['silent', 'hold']))] };
    const failing = prng.chance(0.7) ? clients.update(key, node) : clients.read(key, node);
    yield* [atLevel('ALL', failing), tick];
    yield* [atLevel('QUORUM', clients.update(key, node)), answers];
    yield* [...clients.look([key], false), { faults: [] }];
  }
}
