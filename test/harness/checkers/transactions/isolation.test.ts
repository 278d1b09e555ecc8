import assert from 'node:assert/strict';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import {
  isolation,
  isolationLevels,
  isTransactional,
  levelsRefutedBy,
  type IsolationLevel,
} from '../../../../harness/checkers/transactions/isolation.ts';
import { objectCheckers } from '../../../../harness/verdict/levels.ts';
import { longFork } from '../../../../harness/checkers/transactions/longFork.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { append } from '../../../../harness/specs/kv.ts';
import { register } from '../../../../harness/specs/register.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { listAppend, longForkStore, rwRegister } from '../../../../harness/specs/txn.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { parseTransactions } from './drawing.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';

/** A serial history of transactions that complete with these values. */
function serial(...values: readonly Json[]): Op[] {
  return values.flatMap((value, at) =>
    (['invoke', 'ok'] as const).map((type, second) => {
      const index = 2 * at + second;
      return { index, timeNs: index, process: 0, type, f: 'txn', value };
    }),
  );
}

function strict(spec: SequentialSpec, ops: readonly Op[]): Verdict {
  return isolation('strict-serializable', spec).check(History.of(ops), unlimited);
}

describe('isolation', () => {
  it('takes no open transaction as committed under read uncommitted, although its write was read', () => {
    const validWith = (end: string) => {
      const { history } = parseTransactions(
        `spec: list-append
        p0  |- append a 11, r a -> [12,11] -|
        p1  |- append a 12, append a 13 -${end}`.replaceAll(/\n +/g, '\n'),
      );
      return isolation('read-uncommitted', listAppend).check(History.of(history), unlimited).valid;
    };
    assert.deepEqual(['?', 'x', '|'].map(validWith), [true, true, false]);
  });

  it('explains why a history cannot be checked', () => {
    const reasons: [SequentialSpec, Op[], string][] = [
      [
        listAppend,
        serial(7),
        'op 1 is not a transaction: expected a list of ["append", key, element] or ["r", key, list] steps',
      ],
      [
        listAppend,
        serial([['w', 'x', 1]]),
        'op 1 is not a transaction: expected a list of ["append", key, element] or ["r", key, list] steps',
      ],
      [
        listAppend,
        serial([['r', 'x', 1]]),
        'op 1 is not a transaction: expected a list of ["append", key, element] or ["r", key, list] steps',
      ],
      [
        listAppend,
        serial([['add', 'x', 1, 0]]),
        'op 1 is not a transaction: expected a list of ["append", key, element] or ["r", key, list] steps',
      ],
      [
        rwRegister,
        serial([['append', 'x', 1]]),
        'op 1 is not a transaction: expected a list of ["w", key, value] or ["r", key, value] steps',
      ],
      [
        rwRegister,
        serial({ txn: [] }),
        'op 1 is not a transaction: expected a list of ["w", key, value] or ["r", key, value] steps',
      ],
      [
        rwRegister,
        serial([['w', 'x', null]]),
        'op 0 writes null, which is also the initial value: reads cannot distinguish the two',
      ],
      [
        listAppend,
        serial([['append', 'x', 1]], [['append', 'x', 1]]),
        '1 was written twice to x (ops 0 and 2), so reads of it cannot be matched to a write',
      ],
      [register, serial([['r', 'x', null]]), 'register histories have no transactions'],
    ];
    for (const [spec, ops, expected] of reasons) {
      const { valid, reason } = strict(spec, ops);
      assert.deepEqual({ valid, reason }, { valid: 'unknown', reason: expected });
    }
  });

  it('accepts any JSON value as a key or an element', () => {
    const keys: Json[] = [
      '__proto__',
      'constructor',
      '',
      'ключ "]',
      1,
      -1,
      1.5,
      1e21,
      null,
      true,
      [1, [2]],
      { a: 1 },
    ];
    for (const key of keys)
      for (const element of keys) {
        const good = serial([['append', key, element]], [['r', key, [element]]]);
        assert.equal(strict(listAppend, good).valid, true, JSON.stringify(key));
        const bad = serial([['append', key, element]], [['r', key, []]]);
        assert.equal(strict(listAppend, bad).valid, false, JSON.stringify(key));
        if (element === null) continue;
        assert.equal(strict(rwRegister, serial([['w', key, element]], [['r', key, element]])).valid, true);
        assert.equal(strict(rwRegister, serial([['w', key, element]], [['r', key, null]])).valid, false);
      }
  });

  it('treats 1 and "1" as different keys', () => {
    assert.equal(strict(rwRegister, serial([['w', 1, 5]], [['r', '1', null]], [['r', 1, 5]])).valid, true);
  });

  it('accepts an empty history at every level', () => {
    for (const level of isolationLevels)
      assert.equal(isolation(level, listAppend).check(History.of([]), unlimited).valid, true);
  });

  it('ignores a read of null if nilRead is unknown', () => {
    const ops = serial([['append', 'x', 1]], [['r', 'x', null]]);
    const silent = History.of(ops, { nilRead: 'unknown', failedCas: 'drop' });
    assert.equal(strict(listAppend, ops).valid, false);
    assert.equal(isolation('strict-serializable', listAppend).check(silent, unlimited).valid, true);
  });

  it('lets a transaction miss its own writes if ownWrites is unseen', () => {
    const ops = serial(
      [['w', 'x', 1]],
      [
        ['w', 'x', 2],
        ['r', 'x', 1],
      ],
      [['r', 'x', 2]],
    );
    const unseen = History.of(ops, { nilRead: 'value', failedCas: 'drop', ownWrites: 'unseen' });
    for (const level of ['snapshot-isolation', 'strict-serializable'] as const) {
      assert.equal(isolation(level, rwRegister).check(History.of(ops), unlimited).valid, false);
      assert.equal(isolation(level, rwRegister).check(unseen, unlimited).valid, true);
    }
    const sees = serial([
      ['w', 'x', 2],
      ['r', 'x', 2],
    ]);
    const own = History.of(sees).readAs(unseen.reading);
    assert.equal(isolation('snapshot-isolation', rwRegister).check(own, unlimited).valid, false);
  });

  it('orders two appends to one list under snapshot isolation, even if the list is never read', () => {
    const { history } = parseTransactions(
      `
      p0  |- r y -> [], append z 1, append x 1 -|
      p1  |- r z -> [], append y 1, append x 2 -|
    `.replaceAll(/^ +/gm, ''),
    );
    const { valid, anomalies } = isolation('snapshot-isolation', listAppend).check(
      History.of(history),
      unlimited,
    );
    assert.equal(valid, false);
    assert.deepEqual(
      anomalies.map(({ kind, explanation }) => [kind, explanation]),
      [
        [
          'G-single',
          "Let T1 = [r y → [], append z 1, append x 1] by process 0 (ops 0–2), T2 = [r z → [], append y 1, append x 2] by process 1 (ops 1–3). If T1 < T2, then T2 < T1, too, because T2 read z as [], without T1's append of 1. If T2 < T1, then T1 < T2, too, because T1 read y as [], without T2's append of 1. So no order of these transactions explains their reads.",
        ],
      ],
    );
  });

  it('finds a cycle that spans a long history, and abbreviates its explanation', () => {
    const length = 20_000;
    const values = Array.from({ length }, (_, at): Json => {
      const before = (at + length - 1) % length;
      return [
        ['append', `k${at}`, 1],
        ['r', `k${before}`, [1]],
      ];
    });
    const { valid, anomalies } = isolation('serializable', listAppend).check(
      History.of(serial(...values)),
      unlimited,
    );
    assert.equal(valid, false);
    assert.equal(anomalies[0]?.kind, 'G1c');
    assert.equal(anomalies[0].ops.length, 2 * length);
    assert(anomalies[0].explanation.length < 5_000);
    assert.match(anomalies[0].explanation, /; … \(20000 steps in all\); however, /);
  });

  it('requires a session to read its latest write only at strong session levels', () => {
    const history = serial([['w', 'x', 1]], [['w', 'x', 2]], [['r', 'x', 1]]);
    const verdictOf = (level: IsolationLevel): Verdict =>
      isolation(level, rwRegister).check(History.of(history), unlimited);
    assert.equal(verdictOf('serializable').valid, true);
    assert.deepEqual(
      verdictOf('strong-session-serializable').anomalies.map(({ kind, explanation }) => [kind, explanation]),
      [
        [
          'cyclic-versions-process',
          "process 0's transaction (ops 0–1) accessed x = 1 before process 0's transaction (ops 2–3) accessed x = 2; process 0's transaction (ops 2–3) accessed x = 2 before process 0's transaction (ops 4–5) accessed x = 1: no version order of x is consistent with session order.",
        ],
      ],
    );
  });

  it('stops between phases when the budget runs out', () => {
    const history = serial(...Array.from({ length: 100 }, (_, at) => [['w', 'x', at]]));
    for (const nodes of [1, 4_097, 4_200, 4_400, 4_600]) {
      const { valid, reason } = isolation('serializable', rwRegister).check(
        History.of(history),
        nodeBudget(nodes),
      );
      assert.equal(
        valid === 'unknown' ? reason?.startsWith('the check ran out of budget') : nodes > 4_500,
        true,
      );
    }
  });

  it('supports transactional specs and single-key appends', () => {
    for (const spec of [listAppend, rwRegister, longForkStore, append]) assert(isTransactional(spec));
    assert(!isTransactional(register));
  });

  it('treats an anomaly that violates a level as violating all stronger levels', () => {
    const stronger: Record<string, string[]> = {
      'read-uncommitted': ['read-committed'],
      'read-committed': ['repeatable-read', 'snapshot-isolation'],
      'repeatable-read': ['serializable'],
      'snapshot-isolation': ['serializable', 'strong-session-snapshot-isolation'],
      serializable: ['strong-session-serializable'],
      'strong-session-snapshot-isolation': ['strong-snapshot-isolation', 'strong-session-serializable'],
      'strong-session-serializable': ['strict-serializable'],
      'strong-snapshot-isolation': ['strict-serializable'],
    };
    const kinds = [
      'garbage-read',
      'duplicate-elements',
      'G1a',
      'G1b',
      'internal',
      'lost-update',
      'future-read',
    ] as const;
    const cycles = (['G0', 'G1c', 'G-single', 'G-nonadjacent', 'G2-item'] as const).flatMap(
      (base) => [base, `${base}-process`, `${base}-realtime`] as const,
    );
    for (const kind of [...kinds, ...cycles]) {
      const refuted: readonly string[] = levelsRefutedBy(kind);
      assert(refuted.includes('strict-serializable'));
      for (const level of refuted)
        for (const other of stronger[level] ?? []) assert(refuted.includes(other), kind);
    }
  });
});

