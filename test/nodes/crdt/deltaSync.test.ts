/** Scripted and random tests of delta replication: lost deltas are resent, and none is skipped. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { type AnyType, dataTypes, type State } from '../../../nodes/crdt/dataTypes.ts';
import { invariants } from '../../../nodes/crdt/invariants.ts';
import type { Entries, Message } from '../../../nodes/crdt/messages.ts';
import type { NodeId } from '../../../harness/base/ids.ts';
import { english } from '../../english.ts';
import { all, Cores, n1, n2, n3, type Envelope } from './cores.ts';
import { operationsOf } from './replicas.ts';

const options = { type: 'g-set', sync: 'delta' };

function add(cores: Cores, node: NodeId, element: number, key = 'k'): void {
  cores.operate(node, 'set', { kind: 'add', element }, key);
}

type Sync = Extract<Message, { type: 'sync' }>;

/** What n1 sends to n2 in one round, by key; null if it sends nothing. */
function syncRound(cores: Cores): Readonly<Record<string, readonly unknown[]>> | null {
  cores.letters = [];
  cores.step(n1, { kind: 'timeout', timer: 'sync' });
  const letter = cores.letters.find(({ to }) => to === n2);
  if (letter === undefined) return null;
  const { entries } = letter.message as Sync;
  return Object.fromEntries(
    entries.map(([key, state]) => [key, (state as { readonly elements: readonly unknown[] }).elements]),
  );
}

/** Delivers the messages in flight, and their responses. */
function settle(cores: Cores): void {
  cores.deliver();
  cores.deliver();
}

/** Drops the messages in flight, and reports each sync to its sender as failed. */
function lose(cores: Cores): void {
  const lost = cores.letters.filter(({ message }) => message.type === 'sync');
  cores.letters = [];
  for (const { from, to, message } of lost) {
    const { through } = message as Sync;
    cores.step(from, { kind: 'message', from: to, message: { type: 'synced', through, receipt: 'none' } });
  }
}

describe('deltas', () => {
  it('start with the whole state, then cover the changes since the last acknowledgement', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    add(cores, n1, 1, 'other');
    assert.deepEqual(syncRound(cores), { k: [1], other: [1] });
    settle(cores);
    assert.equal(syncRound(cores), null);
    add(cores, n1, 2);
    add(cores, n1, 3);
    assert.deepEqual(syncRound(cores), { k: [2, 3] });
    settle(cores);
    assert.deepEqual(cores.read(n2, 'set'), { value: [1, 2, 3] });
  });

  it('are resent after a loss, together with newer changes', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    syncRound(cores);
    settle(cores);
    add(cores, n1, 2);
    assert.deepEqual(syncRound(cores), { k: [2] });
    lose(cores);
    add(cores, n1, 3);
    assert.deepEqual(syncRound(cores), { k: [2, 3] });
  });

  it('are resent after a lost acknowledgement', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    syncRound(cores);
    cores.deliver();
    lose(cores);
    assert.deepEqual(syncRound(cores), { k: [1] });
  });

  it('are retained for the slowest peer, whatever the others acknowledge', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    syncRound(cores);
    settle(cores);
    add(cores, n1, 2);
    syncRound(cores);
    cores.deliver(({ to }) => to === n3);
    cores.deliver(({ from }) => from === n3);
    assert.deepEqual(syncRound(cores), { k: [2] });
  });

  it('are forwarded to peers that their origin cannot reach', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    syncRound(cores);
    cores.deliver(({ to }) => to === n2);
    cores.letters = [];
    cores.step(n2, { kind: 'timeout', timer: 'sync' });
    settle(cores);
    assert.deepEqual(cores.read(n3, 'set'), { value: [1] });
  });

  it('are replaced by the whole state after a restart', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    syncRound(cores);
    settle(cores);
    add(cores, n1, 2);
    cores.restart(n1);
    assert.deepEqual(syncRound(cores), { k: [1, 2] });
    settle(cores);
    assert.equal(syncRound(cores), null);
  });

  it('are replaced by the whole state if a peer is too far behind', () => {
    const cores = new Cores(options);
    add(cores, n1, 0);
    syncRound(cores);
    settle(cores);
    for (let element = 1; element <= 1001; element++) add(cores, n1, element);
    assert.equal(syncRound(cores)?.['k']?.length, 1002);
    settle(cores);
    add(cores, n1, 2000);
    assert.deepEqual(syncRound(cores), { k: [2000] });
  });

  it('are not used for non-durable nodes, which always get the whole state', () => {
    const cores = new Cores({ ...options, durable: 'off' });
    add(cores, n1, 1);
    for (let turn = 0; turn < 3; turn++) {
      assert.deepEqual(syncRound(cores), { k: [1] });
      settle(cores);
    }
    cores.restart(n2);
    syncRound(cores);
    settle(cores);
    assert.deepEqual(cores.read(n2, 'set'), { value: [1] });
  });

  it('are acknowledged only to the incarnation that sent them', () => {
    const cores = new Cores(options);
    for (const element of [1, 2, 3]) add(cores, n1, element);
    syncRound(cores);
    cores.deliver(({ to }) => to === n2);
    const late: readonly Envelope[] = cores.letters;
    cores.restart(n1);
    add(cores, n1, 4);
    cores.letters = [...late];
    cores.deliver();
    assert.deepEqual(syncRound(cores), { k: [1, 2, 3, 4] });
  });

  it('are not sent while three syncs are in flight', () => {
    const cores = new Cores(options);
    add(cores, n1, 1);
    for (const expected of [{ k: [1] }, { k: [1] }, { k: [1] }, null])
      assert.deepEqual(syncRound(cores), expected);
  });
});

