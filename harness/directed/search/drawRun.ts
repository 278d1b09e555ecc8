/**
 * Draws a run from a statement's conditions. It knows no mistake and expects nothing: checkers/promises judges the history.
 *
 * A run is a few episodes. Each has fresh keys, a few outages with requests in them, and then a look at every copy after the
 * deadlines. Most keys get few writes, since a write hides what went wrong before it.
 */
import type { Prng } from '../../base/prng.ts';
import { ordinaryDelayMs } from '../../checkers/promises/faultTimeline.ts';
import { tickMs } from '../../checkers/promises/writeOrder.ts';
import type { Statement } from '../../contract/statement.ts';
import { valueLimit, type DrawnFault, type SearchAction, type Send } from './actions.ts';
import { drawOutage, isolation, type Layout, type Outage } from './drawFaults.ts';

type Actions = Generator<SearchAction, void, void>;

const episodesPerRun = 2;
const answers: SearchAction = { wait: 'answers' };
/** After it, a write is later than those that have been acknowledged. */
const tick: SearchAction = { wait: tickMs + 1 };
/** Time for a heartbeat, for a request to time out, and for a synchronization or an election. */
const quietMs: readonly number[] = [600, 1300, 3200, 6000];
/** Each key is another pattern of concurrent and successive writes, and one synchronization usually carries them all. */
const causalKeys = 6;
const hourMs = 3_600_000;

export function drawRun(statement: Statement, layout: Layout, prng: Prng): readonly SearchAction[] {
  // Until a program has had time to find its peers, it need not serve requests.
  const actions: SearchAction[] = prng.chance(0.4) ? [{ wait: 1000 * statement.patience }] : [];
  for (let number = 0; number < episodesPerRun; number++) {
    const episode = new Episode(String.fromCodePoint(97 + number), statement, layout, prng.fork(`${number}`));
    actions.push(...episode.actions());
  }
  return actions;
}

class Episode {
  private readonly keyPrefix: string;
  private readonly statement: Statement;
  private readonly layout: Layout;
  private readonly prng: Prng;
  private readonly keys: string[] = [];
  /** The key of each update so far. */
  private readonly updated: string[] = [];
  /** In random order, so that a greater value is not a later one. There is no 0, which clients take for a missing key. */
  private readonly values: number[];
  /** The faults that last as long as the outages do. */
  private readonly background: readonly DrawnFault[];
  /** The node that most requests go to. */
  private busy = 1;

  constructor(keyPrefix: string, statement: Statement, layout: Layout, prng: Prng) {
    this.keyPrefix = keyPrefix;
    // Leaving out some kinds of fault lets the others meet more often (Groce et al. 2012, "Swarm testing").
    const faults = (statement.faults ?? []).filter((name) => name === 'partition' || prng.chance(0.6));
    this.statement = { ...statement, faults };
    this.layout = layout;
    this.prng = prng;
    this.values = prng.shuffle(Array.from({ length: valueLimit - 1 }, (_, at) => at + 1));
    const background: DrawnFault[] = [
      { start: 'clock', nodes: [prng.pick(layout.nodes)], offsetMs: prng.pick([hourMs, -hourMs]) },
      // Without a delay, a request is over before much can happen inside it.
      { start: 'slow', delayMs: 5, jitterMs: ordinaryDelayMs - 10 },
    ];
    this.background = background.filter(({ start }) => faults.includes(start));
  }

  *actions(): Actions {
    const { prng } = this;
    yield { faults: this.background };
    const mayRotate = !this.hasLeader && this.statement.faults?.includes('partition') === true;
    yield* mayRotate && prng.chance(0.35) ? this.rotation() : this.outages();
    yield* this.changeTo([], this.busy);
    // These meet the repairs that are under way.
    if (this.readsAskPeers && prng.chance(0.5)) yield* this.readBack();
    if (prng.chance(0.4)) yield* this.trickle();
    yield answers;
    yield* this.ending();
  }

  private *outages(): Actions {
    const { prng } = this;
    yield* this.requests(true);
    for (let left = prng.int(2, 5); left > 0; left--) {
      const aimed = prng.chance(this.layout.proxy === undefined ? 0.25 : 0.5)
        ? this.busy
        : prng.pick(this.layout.nodes);
      const outage = this.outage(aimed);
      yield* this.changeTo([...this.background, ...outage.faults], aimed);
      if (this.readsAskPeers && prng.chance(0.6)) yield* this.readBack();
      if (!this.hasLeader && prng.chance(0.5)) this.busy = prng.pick(this.layout.nodes);
      yield* this.requests(outage.isMinor);
      if (prng.chance(0.4)) yield* this.quietPeriod();
      if (prng.chance(0.1) && this.layout.proxy === undefined) yield* this.deadlineUnder(outage);
    }
  }

