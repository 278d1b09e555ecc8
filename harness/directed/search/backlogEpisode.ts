/**
 * An episode in which one node falls far behind, and more goes wrong before it has caught up.
 *
 * A program may send a backlog one update at a time, even inside a client's request, and may wait for a silent node once for each.
 * So this episode has no ordinary delays, under which deadlines would run, and it is the last of its run. And while a node
 * with a backlog is away, it awaits no deadline for what another has missed.
 */
import type { Prng } from '../../base/prng.ts';
import { ordinaryDelayMs } from '../../checkers/promises/faultTimeline.ts';
import type { Statement } from '../../contract/statement.ts';
import { keyPadding, valueLimit, type DrawnFault, type Send } from './actions.ts';
import { delayMaxMsDefault, drawAbsence, drawSkew, type Absence, type Layout } from './drawFaults.ts';
import { answers, quietMs, tick, type Actions } from './drawRequests.ts';
import { onLogScale, type DrawnSizes } from './drawSizes.ts';
import { Episode } from './episode.ts';

/** Each group of a series may wait for a silent node, and that time has to be simulated. So long series have larger groups. */
const groupsMax = 30;
/** What a key's number adds to its prefix. */
const keyDigitsMax = 3;

export class BacklogEpisode extends Episode {
  private readonly sizes: DrawnSizes;
  /** The keys of the series, which take them in turn. */
  private readonly keys: readonly string[];
  private readonly endsWithRestart: boolean;
  private readonly absence: Absence;
  /** The node that falls behind. Behind a proxy, an election may change its number. */
  private behind: number;
  private turn = 0;

  constructor(sizes: DrawnSizes, statement: Statement, layout: Layout, prng: Prng) {
    const { faults: allowed = [] } = statement;
    const faults = allowed.filter((name) => name !== 'kill' || !sizes.killsLast);
    super('b'.padEnd(sizes.keyLength - keyDigitsMax, keyPadding), { ...statement, faults }, layout, prng);
    this.sizes = sizes;
    this.keys = Array.from({ length: sizes.keys }, () => this.clients.newKey());
    this.endsWithRestart = sizes.killsLast && allowed.includes('kill');
    this.absence = drawAbsence(this.statement, layout, prng);
    this.behind = prng.pick(layout.nodes.slice(this.clients.hasLeader ? 1 : 0));
  }

  *actions(): Actions {
    const { prng, layout, clients, sizes } = this;
    // Until a program has had time to find its peers, it need not serve requests.
    if (clients.readsAskPeers) yield { wait: 1000 * this.statement.patience };
    if (this.allows('clock') && prng.chance(0.5)) yield { faults: [drawSkew(layout, prng)] };
    if (!clients.hasLeader) clients.busy = prng.pick(this.others);
    yield* this.singleUpdate();
    if (sizes.updates > sizes.backlog) {
      yield* this.series(sizes.updates - sizes.backlog, prng.pick([[clients.busy], layout.nodes]));
      // What a timer had yet to send would add to the backlog.
      yield { wait: quietMs.at(clients.hasLeader ? 0 : -1)! };
    }
    yield* this.leave();
    yield { wait: 1000 * sizes.quietSeconds };
    const writesAlone = !clients.hasLeader && !clients.readsAskPeers && prng.chance(0.5);
    yield* this.series(sizes.backlog, [clients.busy], writesAlone ? layout.nodes : this.others);
    yield { wait: prng.pick([ordinaryDelayMs, ...quietMs.slice(0, 3)]) };
    if (layout.proxy !== undefined || prng.chance(0.7)) yield* this.secondFault(!writesAlone);
    else yield* this.slowReturn();
    yield* [answers, { faults: [] }];
    yield* this.ending(this.lookAtAll());
    if (this.endsWithRestart) yield* this.restartAll();
  }

  private get others(): readonly number[] {
    return this.layout.nodes.filter((node) => node !== this.behind);
  }

  /** An elected leader may be the one that leaves, with updates that only it has. */
  private *leave(): Actions {
    const { clients } = this;
    const isLeader = this.layout.proxy !== undefined && this.prng.chance(0.35);
    yield { faults: this.absence(isLeader ? 1 : this.behind) };
    if (isLeader) {
      for (let left = 3; left > 0; left--) yield clients.update(clients.newKey());
      this.behind = 2;
    }
    yield* this.singleUpdate();
  }

