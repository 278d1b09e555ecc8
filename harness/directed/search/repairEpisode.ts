/**
 * An episode in which faults strike the repair. One or two nodes miss a few updates, and return one at a time. The last leaves again
 * at each step of its repair in turn. Hardly a request follows the updates, since it could repair what the program would not.
 */
import type { Boundary } from '../../contract/breakpoint.ts';
import type { SearchFault } from '../../contract/statement.ts';
import type { DrawnFault } from './actions.ts';
import { apart, drawAbsence } from './drawFaults.ts';
import { answers, atLevel, quietMs, tick, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';

/** After a message that the node has received, its acknowledgement is lost. After one that it has sent, the rest of the repair is. */
const boundaries: readonly Boundary[] = [1, 2, 3].flatMap((count) => [
  { direction: 'received', count },
  { direction: 'sent', count },
]);
/** Time for a message to be given up. */
const timeoutMs = quietMs[1]!;

export class RepairEpisode extends Episode {
  /** None if the conditions let no node miss an update. */
  *actions(): Actions {
    const { prng, layout, statement, clients } = this;
    if (this.absenceOf(1).length === 0) return;
    // The last look has cut the links, and a program may take this long to trust them again.
    if (clients.readsAskPeers) yield { wait: 1000 * statement.patience };
    if (layout.proxy !== undefined) yield { ...clients.update(clients.newKey()), retries: true };
    if (!clients.hasLeader) clients.busy = prng.pick(layout.nodes);
    const peers = prng.shuffle(layout.nodes.filter((node) => node !== clients.busy));
    const absences = peers
      .slice(0, prng.pick([1, 2, 2]))
      .map((node) => ({ node, faults: this.absenceOf(node) }));
    for (let count = 1; count <= absences.length; count++)
      yield* this.backlog(absences.slice(0, count).flatMap(({ faults }) => faults));
    const awayMs = prng.pick(quietMs.slice(1, 3));
    yield { wait: awayMs };
    const last = prng.pick(absences);
    if (absences.length > 1) yield* [{ faults: last.faults }, { wait: this.repairMs }];
    yield* this.interruptedReturn(
      last.node,
      peers.filter((node) => node !== last.node),
      awayMs + (absences.length > 1 ? this.repairMs : 0),
    );
    yield* this.ending();
  }

  /** Time for a repair to start. Nodes that ask each other for every request may repair seldom, and cost little meanwhile. */
  private get repairMs(): number {
    const deadlineMs = this.clients.readsAskPeers ? 1000 * (this.statement.deadlines.at(-1) ?? 0) : 0;
    return Math.max(deadlineMs, ...quietMs);
  }

  /** Only an acknowledged write has to arrive, and a quorum may need the nodes that are away. */
  private *backlog(faults: readonly DrawnFault[]): Actions {
    const { prng, clients, statement } = this;
    yield { faults };
    for (let left = prng.int(2, 4); left > 0; left--) {
      const { level: _, ...update } = clients.update(prng.chance(0.8) ? clients.newKey() : clients.someKey());
      yield* [statement.levels?.includes('ONE') ? atLevel('ONE', update) : update, answers, tick];
    }
  }

  /** The node has been away for `awayMs` since the last request. */
  private *interruptedReturn(node: number, bystanders: readonly number[], awayMs: number): Actions {
    const { prng, layout, clients, statement } = this;
    // Their messages would be counted too, and might do the repair.
    const cuts = !clients.hasLeader && this.allows('partition') ? apart([node], bystanders, 'reset') : [];
    // A program may give a peer up after a longer outage than the statement allows.
    const leftMs = 1000 * (statement.sizes?.quietSeconds ?? Infinity) - awayMs;
    const cutsAt = (step: number): readonly DrawnFault[] =>
      (step + 1) * (this.repairMs + timeoutMs) <= leftMs ? cuts : [];
    yield { faults: cutsAt(0) };
    // This may overtake the repair of its key.
    if (prng.chance(0.25)) yield clients.update(clients.updated.at(-1)!, prng.pick(layout.nodes));
    for (const [step, after] of boundaries.entries()) {
      // Sometimes the sender of the repair leaves instead. Restarts are costly to simulate, and may lengthen a deadline.
      const absence = this.absenceOf(prng.chance(0.15) ? clients.busy : node, ['pause', 'kill']);
      yield { faults: [...cutsAt(step), ...absence], atMessage: { node, after, withinMs: this.repairMs } };
      yield* [{ wait: timeoutMs }, { faults: cutsAt(step + 1) }];
    }
    yield* [answers, { faults: [] }];
  }

  /** A cut takes the place of the `avoided` faults, if it may. What is held, or sent to a frozen node, arrives and needs no repair. */
  private absenceOf(node: number, avoided: readonly SearchFault[] = ['pause']): readonly DrawnFault[] {
    const { statement, layout, prng } = this;
    const { faults: allowed = [] } = statement;
    const faults = this.allows('partition') ? allowed.filter((name) => !avoided.includes(name)) : allowed;
    return drawAbsence({ faults }, layout, prng, prng.pick(['drop', 'reset']))(node);
  }
}