  /** Each writer is cut off as the last one returns. So what a node has missed can reach it only through a third. */
  private *rotation(): Actions {
    const { prng, layout, background } = this;
    const keys = [this.newKey(), this.newKey(), this.newKey()];
    for (let left = prng.int(3, 6); left > 0; left--) {
      for (const key of keys) if (prng.chance(0.7)) yield this.update(key);
      const away = this.busy;
      const connected = layout.nodes.filter((node) => node !== away);
      const faults = [...background, isolation(away, prng.pick(['drop', 'reset']))];
      this.busy = prng.pick(connected);
      yield* [answers, { wait: 2 * ordinaryDelayMs }, { faults }];
      if (!this.readsAskPeers) yield { wait: prng.pick(quietMs) };
      if (this.readsAskPeers && prng.chance(0.5)) yield* this.races(keys, connected);
      for (const key of keys) yield { send: 'read', key, at: prng.pick(connected) };
      // The next writes overlap those reads, or the copies are read first.
      if (prng.chance(0.4) || !this.readsAskPeers) continue;
      yield* [answers, { wait: 1000 * (this.statement.deadlines[0] ?? 0) + tickMs }];
      yield* [...this.look(keys, false), { faults }];
    }
  }

  /** A write starts while a read of its key is under way at another node. */
  private *races(keys: readonly string[], nodes: readonly number[]): Actions {
    const { prng } = this;
    const roundTripMs = this.background.some(({ start }) => start === 'slow') ? 2 * ordinaryDelayMs : 2;
    for (const key of keys) {
      const [reader, writer] = prng.shuffle(nodes);
      yield* [{ send: 'read', key, at: reader! } as const, { wait: prng.int(0, roundTripMs) }];
      yield* [this.update(key, writer), answers];
    }
  }

