/**
 * An episode of a few outages, with a few requests in each. Most keys get few writes, since a write hides what went wrong before it.
 */
import type { Prng } from '../../base/prng.ts';
import { ordinaryDelayMs } from '../../checkers/promises/faultTimeline.ts';
import { tickMs } from '../../checkers/promises/writeOrder.ts';
import type { Statement } from '../../contract/statement.ts';
import type { DrawnFault, SearchAction } from './actions.ts';
import {
  delayMaxMsDefault,
  drawOutage,
  drawSkew,
  isolation,
  ordinaryDelays,
  type Layout,
  type Outage,
} from './drawFaults.ts';
import { answers, quietMs, tick, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

export class MixedEpisode extends Episode {
  /** The faults that last as long as the outages do. */
  private readonly background: readonly DrawnFault[];

  constructor(keyPrefix: string, statement: Statement, layout: Layout, prng: Prng) {
    // Leaving out some kinds of fault lets the others meet more often (Groce et al. 2012, "Swarm testing").
    const faults = (statement.faults ?? []).filter((name) => name === 'partition' || prng.chance(0.6));
    super(keyPrefix, { ...statement, faults }, layout, prng);
    const background: DrawnFault[] = [drawSkew(layout, prng), ordinaryDelays];
    this.background = background.filter(({ start }) => faults.includes(start));
  }

  *actions(): Actions {
    const { prng, clients } = this;
    // The last look has cut the links, and a program may take this long to trust them again.
    if (clients.readsAskPeers) yield { wait: 1000 * this.statement.patience };
    yield { faults: this.background };
    const mayRotate = !clients.hasLeader && this.allows('partition');
    if (prng.chance(0.35)) yield* this.briefOutages();
    else yield* mayRotate && prng.chance(0.45) ? this.rotation() : this.outages();
    yield* this.changeTo([], clients.busy);
    // These meet the repairs that are under way.
    if (clients.readsAskPeers && prng.chance(0.5)) yield* clients.readBack();
    if (prng.chance(0.4)) yield* clients.trickle();
    else if (mayRotate && !clients.readsAskPeers && prng.chance(0.6)) yield* this.duringSynchronization();
    yield answers;
    yield* this.ending();
  }

  private *outages(): Actions {
    const { prng, clients } = this;
    yield* clients.requests(true);
    for (let left = prng.int(2, 5); left > 0; left--) {
      const aimed = prng.chance(this.layout.proxy === undefined ? 0.25 : 0.5)
        ? clients.busy
        : prng.pick(this.layout.nodes);
      const outage = this.outage(aimed);
      yield* this.changeTo([...this.background, ...outage.faults], aimed);
      if (clients.readsAskPeers && prng.chance(0.6)) yield* clients.readBack();
      if (!clients.hasLeader && prng.chance(0.5)) clients.busy = prng.pick(this.layout.nodes);
      yield* clients.requests(outage.isMinor);
      if (prng.chance(0.4)) yield* clients.quietPeriod();
      if (prng.chance(0.1) && this.layout.proxy === undefined) yield* this.deadlineUnder(outage.faults);
    }
  }

  /** One outage keeps a request open, and another follows inside it. Each turn has a key of its own, which keeps any damage. */
  private *briefOutages(): Actions {
    const { prng, layout, background, clients } = this;
    const hasProxy = layout.proxy !== undefined;
    const faultsAt = (node: number): SearchAction => ({
      faults: [...background, ...drawOutage(node, this.statement, layout, prng).faults],
    });
    for (let left = prng.int(4, 8); left > 0; left--) {
      const key = clients.newKey();
      if (!clients.hasLeader) clients.busy = prng.pick(layout.nodes);
      const { busy } = clients;
      const peer = prng.pick(layout.nodes.filter((node) => node !== busy));
      yield* [{ ...clients.update(key, peer), ...(hasProxy && { retries: true as const }) }, answers, tick];
      yield faultsAt(prng.chance(clients.hasLeader ? 0.7 : 0.3) ? busy : peer);
      // An election may then fall inside the request.
      if (hasProxy) yield { wait: prng.int(0, 3000) };
      const isRead = clients.readsAskPeers && prng.chance(0.4);
      yield isRead
        ? { send: 'read', key, at: busy }
        : clients.update(clients.hasLeader ? clients.newKey() : key);
      yield { wait: prng.pick(hasProxy ? [60, 500, 900, 1400] : [1, 30, 100, 400]) };
      if (isRead || prng.chance(0.3)) yield* [clients.update(key, prng.pick(layout.nodes)), tick];
      if (!hasProxy && prng.chance(0.3)) yield answers;
      yield* [prng.chance(clients.hasLeader ? 0.3 : 0.7) ? faultsAt(busy) : { faults: background }, answers];
      if (!hasProxy) yield* clients.look(clients.keys.slice(-1), true);
      if (clients.hasLeader || prng.chance(0.5)) yield { faults: background };
    }
  }

  /** Each key's last update comes at another moment, so that one falls inside a synchronization that carries the one before. */
  private *duringSynchronization(): Actions {
    const { layout, clients } = this;
    const { faults = [], delayMaxMs: delayMs = delayMaxMsDefault } = this.statement;
    if (!faults.includes('slow')) return;
    const node = [clients.busy];
    const others = layout.nodes.filter((other) => other !== clients.busy);
    const keys = Array.from({ length: 5 }, () => clients.newKey());
    yield {
      faults: [
        { start: 'slow', from: node, to: others, delayMs },
        { start: 'slow', from: others, to: node, delayMs },
      ],
    };
    for (const key of keys) yield clients.update(key);
    for (const key of keys) yield* [{ wait: 1.5 * delayMs }, clients.update(key)];
    yield { faults: [] };
  }

  /** Each writer is cut off as the last one returns. So what a node has missed can reach it only through a third. */
  private *rotation(): Actions {
    const { prng, layout, background, clients } = this;
    const keys = [clients.newKey(), clients.newKey(), clients.newKey()];
    let isFirst = true;
    for (let left = prng.int(3, 6); left > 0; left--) {
      for (const key of keys) if (prng.chance(0.7)) yield clients.update(key);
      const away = clients.busy;
      const connected = layout.nodes.filter((node) => node !== away);
      const faults = [...background, isolation(away, prng.pick(['drop', 'reset', 'hold']))];
      clients.busy = prng.pick(connected);
      yield* [answers, { wait: 2 * ordinaryDelayMs }, { faults }];
      // Only now have the other two been connected for so long that they must serve.
      if (isFirst) yield* clients.burst();
      isFirst = false;
      if (!clients.readsAskPeers) yield { wait: prng.pick(quietMs) };
      if (clients.readsAskPeers && prng.chance(0.5)) yield* clients.races(keys, connected);
      for (const key of keys) yield { send: 'read', key, at: prng.pick(connected) };
      // The next writes overlap those reads, or the copies are read first.
      if (prng.chance(0.4) || !clients.readsAskPeers) continue;
      yield* [answers, { wait: 1000 * (this.statement.deadlines[0] ?? 0) + tickMs }];
      yield* [...clients.look(keys, false), { faults }];
    }
  }

  private outage(aimed: number): Outage {
    const { prng, layout, statement } = this;
    const first = drawOutage(aimed, statement, layout, prng);
    if (prng.chance(0.8)) return first;
    const second = drawOutage(prng.pick(layout.nodes), statement, layout, prng);
    return { faults: [...first.faults, ...second.faults], isMinor: false };
  }

  /** The faults change among open requests, at a message of an update, or just after its acknowledgement. */
  private *changeTo(faults: readonly DrawnFault[], aimed: number): Actions {
    const { prng, clients } = this;
    const restarts = this.restarts(aimed);
    const first = [...faults, ...restarts];
    const moment = prng.pick(['open', 'message', 'acknowledged', 'acknowledged']);
    if (moment === 'open') {
      yield* clients.burst();
      yield* [{ wait: prng.pick([1, 20, 60, 400]) }, { faults: first }];
    } else if (moment === 'message') {
      const after = { direction: prng.pick(['sent', 'received'] as const), count: prng.int(1, 3) };
      yield* [answers, { ...clients.update(clients.someKey()), interrupt: { after, faults: first } }];
    } else {
      const key = clients.someKey();
      yield* [answers, prng.pick([tick, { wait: prng.pick(quietMs) }]), clients.update(key), answers];
      if (this.layout.proxy === undefined && prng.chance(0.4))
        yield* clients.look([...new Set([key, ...clients.updated.slice(-2)])], true);
      yield { faults: first };
    }
    if (restarts.length > 0) yield { faults };
  }
}
