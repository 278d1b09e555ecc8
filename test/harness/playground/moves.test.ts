/** Each kind of move is shown by two sessions that differ only in that move. */
import assert from 'node:assert/strict';
import type { NodeId } from '../../../harness/base/ids.ts';
import { sessionLimits, type Move, type Setup } from '../../../harness/campaign/session/session.ts';
import { Playground } from '../../../harness/playground/playground.ts';
import { assertRepeatable } from './randomSession.ts';

const [n1, n2] = ['n1' as NodeId, 'n2' as NodeId];
const write: Move = { kind: 'write', node: n1, key: 'x' };
const read: Move = { kind: 'read', node: n2, key: 'x' };
const finish: Move = { kind: 'finish' };
const counter = { model: 'crdt', set: ['type=pn-counter'] };

/** A number waits for that many milliseconds. */
type Script = readonly (Move | number)[];

function played(setup: Partial<Setup>, ...script: Script): Playground {
  const playground = new Playground({ setup: { model: 'raft', nodes: 2, set: [], seed: 1, ...setup } });
  for (const step of script)
    if (typeof step === 'number') playground.play(playground.nowUs + step * 1000);
    else assert(playground.act(step), `${step.kind} is allowed`);
  return playground;
}

/** The last operation's value, or else its outcome. */
function resultOf({ run }: Playground): unknown {
  const last = run.history.findLast(({ process }) => process !== 'nemesis');
  return last?.type === 'ok' ? last.value : last?.type;
}

const countAfter = (...script: Script): unknown => resultOf(played(counter, ...script, 2000, read, 1500));