describe('long forks', () => {
  it('are always checked for the long-fork spec', () => {
    const [checker] = objectCheckers({ spec: longForkStore });
    assert.equal(checker?.name, 'long-fork');
  });

  it('are not checked if the requested level allows them', () => {
    for (const [level, isChecked] of [
      ['read-committed', false],
      ['snapshot-isolation', true],
      ['serializable', true],
      ['strict-serializable', true],
    ] as const)
      assert.equal(objectCheckers({ spec: longForkStore }, [level]).length === 1, isChecked, level);
  });

  const verdictOf = (text: string, spec: SequentialSpec = longForkStore): Verdict =>
    longFork(spec).check(History.of(parseTransactions(text).history), unlimited);

  it('are not reported if each read sees every write that the previous one saw', () => {
    const { valid, stats } = verdictOf(`
p0  |- w x 1 -|
p1  |- w y 1 -|
p2    |- r x 1, r y null -|  |- r x 1, r y 1 -|
p3  |- r y null, r x null -|`);
    assert.deepEqual({ valid, stats }, { valid: true, stats: { groups: 1, reads: 3, forks: 0 } });
  });

  it('are reported if reads see two writes in opposite orders', () => {
    const { valid, anomalies } = verdictOf(`
p0  |- w x 1 -|
p1  |- w y 1 -|
p2    |- r x 1, r y null -|
p3    |- r y 1, r x null -|`);
    assert.equal(valid, false);
    assert.deepEqual(anomalies, [
      {
        kind: 'long-fork',
        ops: [2, 3, 6, 7],
        explanation:
          "process 2's transaction (ops 2–6) read x as 1, but y as null; process 3's transaction (ops 3–7) read y as 1, but x as null: they saw the two writes in opposite orders.",
      },
    ]);
  });

  it('explains why a history cannot be checked', () => {
    assert.equal(verdictOf('p0 |- w x 1 -|').reason, 'no transaction read two keys');
    assert.equal(
      verdictOf('p0 |- w x 1 -|  |- w x 2 -|  |- r x 2, r y null -|').reason,
      '"x" was written twice: a long fork can only be found if every key is written once',
    );
    assert.equal(
      verdictOf('p0 |- r x null -|', listAppend).reason,
      'list-append histories have no read/write register transactions',
    );
  });
});
