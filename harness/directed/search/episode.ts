/** What all kinds of episode share. An episode has fresh keys, and ends with a look at every copy after the deadlines. */
import type { Prng } from '../../base/prng.ts';
import { tickMs } from '../../checkers/promises/writeOrder.ts';
import type { SearchFault, Statement } from '../../contract/statement.ts';
import type { DrawnFault } from './actions.ts';
import type { Layout } from './drawFaults.ts';
import { answers, Clients, quietMs, type Actions } from './drawRequests.ts';

export abstract class Episode {
  protected readonly clients: Clients;
  protected readonly statement: Statement;
  protected readonly layout: Layout;
  protected readonly prng: Prng;

  /** The statement has only the faults of this episode. */
  constructor(keyPrefix: string, statement: Statement, layout: Layout, prng: Prng) {
    this.statement = statement;
    this.layout = layout;
    this.prng = prng;
    this.clients = new Clients(keyPrefix, statement, layout, prng);
  }

  abstract actions(): Actions;

  protected allows(fault: SearchFault): boolean {
    return this.statement.faults?.includes(fault) === true;
  }

  /** Idle nodes cost as much to simulate as busy ones. So a deadline is awaited only if a copy is still outdated. */
  protected *ending(reads: Actions = this.clients.look(this.clients.keys, false)): Actions {
    const { clients } = this;
    const { deadlines } = this.statement;
    const lastMs = 1000 * (deadlines.at(-1) ?? 0) + tickMs;
    // Nodes that ask each other for every request have little to do meanwhile.
    const firstMs = clients.readsAskPeers ? lastMs : this.prng.pick(quietMs.slice(-2));
    const look = [...reads, { faults: [] }];
    yield* [{ wait: firstMs }, ...look];
    let waitedMs = firstMs;
    for (const deadlineMs of deadlines
      .map((seconds) => 1000 * seconds + tickMs)
      .filter((ms) => ms > firstMs)) {
      // Behind a proxy, a look cuts links, and so the time starts again.
      const wait = this.layout.proxy === undefined ? deadlineMs - waitedMs : deadlineMs;
      for (const action of [{ wait }, ...look]) yield { ...action, ifOutdated: true };
      waitedMs = deadlineMs;
    }
  }

  /** Nodes that are killed, and restart at once. Without the node that the outage aims at, all depends on the others' disks. */
  protected restarts(aimed: number): readonly DrawnFault[] {
    const { prng, layout, statement } = this;
    if (!this.allows('kill') || prng.chance(0.4)) return [];
    const { nodes } = layout;
    const others = nodes.filter((node) => node !== aimed);
    const group = prng.pick([[prng.pick(nodes)], others, others, prng.shuffle(nodes)]);
    return group.slice(0, statement.killedMax).map((node) => ({ start: 'kill', nodes: [node] }));
  }

  /** The nodes that are connected have their deadlines while another is away. */
  protected *deadlineUnder(faults: readonly DrawnFault[]): Actions {
    const { clients } = this;
    const { deadlines } = this.statement;
    if (deadlines.length === 0) return;
    yield* [
      answers,
      { faults },
      { wait: 1000 * this.prng.pick(clients.readsAskPeers ? deadlines : deadlines.slice(0, 1)) + tickMs },
    ];
    yield* clients.look(clients.keys.slice(-4), false);
  }
}