describe('a move', () => {
  it('writes and removes', () => {
    assert.deepEqual(
      [countAfter(), countAfter(write), countAfter(write, { ...write, kind: 'remove' })],
      [0, 1, 0],
    );
  });

  it('reaches the same counter under every key if the model has only one', () => {
    const { verdict, run } = played(
      { model: 'crdt', set: ['type=g-counter'] },
      { ...write, key: 'y' },
      { kind: 'start-load' },
      2000,
      read,
      finish,
      100_000,
    );
    assert.equal(verdict.valid, true);
    assert.equal(new Set(run.history.flatMap(({ key }) => key ?? [])).size, 1);
  });

  it('cuts and heals a link', () => {
    const cut: Move = { kind: 'cut', between: [[n2], [n1]] };
    assert.deepEqual(
      [countAfter(cut, write), countAfter(cut, write, 2000, { ...cut, kind: 'heal' })],
      [0, 1],
    );
  });

  for (const [stop, start, failure] of [
    ['kill', 'restart', 'states-inflate'],
    ['pause', 'resume', undefined],
  ] as const) {
    it(`${stop}s and ${start}s a node`, () => {
      const [down, up] = [
        { kind: stop, node: n2 },
        { kind: start, node: n2 },
      ];
      assert.deepEqual([countAfter(down, write), countAfter(down, write, 100, up)], ['fail', 1]);
      const inMemory = played(
        { model: 'crdt', set: ['durable=off'] },
        { ...write, node: n2 },
        12,
        down,
        up,
        10,
      );
      assert.equal(inMemory.run.simulation.failure?.kind, failure);
    });
  }

  it('restarts a node that was killed while it was paused', () => {
    assert.equal(
      countAfter(write, ...(['pause', 'kill', 'restart'] as const).map((kind) => ({ kind, node: n2 }))),
      1,
    );
  });

  it('makes a node start an election', () => {
    const leaders = (...script: Script) =>
      played({}, ...script, 200).view.nodes.map(({ isLeader }) => isLeader);
    assert.deepEqual(leaders(), [false, false]);
    assert.deepEqual(leaders({ kind: 'time-out', node: n2 }), [false, true]);
  });

  it('starts a failover early, if the model has one', () => {
    const timeOut: Move = { kind: 'time-out', node: n2 };
    const messages = (...script: Script) =>
      played(
        { model: 'leader-follower', nodes: 3, set: ['failover=highest-log'] },
        100,
        ...script,
        2,
      ).view.messages.filter(({ from, topic }) => from === n2 && topic === 'election').length;
    assert.deepEqual([messages(), messages(timeOut)], [0, 2]);
    assert(!played({ model: 'leader-follower' }, 100).allows(timeOut));
  });

  it('leaves the nodes showing what the final reads returned', () => {
    const { view, verdict } = played(
      { model: 'crdt' },
      { kind: 'pause', node: n2 },
      write,
      50,
      finish,
      100_000,
    );
    assert(verdict.isFinal);
    assert.deepEqual(
      view.nodes.map(({ fields }) => fields['counter']),
      ['1 = 1+0', '1 = 1+0'],
    );
  });

  it('comes from one moving client if a session guarantee is checked and the claim allows that', () => {
    const outcome = (setup: Partial<Setup>) => {
      const playground = played(
        { guarantee: 'read-your-writes', ...setup },
        { kind: 'cut', between: [[n1], [n2]] },
        write,
        50,
        read,
        500,
      );
      return [resultOf(playground), playground.verdict.valid === false];
    };
    assert.deepEqual(outcome({ model: 'eventual' }), [null, true]);
    assert.deepEqual(outcome({ model: 'causal' }), [null, false]);
    assert.deepEqual(outcome({ model: 'causal', set: ['sessions=roaming'] }), ['fail', false]);
    assert.deepEqual(outcome({ model: 'causal', set: ['sessions=roaming'], bug: 'context-ignored' }), [
      null,
      true,
    ]);
  });

  it('drops, holds and releases a message', () => {
    const elects = (...kinds: readonly ('drop' | 'hold' | 'release')[]): boolean =>
      played(
        {},
        { kind: 'time-out', node: n2 },
        5,
        ...kinds.map((kind) => ({ kind, message: 1 })),
        110,
      ).view.nodes.some(({ isLeader }) => isLeader);
    assert.deepEqual(
      [elects(), elects('drop'), elects('hold'), elects('hold', 'release'), elects('hold', 'drop')],
      [true, false, false, true, false],
    );
  });

  it('starts and stops the load, which does not catch up after a break', () => {
    const invoked = (...script: Script): number =>
      played(counter, ...script).run.history.filter(({ type }) => type === 'invoke').length;
    const load: Script = [{ kind: 'start-load' }, 2000];
    const stopped: Script = [...load, { kind: 'stop-load' }, 20_000];
    assert.equal(invoked(2000), 0);
    assert(invoked(...load) > 10);
    assert.equal(invoked(...stopped), invoked(...load));
    assert(invoked(...stopped, ...load) < 3 * invoked(...load));
  });

  it('finishes, and only then is divergence a violation', () => {
    const broken = { model: 'eventual', bug: 'unreachable-peer-given-up' };
    const script: Script = [
      { kind: 'cut', between: [[n1], [n2]] },
      write,
      60_000,
      read,
      { ...read, node: n1 },
      100,
    ];
    assert.notEqual(played(broken, ...script).verdict.valid, false);
    assert.match(
      played(broken, ...script, finish, 100_000).verdict.results.reasons.join(),
      /convergence: .*n2/,
    );
    assert.equal(played(broken, ...script, finish, 100_000).verdict.valid, false);
    const { valid, isFinal } = played({ model: 'eventual' }, ...script, finish, 100_000).verdict;
    assert.deepEqual([valid, isFinal], [true, true]);
  });

  it('that breaks an invariant at once is repeated too', async () => {
    const playground = played({ model: 'crdt', bug: 'merge-adds' }, write, 5000);
    const node = playground.run.simulation.failure?.node as NodeId;
    playground.seek(playground.nowUs - 1);
    playground.act({ kind: 'pause', node });
    playground.act({ kind: 'resume', node });
    assert.deepEqual(
      [playground.verdict.valid, playground.session.moves.at(-1)?.atUs],
      [false, playground.nowUs],
    );
    await assertRepeatable(playground);
  });

  it('after a rewind replaces the moves that followed', () => {
    const playground = played(counter, 100, write, 2000);
    playground.seek(50_000);
    assert.equal(playground.tape.moves.length, 1);
    playground.act(read);
    assert.deepEqual(playground.tape.moves, [{ atUs: 50_000, ...read }]);
  });

  it('is refused at the limit on time', async () => {
    const playground = played(counter, write, sessionLimits.timeUs);
    assert.deepEqual([playground.nowUs, playground.act(read)], [sessionLimits.timeUs, false]);
    await assertRepeatable(playground);
  });

  it('is refused at the limit on moves', () => {
    const moves = Array.from({ length: sessionLimits.moves - 1 }, () => ({ atUs: 5000, ...read }));
    const playground = new Playground({ setup: played(counter).setup, moves, endUs: 6000 });
    playground.seek(6000);
    assert.deepEqual([playground.act(write), playground.act(write)], [true, false]);
  });
});
