/** What a unit's test finds with a statement, and what the grader reads from that. */
import assert from 'node:assert/strict';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import { searchEvents } from '../../../../harness/checkers/promises/record.ts';
import { testJudge } from '../../../../harness/checkers/promises/testJudge.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { GapCode, Results } from '../../../../harness/contract/results.ts';
import type { Statement } from '../../../../harness/contract/statement.ts';
import { directedTestNamed } from '../../../../harness/directed/index.ts';
import { symptomEvidence } from '../../../../harness/grading/scoring/symptoms.ts';
import { promiseEvidence } from '../../../../harness/grading/trials/outcome.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { add, fault, historyOf, members, read, write, type Part } from './timedHistory.ts';

const statement: Statement = {
  deadlines: [],
  patience: 13,
  promises: [
    { rule: 'served', nodes: 1, item: 'alone' },
    { rule: 'own-writes', item: 'keeps' },
    { rule: 'delivered', seconds: 12, item: 'agrees' },
  ],
};

interface Given {
  /** The step that failed: when its request was sent, in seconds, and what it expected. */
  readonly failed?: readonly [at: number, outcome: string];
  readonly isVirtual?: boolean;
  readonly test?: string;
  readonly stated?: Statement;
  /** When an earlier step was sent, which found what it was waiting for. */
  readonly repairedAt?: number;
  /** The verdict of another check. */
  readonly other?: false | 'unknown';
  /** The violation rests on an assumption. */
  readonly isAssumed?: true;
  readonly gaps?: readonly { readonly code: GapCode }[];
}

function historyWith(parts: readonly Part[], { failed, repairedAt, isVirtual = true }: Given): readonly Op[] {
  const history = historyOf(parts);
  const expected = (at: number, outcome: string, value: number) => {
    const op = history.find(({ type, timeNs }) => type === 'invoke' && timeNs === at * 1e9)!.index;
    return { f: 'expected', value: { op, outcome, since: '', value } };
  };
  const events = [
    { f: searchEvents.judged, value: { isVirtual } },
    ...(repairedAt === undefined ? [] : [expected(repairedAt, 'repair', 1)]),
    ...(failed ? [expected(...failed, 2)] : []),
  ];
  const common = { process: 'nemesis', type: 'info', timeNs: 999e9 };
  return [
    ...history,
    ...events.map((event, at) => ({ ...common, ...event, index: history.length + at }) as Op),
  ];
}

/** The item of the broken promise or else the anomaly, and whether the test has met its own checks. */
function foundIn(parts: readonly Part[], given: Given = {}): string {
  const { test = 'later-write-wins', stated = statement } = given;
  const history = historyWith(parts, given);
  const judge = testJudge(directedTestNamed(test)!, stated, { members, options: {} });
  const verdict = judge.check(History.of(history), nodeBudget(1));
  if (verdict.valid === true) return 'nothing';
  const valid = given.isAssumed ? 'unknown' : verdict.valid;
  const other = given.other !== undefined && { other: { valid: given.other, anomalies: [] } };
  const results = {
    valid,
    gaps: given.gaps ?? [],
    deciding: ['expectations', 'other'],
    checkers: { expectations: { ...verdict, valid }, ...other },
  } as unknown as Results;
  const found = promiseEvidence(results).brokenPromise?.item ?? verdict.anomalies[0]?.kind ?? 'unknown';
  return symptomEvidence(test, results, history).meetsOwnChecks ? `${found}, met` : found;
}

