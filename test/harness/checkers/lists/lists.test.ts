import assert from 'node:assert/strict';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import { listLevel, type ListLevel } from '../../../../harness/checkers/lists/listLevel.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { parseDrawing } from '../notation.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';

function verdictOf(level: ListLevel, drawing: string, budget = unlimited): Verdict {
  const history = History.of(parseDrawing(drawing.replace(/^ +/gm, '')).history);
  return listLevel(level).check(history, budget);
}

/** History diagrams, each with the levels that reject it and their explanations. All other levels accept it. */
const drawings: readonly {
  readonly title: string;
  readonly drawing: string;
  readonly says: Partial<Record<ListLevel, string>>;
}[] = [
  {
    title: 'stale but ordered reads of a growing list',
    drawing: `
      p0  |- x: append 1 -|  |- x: append 2 -|
      p1                                        |- x: read -> [1] -|  |- x: read -> [1, 2] -|
      p2                                        |- x: read -> [] -|   |- x: read -> [1] -|
    `,
    says: {},
  },
  {
    title: 'open appends, one observed and one not',
    drawing: `
      p0  |- x: append 1 -?
      p1  |- x: append 2 -?
      p2                     |- x: read -> [2] -|
    `,
    says: {},
  },
  {
    title: 'a process that continues before its open append takes effect',
    drawing: `
      p0  |- x: append 1 -?  |- x: read -> [] -|
      p1                                          |- x: read -> [1] -|
    `,
    says: {},
  },
  {
    title: 'two replicas that have seen different appends',
    drawing: `
      p0  |- x: append 1 -|  |- x: read -> [1] -|
      p1  |- x: append 2 -|  |- x: read -> [2] -|
      p2                                            |- x: read -> [2, 1] -|
    `,
    says: {
      sequential:
        'process 2 read [2,1] from x (ops 8–9), and process 0 read [1] from x (ops 4–6): neither list is a prefix of the other.',
    },
  },
  {
    title: 'a read that misses an append by its own process',
    drawing: 'p0  |- x: append 1 -|  |- x: read -> [] -|',
    says: {
      sequential:
        'process 0 appended 1 to x (ops 0–1), then read [] from x (ops 2–3); process 0 read [] from x (ops 2–3), which is missing 1, so the read happened before process 0 appended 1 to x (ops 0–1): these operations form a cycle.',
      ccv: 'process 0 read [] from x (ops 2–3), which is missing 1 although the append is in the read’s causal past: process 0 appended 1 to x (ops 0–1).',
      'read-your-writes':
        'process 0 appended 1 to x (ops 0–1), and then read [] from x (ops 2–3), which is missing 1.',
    },
  },
  {
    title: 'a read that goes back in time',
    drawing: `
      p0  |- x: append 1 -|
      p1                     |- x: read -> [1] -|  |- x: read -> [] -|
    `,
    says: {
      sequential:
        'process 0 appended 1 to x (ops 0–1), and process 1 read [1] from x (ops 2–3), which includes it; process 1 read [1] from x (ops 2–3), then read [] from x (ops 4–5); process 1 read [] from x (ops 4–5), which is missing 1, so the read happened before process 0 appended 1 to x (ops 0–1): these operations form a cycle.',
      ccv: 'process 1 read [] from x (ops 4–5), which is missing 1 although the append is in the read’s causal past: process 0 appended 1 to x (ops 0–1).',
      'monotonic-reads':
        'process 1 read [1] from x (ops 2–3), and then read [] from x (ops 4–5), which is missing 1.',
    },
  },
  {
    title: 'appends by one process that are read out of order',
    drawing: `
      p0  |- x: append 1 -|  |- x: append 2 -|
      p1                                        |- x: read -> [2, 1] -|
    `,
    says: {
      sequential:
        'process 0 appended 1 to x (ops 0–1), then appended 2 to x (ops 2–3); 2 precedes 1 in a list, so process 0 appended 2 to x (ops 2–3) before process 0 appended 1 to x (ops 0–1): these operations form a cycle.',
      ccv: 'process 0 appended 1 to x (ops 0–1), then appended 2 to x (ops 2–3); 2 precedes 1 in a list, so process 0 appended 2 to x (ops 2–3) before process 0 appended 1 to x (ops 0–1): these operations form a cycle.',
      'monotonic-writes':
        'process 0 appended 1 to x (ops 0–1), then appended 2 to x (ops 2–3), but process 1 read [2,1] from x (ops 4–5), in which 1 comes later.',
    },
  },
  {
    title: 'an append that is visible without the element that its process had read',
    drawing: `
      p0  |- x: append 1 -|
      p1                     |- x: read -> [1] -|  |- x: append 2 -|
      p2                                                              |- x: read -> [2] -|
    `,
    says: {
      sequential: '',
      ccv: '',
      'writes-follow-reads':
        'process 1 read [1] from x (ops 2–3), then appended 2 to x (ops 4–5), but process 2 read [2] from x (ops 6–7), in which 1 is missing.',
    },
  },
  {
    title: 'a causal dependency through another key',
    drawing: `
      p0  |- x: append 1 -|  |- y: append 1 -|
      p1                                        |- y: read -> [1] -|  |- x: read -> [] -|
    `,
    says: {
      sequential: '',
      ccv: 'process 1 read [] from x (ops 6–7), which is missing 1 although the append is in the read’s causal past: process 0 appended 1 to x (ops 0–1).',
    },
  },
  {
    title: 'a failed append that is read',
    drawing: 'p0  |- x: append 1 -x  |- x: read -> [1] -|',
    says: {
      sequential: 'process 0 read [1] from x (ops 2–3), but no operation had appended 1 (a garbage read).',
      ccv: 'process 0 read [1] from x (ops 2–3), but no operation had appended 1 (a garbage read).',
    },
  },
  {
    title: 'an append that was applied twice',
    drawing: 'p0  |- x: append 1 -|  |- x: read -> [1, 1] -|',
    says: {
      sequential: 'process 0 read [1,1] from x (ops 2–3), which contains 1 twice.',
      ccv: 'process 0 read [1,1] from x (ops 2–3), which contains 1 twice.',
    },
  },
];

const levels: readonly ListLevel[] = [
  'sequential',
  'ccv',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
];

describe('list levels on hand-written histories', () => {
  for (const { title, drawing, says } of drawings)
    it(title, () => {
      for (const level of levels) {
        const { valid, anomalies } = verdictOf(level, drawing);
        const expected = says[level];
        assert.equal(valid, expected === undefined, level);
        const [anomaly] = anomalies;
        if (!anomaly || expected === '') continue;
        assert.equal(anomaly.explanation, expected);
        for (const [, from, to] of anomaly.explanation.matchAll(/\(ops (\d+)–(\d+)\)/g))
          assert(anomaly.ops.includes(Number(from)) && anomaly.ops.includes(Number(to)));
      }
    });

  it('are unknown for repeated elements and for other data types', () => {
    for (const drawing of [
      'p0  |- x: append 1 -|  |- x: append 1 -|',
      'p0  |- x: write 1 -|',
      'p0  |- x: append 1 -|  |- x: read -> 1 -|',
    ])
      for (const level of levels) {
        const { valid, reason } = verdictOf(level, drawing);
        assert.deepEqual([valid, typeof reason], ['unknown', 'string']);
      }
  });

  it('are unknown when the budget runs out', () => {
    for (const level of levels)
      assert.equal(verdictOf(level, 'p0  |- x: append 1 -|', nodeBudget(0)).valid, 'unknown');
  });
});
