import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { openLink } from '../../../harness/contract/runtime.ts';
import type { Trap } from '../../../harness/contract/trap.ts';
import { KindCounts, kindOf } from '../../../harness/simulator/messageKinds.ts';
import { quietNetwork, SimNetwork } from '../../../harness/simulator/network.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';

type Sent = readonly [atMs: number, from: number, to: number, type: string];

/** Two rounds in which n1 asks n2, and an answer that goes to n3. */
const rounds: readonly Sent[] = [
  [10, 1, 2, 'ask'],
  [20, 2, 1, 'answer'],
  [30, 1, 2, 'other'],
  [40, 1, 2, 'ask'],
  [50, 2, 1, 'answer'],
  [60, 2, 3, 'answer'],
];

/** When each answer arrives, as `sent>arrived` in ms, and the steps that the trap reports. */
function outcome(given: Partial<Trap>, onSprung?: (network: SimNetwork) => void) {
  const scheduler = new Scheduler();
  const [answers, steps] = [[] as string[], [] as string[]];
  const latency = { minUs: 100, meanUs: 100, tailRatio: 0 };
  const conditions = { ...quietNetwork, latency, hasTraps: true } as const;
  const network = new SimNetwork(scheduler, conditions, createPrng(1), (_from, _to, message) => {
    const { type, atMs } = message as { type: string; atMs: number };
    if (type === 'answer') answers.push(`${atMs}>${Math.floor(scheduler.nowUs / 1000)}`);
  });
  const trap = {
    entry: 0,
    fromNs: 0,
    toNs: 100e6,
    kind: 'answer',
    mode: 'hold',
    scope: 'one',
    until: 'end',
  } as const;
  network.traps?.set([{ ...trap, ...given }], 0, ({ step }) => {
    steps.push(step);
    if (step === 'sprung') scheduler.after(0, () => onSprung?.(network));
  });
  for (const [atMs, from, to, type] of rounds)
    scheduler.after(atMs * 1000, () => network.send(nodeId(from), nodeId(to), { type, atMs }));
  while (scheduler.step());
  return { answers: answers.join(' '), steps };
}

describe('a trap', () => {
  const cases: readonly [Partial<Trap>, string][] = [
    [{ mode: 'pass' }, '20>20 50>50 60>60'],
    [{ mode: 'drop' }, '50>50 60>60'],
    [{ mode: 'drop', scope: 'receiver' }, '60>60'],
    [{ mode: 'drop', scope: 'all' }, ''],
    [{ mode: 'drop', scope: 'all', fromNs: 30e6, toNs: 55e6 }, '20>20 60>60'],
    [{}, '50>50 60>60 20>100'],
    [{ until: 'asked-again' }, '20>40 50>50 60>60'],
    [{ until: 'overtaken' }, '50>50 20>50 60>60'],
    [{ mode: 'duplicate', until: 'asked-again' }, '20>20 20>40 50>50 60>60'],
  ];
  for (const [trap, expected] of cases)
    it(`treats messages as ${JSON.stringify(trap)} says`, () => {
      assert.deepEqual(outcome(trap), { answers: expected, steps: ['caught', 'sprung', 'ended'] });
    });

  it('only ends if its kind is never sent', () => {
    assert.deepEqual(outcome({ kind: 'absent' }), { answers: '20>20 50>50 60>60', steps: ['ended'] });
  });

  it('lets its fault strike before or after the message arrives', () => {
    const cut = (network: SimNetwork) => network.setRule(nodeId(2), nodeId(1), { ...openLink, mode: 'drop' });
    assert.equal(outcome({ until: 'struck' }, cut).answers, '60>60');
    assert.equal(outcome({ until: 'asked-again' }, cut).answers, '20>40 60>60');
  });
});

describe('the kind of a message', () => {
  it('has its type, route and flags, and none of its data', () => {
    assert.equal(kindOf({ type: 'vote', term: 3, granted: true, preVote: false }), 'vote granted');
    assert.equal(kindOf({ type: 'POST /append', body: { entries: [1], term: 2 } }), 'POST /append entries');
    assert.equal(kindOf({ type: 'POST /append', body: { entries: [] } }), 'POST /append');
    assert.equal(kindOf({ type: 'HTTP 200', request: 'GET /v1/get/k3?at=7' }), 'GET /v1/get/* HTTP 200');
    assert.equal(kindOf({ src: 'n1', body: { type: 'gossip', msg_id: 4 } }), 'gossip');
    assert.equal(kindOf({ type: '57 bytes' }), 'bytes');
    assert.equal(kindOf({ type: 'vote', body: { type: 'vote' } }), 'vote');
    assert.equal(kindOf(null), 'message');
  });

  it('is picked more often if it is rare', () => {
    const counts = new KindCounts();
    assert.equal(counts.pick(0.5), undefined);
    for (let at = 0; at < 10_000; at++) counts.add('common');
    counts.add('rare');
    const picks = Array.from({ length: 110 }, (_, at) => counts.pick((at + 0.5) / 110));
    assert.equal(picks.filter((kind) => kind === 'rare').length, 100);
  });
});