interface Move {
  readonly kind: 'operate' | 'sync' | 'deliver' | 'double' | 'lose' | 'restart';
  readonly at: number;
  readonly pick: number;
}
const move = (kind: Move['kind'], weight: number): fc.WeightedArbitrary<Move> => ({
  weight,
  arbitrary: fc.record({ kind: fc.constant(kind), at: fc.nat(all.length - 1), pick: fc.nat(20) }),
});
const moves = fc.array(
  fc.oneof(
    ...[move('operate', 5), move('sync', 3), move('deliver', 6)],
    ...[move('double', 1), move('lose', 2), move('restart', 1)],
  ),
  { maxLength: 60 },
);

/** Tracks each node's state from its statuses, and checks the invariants. */
class Knowledge {
  readonly byNode = new Map<NodeId, Map<string, State>>();
  private readonly type: AnyType;

  constructor(type: AnyType, cores: Cores) {
    this.type = type;
    const observers = invariants.map((invariant) => invariant.observer([n1, n2]));
    cores.watch = (node, status) => {
      for (const observe of observers) assert.equal(observe({ node, incarnation: 1, status }), null);
      this.learn(node, status.changed);
    };
    for (const node of all) this.learn(node, []);
  }

  private learn(node: NodeId, entries: Entries): void {
    const known = this.byNode.get(node) ?? new Map<string, State>();
    this.byNode.set(node, known);
    for (const [key, state] of entries)
      known.set(key, this.type.merge(known.get(key) ?? this.type.bottom, state));
  }

  /** The join of all states, which a full state exchange would produce. */
  joined(): Map<string, State> {
    const joined = new Map<string, State>();
    for (const [key, state] of [...this.byNode.values()].flatMap((known) => [...known]))
      joined.set(key, this.type.merge(joined.get(key) ?? this.type.bottom, state));
    return joined;
  }
}

function playDeltas(type: AnyType, steps: readonly Move[], operations: readonly unknown[]): void {
  const cores = new Cores({ type: type.name, sync: 'delta' });
  const knowledge = new Knowledge(type, cores);
  for (const [at, { kind, at: index, pick }] of steps.entries()) {
    const node = all[index] ?? n1;
    const letter = cores.letters[pick % Math.max(1, cores.letters.length)];
    if (kind === 'operate')
      cores.operate(node, type.family, operations[at % operations.length] as never, `k${pick % 3}`);
    else if (kind === 'sync') cores.step(node, { kind: 'timeout', timer: 'sync' });
    else if (kind === 'restart') cores.restart(node);
    else if (kind === 'deliver') cores.deliver((one) => one === letter);
    else if (kind === 'lose') cores.letters = cores.letters.filter((one) => one !== letter);
    else if (letter !== undefined) cores.letters.push({ ...letter });
  }
  const expected = knowledge.joined();
  cores.letters = [];
  cores.exchange();
  for (const node of all) assert.deepEqual(knowledge.byNode.get(node), expected);
  cores.exchange();
  for (const node of all) {
    cores.step(node, { kind: 'timeout', timer: 'sync' });
    assert.deepEqual(cores.letters, [], 'up-to-date peers are sent nothing');
  }
}

describe('joined deltas', () => {
  for (const type of dataTypes) {
    it(`equal the full state, despite restarts and lost, delayed or duplicated messages: ${type.name}`, async () => {
      const operations = fc.array(operationsOf(type), { minLength: 1, maxLength: 12 });
      await fc.assert(
        fc.property(moves, operations, (steps, some) => playDeltas(type, steps, some)),
        { seed: 5, numRuns: 150 },
      );
    });
  }
});

describe('the invariant kept-is-there', () => {
  it('detects a node that treats a delta as acknowledged although the peer lacks it', () => {
    const invariant = invariants.find(({ name }) => name === 'kept-is-there');
    assert(invariant !== undefined);
    const violationsOf = (n2Has: number, kept: number): (string | null)[] => {
      const observe = invariant.observer([n1, n2]);
      const base = { dataType: 'g-counter', objects: 1, waiting: 0, isFirst: false, isOwn: true };
      const counted = (count: number): Entries => (count === 0 ? [] : [['k', { values: [count] }]]);
      const released = [
        { node: n1, changed: counted(1), changes: 1, kept: [] },
        { node: n1, changed: counted(2), changes: 2, kept: [] },
        { node: n2, changed: counted(n2Has), changes: 1, kept: [] },
        { node: n1, changed: [], changes: 2, kept: [[n2, kept]] },
      ] as const;
      return released.map(({ node, ...status }) =>
        english(observe({ node, incarnation: 1, status: { ...base, ...status } })),
      );
    };
    assert.deepEqual(violationsOf(2, 2), [null, null, null, null]);
    assert.deepEqual(violationsOf(1, 1), [null, null, null, null]);
    assert.match(String(violationsOf(1, 2)[3]), /n1 assumes that n2 has k/);
    assert.match(String(violationsOf(0, 1)[3]), /n1 assumes that n2 has k/);
  });
});
