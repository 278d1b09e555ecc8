/** Each rule on histories that break it, and on similar ones that a correct program may have. */
import assert from 'node:assert/strict';
import { signatureOf } from '../../../../harness/campaign/trials/signature.ts';
import { firstBroken, promiseChecker } from '../../../../harness/checkers/promises/index.ts';
import { searchEvents, type Logs } from '../../../../harness/checkers/promises/record.ts';
import type { Conditions, RuleName, StatedPromise } from '../../../../harness/contract/statement.ts';
import { add, fault, fromStartUp, historyOf, members, read, write, type Part } from './timedHistory.ts';

interface Table extends Omit<StatedPromise, 'rule'>, Pick<Conditions, 'data'> {
  readonly broken: Readonly<Record<string, readonly Part[]>>;
  readonly kept: Readonly<Record<string, readonly Part[]>>;
}

const onNode = (kind: string) => (start: number, end: number, node: string) =>
  fault(kind, start, end, { nodes: [node] });
const isolate = onNode('partition');
const pause = onNode('pause');
const kill = onNode('kill');
const cut = (from: string, ...to: string[]) => fault('partition', 0, 99, { from: [from], to });
const slow = (delayMs: number) => fault('slow', 0, 99, { delayMs });
const apartFrom = (start: number) => [isolate(start, 99, 'n2'), isolate(start, 99, 'n3')];

const fails = { fails: true } as const;
const one = { level: 'ONE' } as const;
const all = { level: 'ALL' } as const;
const log = { isOfLog: true } as const;
const clock = (...counts: number[]) => ({ clock: counts });

const first = write(1, 'n1', 1);
const overwritten = [first, write(2, 'n1', 2)];
const rivals = [first, write(1, 'n2', 2)];
const refusal = write(20, 'n1', 1, fails);
const relapse = [write(19, 'proxy', 1), write(20, 'proxy', 2, fails)];
const attempts = (...times: number[]) => times.map((at) => write(at, 'proxy', at, fails));
const unrepaired = [first, read(2, 'n1', 1), isolate(6, 99, 'n2'), read(7, 'n2', null)];

/** The first two writes are the events 0 and 3 of a history. */
const logsAt = (at: number, node: string, logs: Logs) => read(at, node, 2, { logs });
const lacking = { n1: [0, 3], n2: [3] };

