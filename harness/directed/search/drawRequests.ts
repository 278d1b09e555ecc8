/** Draws the patterns of requests in one episode of a generated run. */
import type { Prng } from '../../base/prng.ts';
import { ordinaryDelayMs } from '../../checkers/promises/faultTimeline.ts';
import { tickMs } from '../../checkers/promises/writeOrder.ts';
import type { RequestLevel, Statement } from '../../contract/statement.ts';
import { valueLimit, type SearchAction, type Send } from './actions.ts';
import { isolation, type Layout } from './drawFaults.ts';

export type Actions = Generator<SearchAction, void, void>;

export const answers: SearchAction = { wait: 'answers' };
/** After it, a write is later than those that have been acknowledged. */
export const tick: SearchAction = { wait: tickMs + 1 };
/** Time for a heartbeat, for a request to time out, and for a synchronization or an election. */
export const quietMs: readonly number[] = [600, 1300, 3200, 6000];
/** Time for a message that a program sends on a timer. */
export const timerMs = 2500;
/** Each key is another pattern of concurrent and successive writes, and one synchronization usually carries them all. */
const causalKeys = 6;

export function atLevel(level: RequestLevel, { omits: _, ...request }: Send): Send {
  return { ...request, level };
}

/** An increment gets an amount above the sum of all usual ones, so that those of other nodes cannot hide its loss. */
export function outweighing(update: Send): Send {
  const { omits: _, ...stated } = update;
  return update.send === 'add' ? { ...stated, value: valueLimit - 1 } : update;
}

export class Clients {
  readonly keys: string[] = [];
  /** The key of each update so far. */
  readonly updated: string[] = [];
  /** In random order, so that a greater value is not a later one. There is no 0, which clients take for a missing key. */
  private readonly values: number[];
  /** The node that most requests go to. */
  busy = 1;
  private readonly keyPrefix: string;
  private readonly statement: Statement;
  private readonly layout: Layout;
  private readonly prng: Prng;

  /** The statement has only the faults of this episode. */
  constructor(keyPrefix: string, statement: Statement, layout: Layout, prng: Prng) {
    this.keyPrefix = keyPrefix;
    this.statement = statement;
    this.layout = layout;
    this.prng = prng;
    this.values = prng.shuffle(Array.from({ length: valueLimit - 1 }, (_, at) => at + 1));
  }

  get hasLeader(): boolean {
    return this.layout.proxy !== undefined || this.statement.data === 'log';
  }

  get readsAskPeers(): boolean {
    return (this.statement.data ?? 'register') === 'register' && !this.hasLeader;
  }

  *requests(canElect: boolean): Actions {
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
  *burst(): Actions {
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
  *trickle(): Actions {
    const { prng } = this;
    const key = prng.chance(0.5) ? this.oldKey() : undefined;
    const gapMaxMs = prng.pick([100, 700, 1500]);
    for (let left = prng.int(3, 7); left > 0; left--) {
      if (prng.chance(0.7)) yield this.update(key ?? this.someKey());
      else yield this.read(key ?? this.oldKey(), prng.pick(this.layout.nodes));
      yield { wait: prng.int(tickMs + 1, gapMaxMs) };
    }
  }

  /** Requests one after another, without regard to faults. A key is soon left alone, so that it keeps any damage. */
  *traffic(): Actions {
    const { prng, statement, layout } = this;
    const { data = 'register' } = statement;
    // Where all updates go into one sum or one log, each may repair what went wrong before it.
    const isOneSequence = data === 'counter' || this.hasLeader;
    const waiting = Array.from({ length: isOneSequence ? 2 : 6 }, () => this.updatesOfNewKey());
    while (waiting.length > 0) {
      // Two keys are in use at a time.
      const at = prng.int(0, Math.min(2, waiting.length));
      const update = waiting[at]!.shift()!;
      if (waiting[at]!.length === 0) waiting.splice(at, 1);
      const retries = layout.proxy !== undefined && prng.chance(0.6);
      yield* [{ ...update, ...(retries && { retries }) }, answers, tick];
      if (data === 'log' && prng.chance(0.4)) yield* this.look([update.key], true);
      else if (layout.proxy === undefined && prng.chance(this.readsAskPeers ? 0.6 : 0.2))
        yield* [this.read(update.key, prng.pick(layout.nodes)), answers];
    }
  }

  /** The nodes take turns, and some update twice. A client that moves on brings a version that its next node may lack. */
  private updatesOfNewKey(): Send[] {
    const { prng, layout, statement } = this;
    const key = this.newKey();
    const writers = prng.shuffle(layout.nodes).slice(0, prng.pick([2, 3, 3, 3]));
    return writers
      .flatMap((node) => (prng.chance(0.15) ? [node, node] : [node]))
      .map((node, at, all) => {
        const by = at > 0 && prng.chance(0.5) ? prng.pick(all.slice(0, at)) : node;
        return { ...this.update(key, node), ...(statement.data === 'causal' && { by }) };
      });
  }

  /** A write starts while a read of its key is under way at another node. */
  *races(keys: readonly string[], nodes: readonly number[]): Actions {
    const { prng } = this;
    const roundTripMs = this.statement.faults?.includes('slow') === true ? 2 * ordinaryDelayMs : 2;
    for (const key of keys) {
      const [reader, writer] = prng.shuffle(nodes);
      yield* [{ send: 'read', key, at: reader! } as const, { wait: prng.int(0, roundTripMs) }];
      yield* [this.update(key, writer), answers];
    }
  }

  /** Reads what was last written, before it can have reached the nodes that missed it. The first read may repair them. */
  *readBack(): Actions {
    const { prng, layout } = this;
    const keys = [...new Set(this.updated.toReversed())].slice(0, 3);
    if (prng.chance(0.4)) yield* this.races(keys, layout.nodes);
    for (const key of keys)
      for (const node of prng.shuffle(layout.nodes).slice(1)) yield this.read(key, node);
  }

  *quietPeriod(): Actions {
    const { prng, layout } = this;
    yield* [answers, { wait: prng.pick(quietMs) }];
    const key = this.oldKey();
    if (layout.proxy === undefined) for (const node of layout.nodes) yield this.read(key, node);
  }

  /** Reads each node's own copy. Where a read might show another's, that takes a cut. One node may be asked for `more` keys. */
  *look(keys: readonly string[], isOfLog: boolean, more?: { at: number; keys: readonly string[] }): Actions {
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
      const readOf = (key: string): Send => ({ send: 'read', key, at, ...details });
      const reads = keys.map(readOf);
      if (mayCut && proxy !== undefined)
        yield* [isolateAllBut(at), { ...reads.shift()!, retries: true as const }];
      yield* [...reads, answers];
      if (more?.at === at && more.keys.length > 0)
        yield { series: more.keys.map(readOf), overlap: this.statement.overlap ?? 1 };
    }
  }

  update(key: string, node = this.busy): Send {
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

  read(key: string, at: number): Send {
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

  someKey(): string {
    return this.prng.chance(this.hasLeader ? 0.6 : 0.25) ? this.newKey() : this.oldKey();
  }

  private oldKey(): string {
    return this.keys.length === 0 ? this.newKey() : this.prng.pick(this.keys.slice(-3));
  }

  newKey(): string {
    const key = this.statement.data === 'counter' ? 'counter' : `${this.keyPrefix}${this.keys.length + 1}`;
    if (!this.keys.includes(key)) this.keys.push(key);
    return key;
  }
}
