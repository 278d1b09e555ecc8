/** Each cause is stated for a run of which it is true, and not for a similar run of which it may not be. */
import assert from 'node:assert/strict';
import type { Json } from '../../harness/base/json.ts';
import type { RunConfig } from '../../harness/contract/config.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import type { NodeState } from '../../harness/contract/trace.ts';
import { es } from '../../reports/story/es.ts';
import { band, explain, type Scenario } from './explainDrawing.ts';

function sent(to: string, atS: number, body: Json): MessageRecord {
  const timeNs = atS * 1e9;
  return { from: 'n1', to, sentNs: timeNs, timeNs, fate: 'arrived', message: { type: 'POST /copy', body } };
}

function became(node: string, role: string, atS: number): NodeState {
  return { node, timeNs: atS * 1e9, state: { role } };
}

const missedWrite = `
  p0@n1  |- x: write 23 -|
  p1@n3                             |- x: read -> null -|
`;
const lostWrite = { kind: 'lost-write', level: 'no-lost-writes' } as const;
const divergence = { kind: 'diverged', level: 'convergence' } as const;

describe('a deposed leader', () => {
  it('is recognised by its state, or by having led when the partition began', () => {
    const causeWith = (polled: string | undefined, ...states: readonly NodeState[]): string | undefined =>
      explain(missedWrite, { model: 'raft', bands: [band('partition', 'n3', 0.1, 9, polled)], states }).cause;
    assert.equal(causeWith(undefined, became('n3', 'leader', 0)), 'deposed-leader');
    assert.equal(causeWith('n3', became('n3', 'leader', 0), became('n3', 'follower', 1)), 'deposed-leader');
    assert.equal(causeWith('n1', became('n3', 'follower', 0)), 'local-read');
  });

  it('is not taken for a lagging follower once it can reach its peers', () => {
    const causeWith = (role: string, bug: string | null): string | undefined =>
      explain(missedWrite, {
        model: 'raft',
        config: { model: 'raft', bug },
        states: [became('n3', role, 0), became('n1', 'leader', 0.5)],
      }).cause;
    assert.equal(causeWith('leader', null), 'deposed-leader');
    assert.equal(causeWith('leader', 'stale-leader-read'), 'deposed-leader');
    assert.equal(causeWith('follower', null), 'lagging-read');
  });
});

describe('a failover', () => {
  const causeWith = (successor: string, ...messages: readonly MessageRecord[]): string | undefined =>
    explain(missedWrite, {
      ...lostWrite,
      model: 'leader-follower',
      bands: [band('partition', 'n1', 0.1, 3), band('kill', 'n1', 2.5, 3)],
      states: [became('n1', 'leader', 0), became(successor, 'leader', 2.8)],
      messages,
    }).cause;
  const entry = sent('n3', 1, { key: 'x', value: 23 });

  it('is blamed only if another node took over, whether or not the write had reached it', () => {
    assert.equal(causeWith('n3', { ...entry, fate: 'dropped' }), 'lost-in-failover');
    assert.equal(causeWith('n1', { ...entry, fate: 'dropped' }), undefined);
    assert.equal(causeWith('n3', entry), 'lost-in-failover');
  });

  it("is recognised by the terms in Raft's messages", () => {
    const causeAt = (term: number): string | undefined =>
      explain(missedWrite, {
        model: 'raft',
        bands: [band('kill', 'n1', 2.5, 9)],
        messages: [
          sent('n2', 1, { term: 2, entries: [{ key: 'x', value: 23 }] }),
          { ...sent('n2', 4, { term, entries: [] }), from: 'n3' },
        ],
      }).cause;
    assert.deepEqual([causeAt(3), causeAt(1)], ['lost-in-failover', undefined]);
  });
});

describe('a write that a replaced leader acknowledged', () => {
  const drawing = `
    p0@n1  |- x: write 23 ------------------|
    p1@n2          |- y: write 5 -|
    p2@n2                                        |- x: read -> null -|
  `;
  const paused = { ...lostWrite, proof: [0, 2], model: 'raft', bands: [band('pause', 'n1', 0.3, 3.2, 'n1')] };
  const explained = (...states: readonly NodeState[]) => explain(drawing, { ...paused, states });
  const takeover = [became('n1', 'leader', -1), became('n2', 'leader', 0.5)];

  it('is blamed on it only if it had stepped down, and never on its successor', () => {
    assert.equal(explained(...takeover, became('n1', 'follower', 2.9)).cause, 'replaced-entry');
    const { cause, what } = explained(...takeover);
    assert.equal(cause, undefined);
    assert.match(what, /n1 acknowledged the write only after other nodes had gone on without it/);
  });

  it('is not said to be late if only its own side went on, or if it answered a read', () => {
    const bands = [band('partition', 'n1', 0.3, 3.2, 'n1')];
    const whatOf = (drawn: string): string => explain(drawn, { ...paused, bands }).what;
    assert.match(whatOf(drawing), /gone on without it/);
    assert.doesNotMatch(whatOf(drawing.replace('p1@n2', 'p1@n1')), /gone on without it/);
    assert.doesNotMatch(whatOf(drawing.replace('write 23 --', 'read -> 23 ')), /gone on without it/);
  });

  it('is not blamed on it if a cas found the value', () => {
    const found = drawing.replace('|- y: write 5 -|', '|- x: cas [23,5] -|');
    const states = [...takeover, became('n1', 'follower', 2.9)];
    assert.notEqual(explain(found, { ...paused, states }).cause, 'replaced-entry');
  });
});