const tables: Readonly<Record<RuleName, readonly Table[]>> = {
  answered: [
    {
      seconds: 7,
      broken: {
        'a late response of an isolated node': [isolate(0, 99, 'n1'), write(1, 'n1', 1, { lasts: 8 })],
      },
      kept: {
        'a refusal at the deadline': [write(1, 'n1', 1, { lasts: 7, ...fails })],
        'a frozen node': [pause(2, 3, 'n1'), write(1, 'n1', 1, { lasts: 8 })],
        'a node that was just frozen': [pause(0, 3, 'n1'), write(4, 'n1', 1, { lasts: 8 })],
        'long delays': [slow(300), write(1, 'n1', 1, { lasts: 8 })],
      },
    },
  ],
  served: [
    {
      seconds: 12,
      broken: {
        'a refusal with one node away': [pause(0, 99, 'n3'), refusal],
        'a refusal at level ONE': [...apartFrom(0), write(1, 'n1', 1, { ...fails, ...one })],
        'a proxy that stops serving': relapse,
      },
      kept: {
        'a success': [write(20, 'n1', 1)],
        'a refusal soon after the start': [write(5, 'n1', 1, fails)],
        'a refusal soon after a cut': [isolate(0, 10, 'n1'), refusal],
        'a refusal at level ALL': [cut('n3', 'n1'), write(20, 'n1', 1, { ...fails, ...all })],
        'a proxy that has yet to find the leader': attempts(20),
        'an election that a short delay started': [slow(20), ...relapse],
      },
    },
  ],
  recovers: [
    {
      seconds: 3,
      broken: {
        'failures beside a majority': [kill(0, 99, 'n1'), ...attempts(1, 2, 3, 4)],
        'a whole new cluster that never serves': [fromStartUp, ...attempts(3, 4, 5, 6)],
        'a new cluster that has served once': [
          fromStartUp,
          write(0.5, 'proxy', 9),
          kill(0.8, 99, 'n1'),
          ...attempts(1, 2, 3, 4),
        ],
      },
      kept: {
        'a new cluster that is still starting': [fromStartUp, ...attempts(1, 2, 3, 4)],
        'a new cluster without its first leader': [fromStartUp, kill(0, 99, 'n1'), ...attempts(3, 4, 5, 6)],
        'failures before the deadline': attempts(1, 2, 3),
        'a client that did not keep trying': attempts(1, 4),
        'a success in between': [write(2.5, 'proxy', 9), ...attempts(1, 2, 3, 4)],
        'a fault in between': [kill(2, 99, 'n1'), ...attempts(1, 2, 3, 4)],
        'failures without a majority': [...apartFrom(0), ...attempts(1, 2, 3, 4)],
        'a node that can depose leaders': [cut('n2', 'n1'), cut('n3', 'n1'), ...attempts(1, 2, 3, 4)],
      },
    },
  ],
  refused: [
    {
      broken: {
        'a success alone': [...apartFrom(0), first],
        'a success without responses': [cut('n2', 'n1'), cut('n3', 'n1'), first],
        'a success behind a proxy': [...apartFrom(0), write(1, 'proxy', 1)],
        'level ALL with a frozen node': [pause(0, 9, 'n3'), write(1, 'n1', 1, all)],
      },
      kept: {
        'a refusal': [...apartFrom(0), refusal],
        'level ONE': [...apartFrom(0), write(1, 'n1', 1, one)],
        'a cut during the request': [...apartFrom(1.05), first],
        'a way through another node': [cut('n1', 'n3'), write(1, 'n1', 1, all)],
        'a node that restarted during its pause': [
          pause(0, 9, 'n3'),
          kill(0.5, 1.05, 'n3'),
          write(1, 'n1', 1, all),
        ],
      },
    },
    {
      of: 'read',
      levels: ['QUORUM'],
      broken: { 'a read at the default level': [...apartFrom(0), read(1, 'n1', null)] },
      kept: { 'requests that it is not about': [...apartFrom(0), first, read(1, 'n1', null, all)] },
    },
  ],
  written: [
    {
      broken: { 'an unknown value': [first, read(2, 'n1', 7)], 'a future value': [read(0, 'n1', 1), first] },
      kept: { 'a refused value': [refusal, read(21, 'n2', 1)], 'no value': [first, read(2, 'n1', null)] },
    },
    {
      data: 'counter',
      broken: { 'an increment that counts twice': [add(1, 'n1', 2), read(2, 'n2', 4)] },
      kept: { 'a refused increment': [add(1, 'n1', 2, fails), read(2, 'n2', 2)] },
    },
  ],
  'own-writes': [
    {
      broken: { 'an overwritten value': [...overwritten, read(3, 'n1', 1)] },
      kept: {
        'another node': [...overwritten, read(3, 'n2', 1)],
        'a read during the write': [...overwritten, read(2.05, 'n1', 1)],
        'writes within one tick': [first, write(1.102, 'n1', 2), read(3, 'n1', 1)],
      },
    },
    {
      data: 'causal',
      broken: {
        'a version that the node had': [first, read(2, 'n2', 1), write(3, 'n2', 2), read(4, 'n2', 1)],
        'a version that the client had': [
          write(1, 'n1', 1, { client: 1 }),
          write(3, 'n2', 2, { client: 1 }),
          read(4, 'n2', 1),
        ],
      },
      kept: {
        'a concurrent version': [first, write(3, 'n2', 2), read(4, 'n2', 1)],
        'a version that a rival may have displaced': [...rivals, write(3, 'n1', 3), read(4, 'n1', 1)],
      },
    },
    {
      data: 'log',
      after: ['kill'],
      unless: ['pause'],
      broken: { 'a lost log': [first, kill(2, 3, 'n1'), read(4, 'n1', null, log)] },
      kept: {
        'a read route that lags': [first, kill(2, 3, 'n1'), read(4, 'n1', null)],
        'a loss before it applies': [first, read(4, 'n1', null, log), kill(5, 6, 'n1')],
        'a loss once it no longer applies': [
          first,
          kill(2, 3, 'n1'),
          pause(2, 3, 'n2'),
          read(4, 'n1', null, log),
        ],
      },
    },
  ],
  fresh: [
    {
      broken: {
        'a stale quorum': [...overwritten, read(3, 'n2', 1)],
        'level ONE after ALL': [write(1, 'n1', 1, all), read(3, 'n2', null, one)],
      },
      kept: {
        'quorums that need not meet': [...overwritten, read(3, 'n2', 1, one)],
        'a refused write that comes late': [write(1, 'n1', 1, fails), write(2, 'n1', 2), read(3, 'n2', 1)],
        'a write that no quorum knew': [write(1, 'n1', 1, one), write(2, 'n2', 2), read(3, 'n2', 1)],
        'a write that a proxy may have repeated': [
          pause(0, 3, 'n1'),
          write(1, 'proxy', 1),
          write(2, 'proxy', 2),
          read(4, 'proxy', 1),
        ],
      },
    },
  ],
  monotonic: [
    {
      broken: {
        'a copy that goes back': [...overwritten, ...apartFrom(3), read(4, 'n2', 2), read(5, 'n2', 1)],
      },
      kept: {
        "what may be another node's copy": [...overwritten, read(4, 'n2', 2), read(5, 'n2', 1)],
        'a refused write that is undone': [...apartFrom(0), refusal, read(21, 'n1', 1), read(22, 'n1', null)],
      },
    },
    {
      data: 'counter',
      broken: { 'a decrease': [read(1, 'n1', 2), read(2, 'n1', 1)] },
      kept: {
        'overlapping reads': [read(1, 'n1', 2), read(1.05, 'n1', 1)],
        'two nodes': [read(1, 'n1', 2), read(2, 'n2', 1)],
      },
    },
  ],
  stored: [
    {
      data: 'log',
      broken: { 'a single copy': [first, read(2, 'n2', null, log), read(3, 'n3', null, log)] },
      kept: {
        'two copies': [first, read(2, 'n2', null, log), read(3, 'n2', null, log)],
        'a look before the acknowledgement': [first, read(1.05, 'n2', null, log), read(3, 'n3', null, log)],
        'read routes that lag': [first, read(2, 'n2', null), read(3, 'n3', null)],
      },
    },
    {
      nodes: 1,
      seconds: 5,
      broken: { 'a lost write': [first, ...apartFrom(7), ...members.map((node) => read(8, node, null))] },
      kept: {
        'a write not yet shown': [first, ...apartFrom(5), ...members.map((node) => read(8, node, null))],
      },
    },
  ],
  repaired: [
    {
      seconds: 3,
      broken: { 'a peer that must have responded': [isolate(0, 99, 'n3'), ...unrepaired] },
      kept: {
        'a peer that need not have responded': unrepaired,
        'a cut before the deadline': [isolate(0, 99, 'n3'), isolate(4, 5, 'n2'), ...unrepaired],
        'a refused write with an older timestamp': [
          first,
          write(2, 'n2', 2, fails),
          read(3, 'n2', 2, one),
          ...apartFrom(8),
          read(9, 'n2', 1, one),
        ],
      },
    },
  ],
  delivered: [
    {
      data: 'causal',
      seconds: 12,
      broken: {
        'a missing write after a cut': [isolate(0, 5, 'n2'), first, read(17, 'n2', null)],
        'a missing write with a third node away': [isolate(0, 99, 'n3'), first, read(17, 'n2', null)],
      },
      kept: {
        'a read before the deadline': [isolate(0, 5, 'n2'), first, read(16.9, 'n2', null)],
        'an interrupted connection': [first, isolate(8, 9, 'n2'), read(17, 'n2', null)],
        'a recent restart': [first, kill(15, 16, 'n2'), read(17, 'n2', null)],
        'short delays': [slow(20), first, read(17, 'n2', null)],
        'a refused write': [refusal, read(40, 'n2', null)],
      },
    },
    {
      data: 'counter',
      seconds: 12,
      broken: { 'a missing increment': [add(1, 'n1', 2), add(1, 'n3', 3), read(17, 'n2', 3)] },
      kept: { 'a recent increment': [add(1, 'n1', 2), add(9, 'n3', 3), read(17, 'n2', 2)] },
    },
  ],
  agreed: [
    {
      seconds: 12,
      broken: { 'two winners': [...rivals, read(14, 'n1', 1), read(15, 'n2', 2)] },
      kept: {
        'one winner': [...rivals, read(14, 'n1', 1), read(15, 'n2', 1)],
        'an early read': [...rivals, read(13, 'n1', 1), read(15, 'n2', 2)],
        'a write in between': [first, read(14, 'n1', 1), write(15, 'n2', 2), read(30, 'n2', 2)],
        'a refused write that stays': [first, write(1, 'n2', 2, fails), read(14, 'n1', 1), read(15, 'n2', 2)],
      },
    },
  ],
  logged: [
    {
      data: 'log',
      broken: {
        "a leader's log without an overwritten write": [...overwritten, logsAt(3, 'n1', { n1: [3] })],
      },
      kept: {
        'a follower that is behind': [...overwritten, logsAt(30, 'n2', lacking)],
        'a write that is still open': [...overwritten, logsAt(2.05, 'n1', { n1: [0] })],
        'a run that records no logs': [...overwritten, read(3, 'n1', 2)],
      },
    },
    {
      data: 'log',
      seconds: 12,
      broken: {
        'a missing line': [...overwritten, logsAt(14, 'n2', lacking)],
        'a log that has not changed since': [...overwritten, logsAt(3, 'n2', lacking), logsAt(14, 'n2', {})],
        'another order of two keys': [
          first,
          write(2, 'n1', 2, { key: 'other' }),
          logsAt(15, 'n2', { n1: [0, 3], n2: [3, 0] }),
        ],
      },
      kept: {
        'a look before the deadline': [...overwritten, isolate(2.5, 5, 'n2'), logsAt(16, 'n2', lacking)],
        'a line that has come since': [
          ...overwritten,
          logsAt(3, 'n2', lacking),
          logsAt(14, 'n2', { n2: [0, 3] }),
        ],
        'a write that got an error': [write(1, 'n1', 1, fails), write(2, 'n1', 2), logsAt(15, 'n2', lacking)],
        'a write that the leader has lost': [...overwritten, logsAt(15, 'n2', { n1: [3], n2: [3] })],
        'the order that the leader chose': [...overwritten, logsAt(15, 'n2', { n1: [3, 0], n2: [3, 0] })],
        'a repeated line': [...overwritten, logsAt(15, 'n2', { n1: [0, 3], n2: [3, 0, 3] })],
      },
    },
  ],
  clocks: [
    {
      data: 'causal',
      broken: {
        'a count that falls': [write(1, 'n1', 1, clock(1, 1)), write(2, 'n1', 2, clock(2, 0))],
        'one clock for two writes': [write(1, 'n1', 1, clock(2)), write(1, 'n1', 2, clock(2))],
      },
      kept: {
        'a later clock': [write(1, 'n1', 1, clock(1)), write(2, 'n1', 2, clock(2))],
        'concurrent writes': [write(1, 'n1', 1, clock(1, 0)), write(2, 'n2', 2, clock(0, 1))],
      },
    },
  ],
};