  /** Idle nodes cost as much to simulate as busy ones. So a deadline is awaited only if a copy is still outdated. */
  private *ending(): Actions {
    const { deadlines } = this.statement;
    const lastMs = 1000 * (deadlines.at(-1) ?? 0) + tickMs;
    // Nodes that ask each other for every request have little to do meanwhile.
    const firstMs = this.readsAskPeers ? lastMs : this.prng.pick(quietMs.slice(-2));
    const look = [...this.look(this.keys, false), { faults: [] }];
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

  private get hasLeader(): boolean {
    return this.layout.proxy !== undefined || this.statement.data === 'log';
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
    const { prng } = this;
    const restarts = this.restarts(aimed);
    const first = [...faults, ...restarts];
    const moment = prng.pick(['open', 'message', 'acknowledged', 'acknowledged']);
    if (moment === 'open') {
      yield* this.burst();
      yield* [{ wait: prng.pick([1, 20, 60, 400]) }, { faults: first }];
    } else if (moment === 'message') {
      const after = { direction: prng.pick(['sent', 'received'] as const), count: prng.int(1, 3) };
      yield* [answers, { ...this.update(this.someKey()), interrupt: { after, faults: first } }];
    } else {
      const key = this.someKey();
      yield* [answers, prng.pick([tick, { wait: prng.pick(quietMs) }]), this.update(key), answers];
      if (this.layout.proxy === undefined && prng.chance(0.4))
        yield* this.look([...new Set([key, ...this.updated.slice(-2)])], true);
      yield { faults: first };
    }
    if (restarts.length > 0) yield { faults };
  }

  /** Nodes that are killed, and restart at once. Without the node that the outage aims at, all depends on the others' disks. */
  private restarts(aimed: number): readonly DrawnFault[] {
    const { prng, layout, statement } = this;
    if (statement.faults?.includes('kill') !== true || prng.chance(0.4)) return [];
    const { nodes } = layout;
    const others = nodes.filter((node) => node !== aimed);
    const group = prng.pick([[prng.pick(nodes)], others, others, prng.shuffle(nodes)]);
    return group.slice(0, statement.killedMax).map((node) => ({ start: 'kill', nodes: [node] }));
  }

  private *requests(canElect: boolean): Actions {
    const { prng } = this;
    if (this.layout.proxy !== undefined && canElect && prng.chance(0.8))
      yield { ...this.update(this.newKey()), retries: true };
    const favoured = this.statement.data === 'causal' ? 'spread' : 'burst';
    const style = prng.pick([favoured, 'burst', 'spread', 'trickle', 'none']);
    if (style === 'burst') yield* this.burst();
    if (style === 'spread') yield* this.spread();
    if (style === 'trickle') yield* this.trickle();
  }

  /** As many requests as may overlap: on one key or several, at one node or several. */
  private *burst(): Actions {
    const { prng, statement } = this;
    const key = prng.chance(0.6) ? this.someKey() : undefined;
    const node = prng.chance(0.6) ? this.busy : undefined;
    const gapsMs = prng.pick([[0], [0, 6, 30], [10, 80]]);
    const readShare = prng.pick(this.readsAskPeers ? [0, 0.5, 0.8] : [0, 0, 0.3]);
    yield answers;
    for (let left = statement.overlap ?? 1; left > 0; left--) {
      const at = node ?? prng.pick(this.layout.nodes);
      if (prng.chance(readShare)) yield this.read(key ?? this.oldKey(), at);
      else yield this.update(key ?? this.someKey(), at);
      const wait = prng.pick(gapsMs);
      if (wait > 0) yield { wait };
    }
  }

  /** Several nodes update, and then read, the same few keys. */
  private *spread(): Actions {
    const { prng, layout } = this;
    if (this.statement.data === 'causal') while (this.keys.length < causalKeys) this.newKey();
    const keys =
      this.statement.data === 'causal'
        ? this.keys.slice(0, causalKeys)
        : [this.oldKey(), this.oldKey(), this.someKey()];
    for (const node of prng.shuffle(layout.nodes)) {
      for (const key of keys) if (prng.chance(0.5)) yield this.update(key, node);
      yield* [answers, tick];
    }
    if (layout.proxy === undefined)
      for (const key of keys.slice(0, 3)) yield this.read(key, prng.pick(layout.nodes));
  }

  /** Requests at intervals, which meet what the program does on a timer. */
  private *trickle(): Actions {
    const { prng } = this;
    const key = prng.chance(0.5) ? this.oldKey() : undefined;
    const gapMaxMs = prng.pick([100, 700, 1500]);
    for (let left = prng.int(3, 7); left > 0; left--) {
      if (prng.chance(0.7)) yield this.update(key ?? this.someKey());
      else yield this.read(key ?? this.oldKey(), prng.pick(this.layout.nodes));
      yield { wait: prng.int(tickMs + 1, gapMaxMs) };
    }
  }

  /** Reads what was last written, before it can have reached the nodes that missed it. The first read may repair them. */
  private *readBack(): Actions {
    const { prng, layout } = this;
    const keys = [...new Set(this.updated.toReversed())].slice(0, 3);
    if (prng.chance(0.4)) yield* this.races(keys, layout.nodes);
    for (const key of keys)
      for (const node of prng.shuffle(layout.nodes).slice(1)) yield this.read(key, node);
  }

  private *quietPeriod(): Actions {
    const { prng, layout } = this;
    yield* [answers, { wait: prng.pick(quietMs) }];
    const key = this.oldKey();
    if (layout.proxy === undefined) for (const node of layout.nodes) yield this.read(key, node);
  }

  /** The nodes that are connected have their deadlines while another is away. */
  private *deadlineUnder({ faults }: Outage): Actions {
    const { deadlines } = this.statement;
    if (deadlines.length === 0) return;
    yield* [
      answers,
      { faults },
      { wait: 1000 * this.prng.pick(this.readsAskPeers ? deadlines : deadlines.slice(0, 1)) + tickMs },
    ];
    yield* this.look(this.keys.slice(-4), false);
  }

  /** Reads each node's own copy. Where a read might show another's, that takes a cut. */
  private *look(keys: readonly string[], isOfLog: boolean): Actions {
    const { nodes, proxy } = this.layout;
    const isolateAllBut = (node: number): SearchAction => ({
      faults: nodes.filter((other) => other !== node).map((other) => isolation(other, 'reset')),
    });
    const mayCut = this.statement.faults?.includes('partition') === true;
    const hasLevelOne = this.statement.levels?.includes('ONE') === true;
    const details = {
      ...(hasLevelOne && { level: 'ONE' as const }),
      ...(isOfLog && this.statement.data === 'log' && { isOfLog }),
    };
    if (mayCut && hasLevelOne) yield isolateAllBut(1);
    for (const at of nodes) {
      const reads = keys.map((key): Send => ({ send: 'read', key, at, ...details }));
      if (mayCut && proxy !== undefined)
        yield* [isolateAllBut(at), { ...reads.shift()!, retries: true as const }];
      yield* [...reads, answers];
    }
  }

  private get readsAskPeers(): boolean {
    return (this.statement.data ?? 'register') === 'register' && !this.hasLeader;
  }

  private update(key: string, node = this.busy): Send {
    const { prng, statement, layout } = this;
    const at = this.hasLeader ? 1 : node;
    this.updated.push(key);
    if (statement.data === 'counter') {
      const amount = prng.chance(0.15) ? { value: 1, omits: 'amount' } : { value: prng.int(1, 10) };
      return { send: 'add', key, at, ...amount };
    }
    const client = statement.data === 'causal' && prng.chance(0.3) && { by: prng.pick(layout.nodes) };
    return { send: 'write', key, value: this.values.shift()!, at, ...client, ...this.level() };
  }

  private read(key: string, at: number): Send {
    return {
      send: 'read',
      key,
      at,
      ...this.level(),
      ...(this.statement.data === 'log' && { isOfLog: true }),
    };
  }

  private level(): Pick<Send, 'level' | 'omits'> {
    const { levels } = this.statement;
    if (levels === undefined) return {};
    return this.prng.pick([{}, { omits: 'level' }, ...levels.map((level) => ({ level }))]);
  }

  private someKey(): string {
    return this.prng.chance(this.hasLeader ? 0.6 : 0.25) ? this.newKey() : this.oldKey();
  }

  private oldKey(): string {
    return this.keys.length === 0 ? this.newKey() : this.prng.pick(this.keys.slice(-3));
  }

  private newKey(): string {
    const key = this.statement.data === 'counter' ? 'counter' : `${this.keyPrefix}${this.keys.length + 1}`;
    if (!this.keys.includes(key)) this.keys.push(key);
    return key;
  }
}