describe("a unit's test with a statement", () => {
  const replicated = [write(1, 'n1', 1), read(2, 'n2', 1)];
  const late = [...replicated, write(3, 'n1', 2), read(20, 'n2', 1)];
  const isolated = fault('partition', 5, 99, { nodes: ['n1'], mode: 'reset' });
  const refused = [...replicated, isolated, write(8, 'n1', 2, { fails: true })];
  const unread = [...replicated, isolated, read(8, 'n1', null, { fails: true })];
  const unrepaired = { failed: [20, 'repair'] } as const;
  const unserved = { failed: [8, 'answer'] } as const;
  const waited = [
    ...replicated,
    fault('partition', 5, 30, { nodes: ['n1'], mode: 'hold' }),
    write(8, 'n1', 2, { fails: true, lasts: 13 }),
    fault('partition', 40, 99, { nodes: ['n1'], mode: 'reset' }),
  ];
  const ofWaiting: Given = {
    ...unserved,
    test: 'conflicts-settle',
    stated: { ...statement, promises: [{ rule: 'answered', seconds: 7, item: 'alone' }] },
  };
  const countedTwice = [add(1, 'n1', 1), read(2, 'n2', 1), add(3, 'n1', 1), read(20, 'n2', 3)];
  const ofSum: Given = {
    ...unrepaired,
    test: 'increments-add-up',
    stated: { ...statement, data: 'counter', promises: [{ rule: 'written', item: 'once' }] },
    other: false,
  };
  const loggedAs = (n3: readonly number[]): readonly Part[] => [
    write(1, 'n1', 1),
    write(2, 'n1', 2),
    read(3, 'n2', 1, { isOfLog: true, logs: { n1: [0, 3], n2: [0] } }),
    read(4, 'n3', 1, { isOfLog: true, logs: { n3 } }),
    read(20, 'n3', 1, { isOfLog: true, logs: {} }),
  ];
  const ofLogs: Given = {
    failed: [4, 'repair'],
    test: 'unlogged-write',
    stated: {
      ...statement,
      data: 'log',
      promises: [{ rule: 'stored', item: 'minimum' }, statement.promises[2]!],
    },
  };
  const rows: readonly (readonly [string, readonly Part[], Given, string])[] = [
    ['finds a promise that breaks between its steps', late, {}, 'agrees, met'],
    ['finds none if the violation rests on an assumption', late, { isAssumed: true }, 'broken-promise'],
    ['is not met if another check fails too', late, { other: false }, 'agrees'],
    [
      'is met if that is because of a sum that is too high',
      countedTwice,
      { ...ofSum, repairedAt: 2 },
      'once, met',
    ],
    [
      'has shown nothing if a storm came before any right sum',
      countedTwice,
      { stated: ofSum.stated!, gaps: [{ code: 'no-end' }] },
      'once',
    ],
    ['has shown nothing if no sum was right before', countedTwice, ofSum, 'once'],
    ['takes a write for stored that was logged out of order', loggedAs([3, 0]), ofLogs, 'agrees, met'],
    ['does not if it was not logged', loggedAs([0]), ofLogs, 'not-repaired'],
    ['leaves such a promise alone on real processes', late, { isVirtual: false }, 'nothing'],
    ['leaves it alone if it checks a level', late, { test: 'conflicts-settle' }, 'nothing'],
    [
      'still finds a write that never arrived, which explains the other checks',
      [...replicated, read(20, 'n3', null)],
      { test: 'conflicts-settle', other: false },
      'agrees, met',
    ],
    ['puts a failed step down to a promise that it relies on', late, unrepaired, 'agrees, met'],
    ['does so on real processes too', late, { ...unrepaired, isVirtual: false }, 'agrees, met'],
    ['does not for its own subject', late, { ...unrepaired, test: 'agrees-in-time' }, 'not-repaired'],
    [
      'does not if the writer has lost the write too',
      [...late, read(21, 'n1', 1)],
      unrepaired,
      'not-repaired',
    ],
    [
      'does not if the promise broke before the last acknowledged update',
      [...late, write(21, 'n1', 3, { key: 'other' }), read(22, 'n1', 3, { key: 'other' })],
      { failed: [22, 'repair'] },
      'not-repaired',
    ],
    [
      'has shown nothing without any replication',
      [write(3, 'n1', 2), read(20, 'n2', null)],
      unrepaired,
      'agrees',
    ],
    ['has shown nothing if no update is served under a fault', refused, unserved, 'alone'],
    ['has shown nothing if one is served only later', [...refused, write(9, 'n1', 3)], unserved, 'alone'],
    [
      'is met by a node that only waits for silent peers',
      [...waited, write(41, 'n1', 3)],
      ofWaiting,
      'alone, met',
    ],
    [
      'is not met if it also fails when they refuse its calls',
      [...waited, write(41, 'n1', 3, { fails: true }), write(42, 'n1', 4)],
      ofWaiting,
      'alone',
    ],
    ['has shown nothing if no read is', unread, unserved, 'alone'],
    ['is met if a read was served under a fault', [...unread, read(6, 'n1', 1)], unserved, 'alone, met'],
    [
      'has shown nothing about read repair if a quorum misses every write',
      [write(3, 'n1', 2), read(20, 'n2', null)],
      {
        ...unrepaired,
        test: 'read-repairs-copies',
        stated: { ...statement, promises: [{ rule: 'fresh', item: 'reads' }] },
      },
      'reads',
    ],
    ['explains a step that only prepared it', refused, { failed: [8, 'done'] }, 'alone'],
    [
      'goes on after such a step if it checks a level, and is not met by a later failure',
      [...refused, write(6, 'n1', 3), write(9, 'n2', 4), read(10, 'n2', 4)],
      { ...unserved, repairedAt: 10, test: 'conflicts-settle' },
      'alone',
    ],
    [
      'is not met if its level stays unknown',
      [...refused, write(6, 'n1', 3)],
      { ...unserved, test: 'conflicts-settle', other: 'unknown' },
      'alone',
    ],
    ['is met if an update was served under a fault', [...refused, write(6, 'n1', 3)], unserved, 'alone, met'],
    [
      'judges no value once a node has been erased',
      [...late, fault('kill', 4, 5, { nodes: ['n2'], mode: 'erase' })],
      {},
      'nothing',
    ],
    [
      'takes a read that came too early for one that was served',
      [...replicated, read(3, 'n3', null, { fails: true, returned: null })],
      {},
      'nothing',
    ],
  ];
  for (const [title, parts, given, expected] of rows)
    it(title, () => assert.equal(foundIn(parts, given), expected));

  it('does not hold a request against the program if its client gave up early', () => {
    const timingOutAfter =
      (lasts: number): Part =>
      (number) =>
        write(1, 'n1', 1, { fails: true, lasts })(number).map((event) =>
          event.type === 'info' ? { ...event, error: 'timeout' } : event,
        );
    assert.deepEqual(
      [foundIn([timingOutAfter(5)]), foundIn([timingOutAfter(13)])],
      ['nothing', 'alone, met'],
    );
  });
});