function brokenRule(
  parts: readonly Part[],
  stated: readonly StatedPromise[],
  conditions: Conditions = {},
  options = {},
) {
  const promises = stated.map((promise) => ({ ...promise, item: 'item' }));
  const statement = { ...conditions, deadlines: [], patience: 1, promises };
  return firstBroken(historyOf(parts), statement, { members, options })?.promise.rule;
}

for (const rule of Object.keys(tables) as RuleName[])
  describe(`the promise '${rule}'`, () => {
    for (const { broken, kept, data = 'register', ...fields } of tables[rule]) {
      const judge = (parts: readonly Part[]) => brokenRule(parts, [{ rule, ...fields }], { data });
      for (const [name, parts] of Object.entries(broken))
        it(`is broken by ${name}`, () => assert.equal(judge(parts), rule));
      for (const [name, parts] of Object.entries(kept))
        it(`allows ${name}`, () => assert.equal(judge(parts), undefined));
    }
  });

describe('promises', () => {
  it('name a cause before its effect', () => {
    const parts = [isolate(0, 9, 'n1'), first, read(2, 'n2', null)];
    assert.equal(brokenRule(parts, [{ rule: 'fresh' }, { rule: 'refused' }]), 'refused');
  });

  it('let a write ask a read quorum first', () => {
    const judge = (r: number) =>
      brokenRule([isolate(0, 99, 'n3'), refusal], [{ rule: 'served' }], {}, { r, w: 1 });
    assert.deepEqual([judge(2), judge(3)], ['served', undefined]);
  });
});

describe('shrinking a broken promise', () => {
  it('tells its rule from any other', () => {
    const { name: kind } = promiseChecker(
      { deadlines: [], patience: 1, promises: [] },
      { members, options: {} },
    );
    const stop = { index: 0, timeNs: 0, process: 'nemesis', type: 'info', f: searchEvents.stopped } as const;
    const signature = (rule: RuleName) =>
      signatureOf({ kind, explanation: '' }, [{ ...stop, value: { rule } }], []);
    assert.notEqual(signature('fresh'), signature('stored'));
  });
});