describe('a divergence without a cause', () => {
  const drawing = `
    p0@n1  |- x: write 1 -|            |- x: read -> 1 -|
    p1@n2  |- x: write 2 -|            |- x: read -> 2 -|
  `;
  const whatWith = (scenario: Scenario) =>
    explain(drawing, {
      ...divergence,
      model: 'leader-follower',
      bands: [band('partition', 'n1', 0, 2)],
      ...scenario,
    }).what;

  it('says that two nodes acknowledged writes, or that both lead', () => {
    assert.match(whatWith({}), /Both n\d and n\d acknowledged a write to their clients, and each kept/);
    const states = [became('n1', 'leader', 0), became('n2', 'leader', 0.5)];
    assert.match(whatWith({ states }), /Both n1 and n2 still took themselves for the leader/);
  });

  it('counts no leader that has crashed since its last state', () => {
    const states = [became('n3', 'leader', 0), became('n2', 'leader', 0.5)];
    const bands = [band('partition', 'n1', 0, 2), band('kill', 'n3', 0.2, 99)];
    assert.match(whatWith({ states }), /took themselves for the leader/);
    assert.doesNotMatch(whatWith({ states, bands }), /took themselves for the leader/);
  });

  it('does not take a follower that passed a write on for a second writer', () => {
    const passedOn = `
      p0@n1                    |- x: read -> 2 -|  |- x: write 1 -|     |- x: read -> 1 -|
      p1@n2  |- x: write 2 -|                                           |- x: read -> 2 -|
    `;
    const bands = [band('partition', 'n1', 3, 5.5)];
    const { what } = explain(passedOn, { ...divergence, model: 'raft', bands, proof: [3, 4] });
    assert.doesNotMatch(what, /each kept its own value/);
  });
});

describe('a follower that returns nothing', () => {
  const drawing = `${missedWrite}p2@n1${' '.repeat(30)}|- x: read -> 23 -|`;
  const causeWith = (to: string, indexes: readonly number[]): string | undefined => {
    const messages = indexes.map((prevLogIndex, at) =>
      sent(to, 2.5 + at / 10, { prevLogIndex, entries: ['SET x 23'] }),
    );
    return explain(drawing, { ...divergence, model: 'raft', messages }).cause;
  };

  it('lacks replication if nothing was sent to it', () =>
    assert.equal(causeWith('n2', [9, 8, 7]), 'no-replication'));
  it('is catching up if the leader steps back', () =>
    assert.equal(causeWith('n3', [9, 8, 7]), 'catching-up'));
  it('has no cause if the leader is stuck', () => assert.equal(causeWith('n3', [9, 8, 7, 7]), undefined));
});

describe('a write that a replica missed', () => {
  it('is worth waiting for only if it arrives', () => {
    const causeIfLast = (value: string): string | undefined =>
      explain(`${missedWrite}p2@n3${' '.repeat(90)}|- x: read -> ${value} -|`, {
        kind: 'monotonic-writes',
        level: 'monotonic-writes',
        model: 'causal',
        proof: [0, 1],
      }).cause;
    assert.deepEqual([causeIfLast('23'), causeIfLast('null')], ['missing-dependency', undefined]);
  });

  it('was never resent if it can be seen in messages, and in none to that replica', () => {
    const drawing = `
      p0@n1  |- x: write 11 -|  |- x: write 23 -|          |- x: read -> 23 -|
      p1@n3                                                 |- x: read -> 11 -|
    `;
    const causeWith = (...messages: readonly MessageRecord[]): string | undefined =>
      explain(drawing, {
        ...divergence,
        model: 'leader-follower',
        bands: [band('partition', 'n3', 2.5, 4.5)],
        messages,
      }).cause;
    const entries = [[4, 'x', 23]];
    assert.equal(causeWith(sent('n2', 3, entries)), 'no-retransmission');
    assert.equal(causeWith(sent('n2', 3, entries), sent('n3', 5, entries)), undefined);
    assert.equal(causeWith(sent('n2', 3, { encoded: 'eDIz' })), undefined);
  });
});

