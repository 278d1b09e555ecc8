/**
 * An episode whose faults know nothing of its requests. The script is random, or a part of a directed test, and the planned strikes
 * fall at random places in it.
 */
import type { Prng } from '../../base/prng.ts';
import type { Statement } from '../../contract/statement.ts';
import type { DirectedTest } from '../directedTest.ts';
import type { DrawnFault, SearchAction, Send, SetFaults } from './actions.ts';
import { ordinaryDelays, type Layout, type Outage } from './drawFaults.ts';
import { answers, quietMs, tick, timerMs, type Actions } from './drawRequests.ts';
import { Episode } from './episode.ts';
import type { FaultPlan, Strike } from './faultPlan.ts';
import { TestExcerpt } from './testExcerpt.ts';

export interface Overlay extends Pick<FaultPlan, 'skew' | 'strikes'> {
  /** Present in the first episode of a run. */
  readonly atStartUp?: Outage;
  /** Without it, the script is random. */
  readonly test?: DirectedTest | undefined;
}

/** Well within the time for which a node waits for another. */
const briefMs = [10, 100, 400];

/** Often long enough for the nodes that are still connected to synchronize. */
const lastOutageMs = [1, 1300, 3200, 3200];

export class OverlaidEpisode extends Episode {
  private readonly overlay: Overlay;
  private readonly background: readonly DrawnFault[];
  private outages: readonly Outage[] = [];
  /** Those that belong to the script. */
  private scripted: readonly DrawnFault[] = [];

  constructor(keyPrefix: string, overlay: Overlay, statement: Statement, layout: Layout, prng: Prng) {
    super(keyPrefix, statement, layout, prng);
    this.overlay = overlay;
    this.background = [...overlay.skew, ...(this.allows('slow') && prng.chance(0.5) ? [ordinaryDelays] : [])];
  }

  *actions(): Actions {
    const { prng, clients, statement, layout } = this;
    const { atStartUp, strikes, test } = this.overlay;
    const script = test ? new TestExcerpt(clients, statement, layout, prng).of(test) : [...clients.traffic()];
    if (atStartUp !== undefined) this.outages = [atStartUp];
    yield { ...this.faults, ...(atStartUp && { atStartUp: true }) };
    if (atStartUp !== undefined) yield* this.firstUpdate();
    const places = this.placesIn(script);
    for (const [at, action] of script.entries()) {
      if ('faults' in action) this.scripted = action.faults;
      if (!('send' in action)) yield 'faults' in action ? this.faults : action;
      else {
        yield* this.request(action);
        for (const strike of strikes.filter((_, share) => places[share] === at))
          yield* this.strike(strike, action);
      }
    }
    yield* [answers, { wait: prng.pick(lastOutageMs) }];
    // Under the ordinary delays, a read's repair takes long enough to meet a write.
    if (clients.readsAskPeers) yield* [{ faults: this.background }, ...clients.readBack(), answers];
    yield { faults: [] };
    // These meet the repairs that are under way.
    if (prng.chance(0.4)) yield* [clients.update(clients.newKey(), prng.pick(layout.nodes)), answers];
    yield* this.ending();
  }

  /** Of a key that the script does not overwrite. It may come once the nodes have tried for a while to find each other. */
  private *firstUpdate(): Actions {
    const { prng, clients, layout } = this;
    if (prng.chance(0.4)) yield { wait: prng.pick(quietMs.slice(-2)) };
    yield* this.request({ ...clients.update(clients.newKey(), prng.pick(layout.nodes)), retries: true });
    yield* [answers, tick];
  }

  private get faults(): SetFaults {
    const all = [...this.background, ...this.scripted, ...this.outages.flatMap(({ faults }) => faults)];
    if (this.allows('partition') || this.allows('one-way')) return { faults: all };
    // Delays add up. Where no cut can hold a message, a program may rely on the longest delay that the conditions state.
    const latestDelay = all.findLast(({ start }) => start === 'slow');
    return { faults: all.filter((fault) => fault.start !== 'slow' || fault === latestDelay) };
  }

  /**
   * The position of the update that each strike follows. Each has an equal share of the updates. The last often follows them all,
   * since a further update may repair what it has broken.
   */
  private placesIn(script: readonly SearchAction[]): readonly (number | undefined)[] {
    const { prng } = this;
    const { length } = this.overlay.strikes;
    const updates = script.flatMap((action, at) => ('send' in action && action.send !== 'read' ? [at] : []));
    return Array.from({ length }, (_, share) => {
      if (share === length - 1 && prng.chance(0.5)) return updates.at(-1);
      return updates[Math.floor(((share + prng.next()) / length) * updates.length)];
    });
  }

  /** A node that is down or frozen gets no requests. So an update goes to another node, or brings back the only one that takes it. */
  private *request(request: Send): Actions {
    const { prng, layout, clients } = this;
    const running = layout.nodes.filter((node) => !this.outages.some((outage) => stops(outage, node)));
    const { retries: _, ...once } = request;
    if (layout.proxy !== undefined) return yield this.canElect ? request : once;
    if (running.includes(request.at) || request.send === 'read') return yield once;
    if (!clients.hasLeader && running.length > 0) return yield { ...once, at: prng.pick(running) };
    this.outages = this.outages.filter((outage) => !stops(outage, request.at));
    yield* [{ wait: prng.pick(quietMs.slice(0, 2)) }, this.faults, once];
  }

  /** Otherwise a client would retry until its patience ends. */
  private get canElect(): boolean {
    const { outages, scripted } = this;
    const away = scripted.reduce((count, { nodes }) => count + (nodes?.length ?? 1), outages.length);
    return away <= 1 && outages.every(({ isMinor }) => isMinor);
  }

  /** `request` has just been sent. */
  private *strike({ outage, victim, moment, relation }: Strike, request: Send): Actions {
    const { prng, clients } = this;
    if (relation === 'after-repair') {
      this.outages = [];
      yield* [answers, this.faults];
    }
    const before = this.outages;
    this.outages = relation === 'replaces' ? [outage] : [...before, outage];
    // The next leader then has only what these had on their disks.
    const restarts = this.layout.proxy === undefined ? [] : this.restarts(victim);
    const change = { faults: [...this.faults.faults, ...restarts] };
    if (moment === 'at-once') yield* [answers, change];
    else if (moment === 'quiet') yield* [answers, { wait: prng.pick(quietMs.slice(0, 3)) }, change];
    else {
      const after = { direction: moment, count: prng.pick([1, 1, 2, 3, 4]) };
      yield { ...change, atMessage: { node: victim, after, withinMs: timerMs } };
    }
    if (restarts.length > 0) yield this.faults;
    if (relation !== 'brief') return;
    this.outages = before;
    // It meets the messages that the outage holds up, which may carry the version before it.
    yield* [tick, clients.update(request.key, request.at), { wait: prng.pick(briefMs) }, this.faults];
    // This one may overtake them.
    if (prng.chance(0.5)) yield clients.update(request.key, request.at);
  }
}

function stops({ faults }: Outage, node: number): boolean {
  return faults.some(
    ({ start, nodes = [] }) => (start === 'kill' || start === 'pause') && nodes.includes(node),
  );
}
