/** An episode in which writes strike the repairs that reads make. A node misses a few keys, and each is read and written as it returns. */
import { isolation, ordinaryDelays } from './drawFaults.ts';
import { answers, tick, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

/** Only a few of them put the write between the responses to the read and its repair. */
const races = 5;

export class ReadRepairEpisode extends Episode {
  /** None unless reads ask other nodes, and a node may be cut off. */
  *actions(): Actions {
    const { prng, layout, statement, clients } = this;
    if (!clients.readsAskPeers || !this.allows('partition')) return;
    const [away, writer] = prng.shuffle(layout.nodes);
    const keys = Array.from({ length: races }, () => clients.newKey());
    // The last look has cut the links, and a program may take this long to trust them again.
    yield* [{ wait: 1000 * statement.patience }, { faults: [isolation(away!, 'reset')] }];
    for (const key of keys) yield* [clients.update(key, writer), answers];
    yield* [tick, { faults: this.allows('slow') ? [ordinaryDelays] : [] }];
    yield* clients.races(keys, layout.nodes);
    yield { faults: [] };
    yield* this.ending();
  }
}