describe('a node that was down during a write', () => {
  it('is said to have received it only afterwards', () => {
    const { what } = explain(`${missedWrite}p2@n1${' '.repeat(30)}|- x: read -> 23 -|`, {
      ...divergence,
      bands: [band('kill', 'n3', 0, 2.5)],
      messages: [sent('n2', 1, { key: 'x', value: 23 }), sent('n3', 3, { key: 'x', value: 23 })],
    });
    assert.match(
      what,
      /n3 was down during .* reached n2 and n3; n3 received it only after it was acknowledged/,
    );
  });
});

describe('a write at an isolated node', () => {
  it('is said to have reached a peer after its acknowledgement, if it did', () => {
    const arrivingAt = (atS: number): Scenario => ({
      bands: [band('partition', 'n1', 0, 2.5)],
      messages: [sent('n2', atS, { key: 'x', value: 23 })],
    });
    assert.match(explain(missedWrite, arrivingAt(3)).what, /n2 received it only after it was acknowledged/);
    assert.match(
      explain(missedWrite, { ...arrivingAt(3), language: es }).what,
      /hasta después de confirmarse/,
    );
    assert.doesNotMatch(explain(missedWrite, arrivingAt(1)).what, /only after/);
  });
});

describe('sloppy quorums', () => {
  it('are blamed only if nothing else allows a stale read', () => {
    const causeWith = (changed: RunConfig['options'], bug: string | null = null): string | undefined =>
      explain(missedWrite, {
        bands: [band('partition', 'n3', 0, 9)],
        config: { model: 'quorum', nodes: 5, bug, options: { n: 3, r: 2, w: 2, sloppy: 'on', ...changed } },
      }).cause;
    assert.equal(causeWith({}), 'sloppy-quorums');
    for (const changed of [{ sloppy: 'off' }, { timestamps: 'wall' }, { r: 1 }, { n: 5, r: 3, w: 3 }])
      assert.equal(causeWith(changed), undefined);
    assert.equal(causeWith({}, 'ack-before-write'), undefined);
  });
});

describe('siblings', () => {
  it('explain a read only if each was written', () => {
    const causeOf = (values: string): string | undefined =>
      explain(`p0@n1  |- x: write 1 -|\np1@n2  |- x: write 2 -|  |- x: read -> {"values":${values}} -|`)
        .cause;
    assert.deepEqual([causeOf('[1,2]'), causeOf('[1,3]')], ['keeps-siblings', undefined]);
  });
});

describe('overselling', () => {
  const oversold = { kind: 'oversold', level: 'never-oversold', model: 'crdt', proof: [2] } as const;

  it('is blamed on local copies if each side of a partition stayed within the stock', () => {
    const causeWith = (units: number, isolated: string): string | undefined =>
      explain(`p0@n1  |- x: restock 5 -|  |- x: sell 4 -|\np1@n2${' '.repeat(45)}|- x: sell ${units} -|`, {
        ...oversold,
        bands: [band('partition', isolated, 2.5, 9)],
      }).cause;
    assert.deepEqual(
      [causeWith(4, 'n2'), causeWith(6, 'n2'), causeWith(4, 'n3')],
      ['local-stock', undefined, undefined],
    );
  });

  it('is blamed on a race if the node does reject other sales', () => {
    const race = `p0@n1  |- x: restock 5 -|  |- x: sell 4 -|\np1@n1${' '.repeat(25)}|- x: sell 4 -|`;
    assert.equal(explain(`${race}  |- x: sell 1 -x`, oversold).cause, 'check-then-act');
    assert.equal(explain(race, oversold).cause, undefined);
  });
});

describe('a counter with decrements', () => {
  it('applied an update twice only if lost decrements cannot explain its total', () => {
    const causeOf = (total: number): string | undefined =>
      explain(`p0@n1  |- x: add 5 -|  |- x: add -2 -|  |- x: read -> ${total} -|`).cause;
    assert.deepEqual([causeOf(8), causeOf(5)], ['applied-twice', undefined]);
  });
});

describe('the power loss of a database', () => {
  const drawing = `p0@n1  |- x: add 8 -|  |- x: read -> [1,2,3,4,5,6,7,8] -|${' '.repeat(20)}|- x: read -> [1] -|`;
  const onNodes = (nodes: number): Scenario => ({
    ...lostWrite,
    system: { version: null, promise: '' },
    config: { nodes, system: { given: 'test.js', version: null, claim: { guarantees: [], because: '' } } },
    bands: [{ ...band('disk', 'n1', 6, 7), unsynced: ['n1'] }],
  });

  it('is blamed if there is no other node that might have taken over', () =>
    assert.deepEqual(
      [1, 3].map((nodes) => explain(drawing, onNodes(nodes)).cause),
      ['unsynced-write', undefined],
    ));

  it('names a long read by its length', () =>
    assert.match(explain(drawing, onNodes(1)).what, /after the read of 8 elements\./));
});