  /** Another node leaves too, usually the one that has the backlog to send. They return one at a time, in either order. */
  private *secondFault(mayAwaitDeadline: boolean): Actions {
    const { prng, layout, clients } = this;
    const hasProxy = layout.proxy !== undefined;
    const node = hasProxy && prng.chance(0.8) ? 1 : prng.pick(this.others);
    const first = this.absence(this.behind);
    const second = drawAbsence(this.statement, layout, prng)(node);
    const both = [...first, ...second];
    yield* [{ faults: [...both, ...this.restarts(this.behind)] }, { faults: both }];
    if (prng.chance(0.5)) yield clients.update(clients.newKey());
    yield { wait: prng.pick(quietMs.slice(0, 3)) };
    const returnsFirst = prng.chance(0.7);
    yield { faults: returnsFirst ? second : first };
    if (returnsFirst && !clients.hasLeader) clients.busy = prng.pick([clients.busy, this.behind]);
    if (clients.readsAskPeers) yield* clients.readBack();
    // An update may start a repair that has to come without one.
    if (hasProxy || prng.chance(0.6)) yield* this.meetRepair();
    if (hasProxy && returnsFirst && node === 1) this.behind = 3;
    if (hasProxy) return;
    if (returnsFirst && mayAwaitDeadline && prng.chance(0.4)) yield* this.deadlineUnder(second);
    else yield* clients.quietPeriod();
  }

  /** The node returns over slow links, so that updates and another outage fall inside its repair. */
  private *slowReturn(): Actions {
    const { prng, clients, behind, others } = this;
    const { delayMaxMs: delayMs = delayMaxMsDefault } = this.statement;
    if (!this.allows('slow') || delayMs <= ordinaryDelayMs) return;
    const faults: DrawnFault[] = [
      { start: 'slow', from: [behind], to: others, delayMs },
      { start: 'slow', from: others, to: [behind], delayMs },
    ];
    yield { faults };
    for (let left = 5; left > 0; left--)
      yield* [{ wait: prng.int(delayMs, 3 * delayMs) }, clients.update(clients.someKey())];
    if (prng.chance(0.6)) yield* [{ faults: this.absence(behind) }, { wait: prng.pick(quietMs) }];
  }

  /** Updates a new key and one of the backlog, and sees at once which nodes have them. */
  private *meetRepair(): Actions {
    const { clients, keys } = this;
    yield* this.singleUpdate();
    yield* [clients.update(keys[(this.turn - 1) % keys.length]!), answers];
    if (this.layout.proxy === undefined && !clients.readsAskPeers)
      yield* clients.look([...new Set(clients.updated.slice(-2))], true);
  }

  /** As many nodes as may be down at once have to load all that they have stored, and go on from there. */
  private *restartAll(): Actions {
    const nodes = this.prng.shuffle(this.layout.nodes).slice(0, this.statement.killedMax);
    yield* [{ faults: nodes.map((node): DrawnFault => ({ start: 'kill', nodes: [node] })) }, { faults: [] }];
    yield* this.singleUpdate();
    yield* this.ending(this.clients.look(this.someKeys(), false));
  }

  /** Of a key that no series overwrites. Behind a proxy, it also finds the leader. */
  private *singleUpdate(): Actions {
    const update = this.clients.update(this.clients.newKey());
    yield* [this.layout.proxy === undefined ? update : { ...update, retries: true as const }, answers, tick];
  }

  /** A limit may apply to each node's own updates, so only one in ten goes to the `rareWriters`. */
  private *series(count: number, writers: readonly number[], rareWriters = writers): Actions {
    const { prng, keys } = this;
    const { overlap = 1 } = this.statement;
    const series = Array.from({ length: count }, () =>
      this.sizedUpdate(keys[this.turn++ % keys.length]!, prng.pick(prng.chance(0.1) ? rareWriters : writers)),
    );
    yield { series, overlap: prng.int(Math.min(overlap, Math.ceil(count / groupsMax)), overlap + 1) };
  }

  private sizedUpdate(key: string, node: number): Send {
    const { prng, sizes } = this;
    const { level: _, ...update } = this.clients.update(key, node);
    const size = onLogScale(prng.pick([1, prng.next()]), 1, sizes.value);
    if (update.send === 'add') return update.omits === undefined ? { ...update, value: size } : update;
    // The last three digits keep it apart from all other values.
    const value = update.value! + valueLimit * Math.max(0, Math.floor(size / valueLimit) - 1);
    // Only acknowledged writes have to arrive, and a write quorum may need the node that is away.
    const isAtOne = this.statement.levels?.includes('ONE') === true && !update.omits && prng.chance(0.5);
    return { ...update, value, ...(isAtOne && { level: 'ONE' }) };
  }

  /** Reads every key at the node that was behind, and some at the others. */
  private lookAtAll(): Actions {
    const some = this.someKeys();
    const keys = this.clients.keys.filter((key) => !some.includes(key));
    return this.clients.look(some, false, { at: this.behind, keys });
  }

  private someKeys(): readonly string[] {
    const { keys, updated } = this.clients;
    return [...new Set([updated[0]!, ...this.prng.shuffle(keys).slice(0, 3), ...updated.slice(-4)])];
  }
}
