/**
 * An episode in which all that a race needs comes together. A node's peers have news for it, which is held back until a burst of
 * updates reaches that node. Its threads are held meanwhile, and its own messages are slow. Once it has responded, it is lost with
 * whatever is still in flight. Drawn separately, these would seldom meet.
 */
import type { DrawnFault, Send } from './actions.ts';
import { delayMaxMsDefault, drawAbsence } from './drawFaults.ts';
import { answers, outweighing, quietMs, timerMs, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

/** Updates that come together race in the node's threads. Spaced ones fall into each other's replication. */
type Burst = 'together' | 'close' | 'spaced' | 'single';

const gapsMs: Readonly<Record<Burst, number>> = { together: 0, close: 3, spaced: 30, single: 0 };
const bursts: readonly Burst[] = ['together', 'close', 'spaced'];
/** Where leaders are elected, the messages about one update could make another safe. So a single one follows a quiet period. */
const burstsBehindProxy: readonly Burst[] = [...bursts, 'single', 'single'];
/** A burst fits into it, and a round trip stays well within a timeout. */
const slowMs = 200;
/** Until the threads that were held have finished. */
const settlingMs = 100;

export class RaceEpisode extends Episode {
  *actions(): Actions {
    const { prng, layout, statement, clients } = this;
    // The last look has cut the links, and a program may take this long to trust them again.
    if (clients.readsAskPeers) yield { wait: 1000 * statement.patience };
    if (!clients.hasLeader) clients.busy = prng.pick(layout.nodes);
    for (const burst of prng.shuffle(layout.proxy === undefined ? bursts : burstsBehindProxy)) {
      yield* this.findLeader();
      if (burst === 'single') yield { wait: quietMs[1]! };
      const keys = this.keysOf(burst);
      yield* this.race(keys, gapsMs[burst]);
      yield* this.loseNode([...new Set(keys)]);
    }
    yield* this.ending();
  }

  private get peers(): readonly number[] {
    return this.layout.nodes.filter((node) => node !== this.clients.busy);
  }

  /** Behind a proxy, a write that succeeds shows that a node has taken over, and which. */
  private *findLeader(): Actions {
    const { layout, clients } = this;
    if (layout.proxy !== undefined) yield { ...clients.update(clients.newKey()), retries: true };
  }

  /** The key of each update. Two updates of one key may disturb each other, but either hides the loss of the other. */
  private keysOf(burst: Burst): readonly string[] {
    const { prng, statement, clients } = this;
    if (burst === 'single') return [clients.newKey()];
    const shared = burst !== 'spaced' && prng.chance(0.6) ? clients.newKey() : undefined;
    return Array.from({ length: statement.overlap ?? 1 }, () => shared ?? clients.newKey());
  }

  private *race(keys: readonly string[], gapMs: number): Actions {
    const { prng, statement, clients, peers } = this;
    const node = [clients.busy];
    const delayMs = Math.min(slowMs, statement.delayMaxMs ?? delayMaxMsDefault);
    const slow: DrawnFault[] = this.allows('slow') ? [{ start: 'slow', from: node, to: peers, delayMs }] : [];
    const held: DrawnFault[] = this.allows('one-way')
      ? [{ start: 'partition', from: peers, to: node, mode: 'hold' }]
      : [];
    const burst: Send[] = keys.map((key) => outweighing(clients.update(key)));
    yield { faults: [...slow, ...held] };
    if (!clients.hasLeader) yield* this.updatesAtPeers(keys);
    // A leader's news are the confirmations of its first update.
    else if (burst.length > 1) yield* [burst.shift()!, { wait: delayMs + settlingMs }];
    yield { faults: [...slow, ...held], holdsThreads: true };
    const newsAt = prng.int(0, Math.min(3, burst.length));
    for (const [at, update] of burst.entries()) {
      if (at > 0 && gapMs > 0) yield { wait: gapMs };
      if (at === newsAt) yield { faults: slow, holdsThreads: true };
      yield update;
    }
    yield answers;
  }

  private *updatesAtPeers(keys: readonly string[]): Actions {
    const { clients, peers } = this;
    const distinct = [...new Set(keys)];
    for (let at = 0; at < Math.max(peers.length, distinct.length); at++)
      yield clients.update(distinct[at % distinct.length]!, peers[at % peers.length]);
    yield { wait: clients.readsAskPeers ? settlingMs : timerMs };
    yield answers;
  }

  private *loseNode(keys: readonly string[]): Actions {
    const { prng, layout, statement, clients } = this;
    // What is held, or sent to a frozen node, is not lost.
    const allowed = (statement.faults ?? []).filter((name) => name === 'partition' || name === 'kill');
    const mode = prng.pick(['silent', 'silent', 'drop', 'reset'] as const);
    const faults = drawAbsence({ faults: allowed }, layout, prng, mode)(clients.busy);
    yield* [{ faults: [...faults, ...this.restarts(clients.busy)] }, { faults }, { wait: settlingMs }];
    yield* this.findLeader();
    // A read that asks other nodes must find the updates without this one.
    const reader = clients.readsAskPeers ? prng.pick(this.peers) : clients.busy;
    if (layout.proxy === undefined) for (const key of keys) yield clients.read(key, reader);
    yield* [answers, { faults: [] }, { wait: prng.pick(quietMs.slice(0, 2)) }];
  }
}
