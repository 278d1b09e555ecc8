/**
 * An episode in which messages to one node are late, and that node is read after each that reaches it. The next message may
 * repair what a late one has undone, so a look at the end would miss it.
 */
import type { DrawnFault } from './actions.ts';
import { delayMaxMsDefault } from './drawFaults.ts';
import { answers, timerMs, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

const readsInARow = 4;

/** Whose update overtakes the late message. If the delay `lasts`, it also meets the messages that are sent on a timer. */
interface Race {
  readonly winner: 'sender' | 'other';
  readonly lasts: boolean;
}

const races: readonly Race[] = [
  { winner: 'sender', lasts: false },
  { winner: 'other', lasts: false },
  { winner: 'other', lasts: true },
];

export class LateMessageEpisode extends Episode {
  /** None if a read may change a copy, or show that of another node. */
  *actions(): Actions {
    if (this.clients.readsAskPeers || this.layout.proxy !== undefined || !this.allows('slow')) return;
    for (const race of this.prng.shuffle(races)) yield* this.delay(race);
    yield* this.ending();
  }

  private *delay({ winner, lasts }: Race): Actions {
    const { prng, layout, clients } = this;
    const { delayMaxMs: delayMs = delayMaxMsDefault } = this.statement;
    const sender = clients.hasLeader ? 1 : prng.pick(layout.nodes);
    const others = layout.nodes.filter((node) => node !== sender);
    const receiver = prng.pick(others);
    const key = clients.newKey();
    const slow: DrawnFault = { start: 'slow', from: [sender], to: [receiver], delayMs };
    // Two of these pass before the late message arrives.
    const gap = { wait: Math.ceil(delayMs * prng.pick([0.2, 0.3, 0.4])) };
    yield* [{ faults: [slow] }, clients.update(key, sender), gap];
    if (!lasts) yield { faults: [] };
    // The same client sends it, so that it replaces the first.
    yield { ...clients.update(key, winner === 'sender' ? sender : prng.pick(others)), by: sender };
    const read = clients.read(key, receiver);
    yield* [gap, read];
    for (let left = readsInARow; left > 0; left--)
      yield { ...read, awaitsMessageMs: lasts ? timerMs : delayMs };
    yield* [answers, { faults: [] }];
  }
}
