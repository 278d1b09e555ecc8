import assert from 'node:assert/strict';
import { registerHistory } from '../../../../harness/selfbench/checkers/registerHistory.ts';
import { withCorruptedRead } from '../../../../harness/selfbench/checkers/corruptRead.ts';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import type { Budget } from '../../../../harness/checkers/checker.ts';
import { explanationShare } from '../../../../harness/checkers/linearizable/effort.ts';
import { linearizable } from '../../../../harness/checkers/linearizable/linearizable.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { kv } from '../../../../harness/specs/kv.ts';
import { queue } from '../../../../harness/specs/queue.ts';
import { casRegister, register } from '../../../../harness/specs/register.ts';
import { set } from '../../../../harness/specs/set.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { parseDrawing } from '../notation.ts';
import type { Anomaly } from '../../../../harness/contract/verdict.ts';

/**
 * The first anomaly in a drawn cas-register history. Values must be written twice, so that no special case applies.
 */
function anomalyIn(...lines: readonly string[]): Anomaly {
  const { history } = parseDrawing(lines.join('\n'));
  const verdict = linearizable(casRegister).check(History.of(history), unlimited);
  assert.equal(verdict.stats['keys decided by search'], 1);
  const [anomaly] = verdict.anomalies;
  assert(anomaly);
  return anomaly;
}

describe('explanations of violations found by search', () => {
  it('report an overwritten value and its possible writers', () => {
    const { explanation, ops, prefix, key } = anomalyIn(
      'p0  |- x: write 1 -|                                              |- x: read -> 1 -|',
      'p1                    |- x: write 1 -|       |- x: write 2 -|',
    );
    assert.equal(
      explanation,
      'read of x by process 0 (ops 6–7) returned 1, but write 2 on x by process 1 (ops 4–5) was acknowledged before the read started, and 1 was not written again.',
    );
    assert.deepEqual(ops, [0, 1, 2, 3, 4, 5, 6, 7]);
    assert.deepEqual(prefix, [
      { op: 0, state: '1' },
      { op: 2, state: '1' },
      { op: 4, state: '2' },
    ]);
    assert.equal(key, 'x');
  });

  it('list the possible states and the conflicting operations', () => {
    const { explanation, ops } = anomalyIn(
      'p0  |- write 1 -|  |- write 1 -|  |- write 2 -|     |- cas [1, 3] -|',
      'p1                                |- write 3 -|',
    );
    assert.equal(
      explanation,
      'cas [1,3] by process 0 (ops 8–9) succeeded, but write 3 by process 1 (ops 5–7) was acknowledged before the cas started, and 1 was not written again.',
    );
    assert(ops.includes(8));
    const mismatch = anomalyIn(
      'p0  |- write 1 -|  |- write 1 -|  |- read -> 1 -|',
      'p1                                                  |- cas [1, 2] -> false -|',
    );
    assert.equal(
      mismatch.explanation,
      'cas [1,2] by process 1 (ops 6–7) returned false, but the state at that point had to be 1; this conflicts with read by process 0 (ops 4–5) returning 1.',
    );
  });

  it('blame the same completion regardless of later operations', () => {
    const wrong = [
      'p0  |- write 1 -|  |- write 1 -|  |- write 2 -|  |- read -> 1 -|',
      'p1                                                 |- read -> 2 -|',
    ];
    const later = ['p2                                                                    |- read -> 7 -|'];
    assert.equal(anomalyIn(...wrong, ...later).explanation, anomalyIn(...wrong).explanation);
  });

  it('keep the end of a long prefix, and find conflicts among thousands of operations', () => {
    const writes = Array.from({ length: 2_000 }, () => '|- write 1 -|').join(' ');
    const { explanation, ops, prefix = [] } = anomalyIn(`p0  ${writes} |- write 2 -| |- read -> 1 -|`);
    assert.match(
      explanation,
      /but write 2 .* was acknowledged before the read started, and 1 was not written again\./,
    );
    // Only the last writes of the value, the overwrite and the read are listed, although all writes are in the core.
    assert.deepEqual(
      ops,
      Array.from({ length: 2 * (8 + 2) }, (_, at) => 2 * 1_992 + at),
    );
    assert.equal(prefix.length, 1_000);
    assert.equal(prefix.at(-1)?.state, '2');
  });
});

describe('explanations of violations found by special cases', () => {
  function explained(spec: SequentialSpec, drawing: string): Anomaly {
    const verdict = linearizable(spec).check(History.of(parseDrawing(drawing).history), unlimited);
    assert.equal(verdict.stats['keys decided by search'], undefined);
    const [anomaly] = verdict.anomalies;
    assert(anomaly);
    return anomaly;
  }

  const wrong: readonly (readonly [SequentialSpec, string, string])[] = [
    [
      register,
      'p0  |- write 1 -| |- write 2 -| |- read -> 1 -|  |- write 3 -| |- read -> 9 -|',
      'read by process 0 (ops 4–5) returned 1, but write 2 by process 0 (ops 2–3) was acknowledged before the read started, and 1 was not written again.',
    ],
    [
      queue,
      'p0  |- enqueue 1 -| |- enqueue 2 -| |- dequeue null -> 2 -| |- dequeue null -> 9 -| |- dequeue null -> 1 -|',
      'dequeue by process 0 (ops 4–5) returned 2, but 1 was ahead of 2 in the queue: enqueue 1 by process 0 (ops 0–1) completed before enqueue 2 by process 0 (ops 2–3) started, and 1 had not been dequeued by then.',
    ],
    [
      set,
      'p0  |- add 1 -| |- read -> [] -| |- add 2 -| |- read -> [9] -|',
      'read by process 0 (ops 2–3) is missing 1, but add 1 by process 0 (ops 0–1) was acknowledged before the read started.',
    ],
  ];
  for (const [spec, drawing, sentence] of wrong)
    it(`report the first violation, even if there are later ones (${spec.name})`, () => {
      assert.equal(explained(spec, drawing).explanation, sentence);
    });

  it('stay correct if a write is in flight at the violation', () => {
    const { explanation, ops } = explained(
      register,
      [
        'p0  |- write 1 -| |- read -> 2 -| |- read -> 1 -|               |- read -> 9 -|',
        'p1                 |------------- write 2 ------------|',
      ].join('\n'),
    );
    assert.match(
      explanation,
      /^read by process 0 \(ops 5–6\) returned 1, but the earlier read by process 0 \(ops 2–4\) had already seen 2/,
    );
    assert.deepEqual(ops, [0, 1, 2, 4, 5, 6]);
  });

  it('do not treat an in-flight mismatched cas as a write', () => {
    const { explanation, ops } = explained(
      casRegister,
      [
        'p0  |- write 1 -| |- read -> 2 -|                |- read -> 9 -|',
        'p1               |------------- cas [1, 2] -> false ------------|',
      ].join('\n'),
    );
    assert.equal(
      explanation,
      'read by process 0 (ops 3–4) returned 2, but no operation had written 2 (a garbage read).',
    );
    assert.deepEqual(ops, [3, 4]);
  });
});

describe('explanations when the spec throws', () => {
  it('report the violation and why it cannot be explained', () => {
    const drawing = 'p0  |- put 5 -| |- append a -| |- get -> x -|';
    const verdict = linearizable(kv).check(History.of(parseDrawing(drawing).history), unlimited);
    assert.equal(verdict.valid, false);
    assert.deepEqual(
      verdict.anomalies.map(({ explanation, ops }) => ({ explanation, ops })),
      [
        {
          explanation:
            "the operations on the object up to op 5 have no linearization; no explanation is available because the spec kv threw an error on 'append': kv can only append strings, not 5.",
          ops: [5],
        },
      ],
    );
  });
});

describe('the cost of an explanation', () => {
  const caveat = ' (The search ran out of budget; an earlier or smaller counterexample may exist.)';

  /** A budget that counts the nodes charged to it and to its shares. */
  class Counted implements Budget {
    spent = 0;
    private readonly budget: Budget;
    private readonly whole: Counted | undefined;

    constructor(budget: Budget, whole?: Counted) {
      this.budget = budget;
      this.whole = whole;
    }

    spend(nodes: number): boolean {
      this.count(nodes);
      return this.budget.spend(nodes);
    }

    count(nodes: number): void {
      this.spent += nodes;
      this.whole?.count(nodes);
    }

    share(part: number): Budget {
      return new Counted(this.budget.share?.(part) ?? this.budget, this);
    }
  }

  /** The first anomaly, and the nodes spent on finding it and on explaining it. */
  function explainWithCost(
    history: History,
    spec: SequentialSpec,
    budget: Budget,
  ): { readonly anomaly: Anomaly; readonly found: number; readonly explained: number } {
    const counted = new Counted(budget);
    const { valid, anomalies } = linearizable(spec).check(history, counted);
    assert.equal(valid, false);
    const found = counted.spent;
    const [anomaly] = anomalies;
    assert(anomaly);
    assert(anomaly.ops.length > 0);
    return { anomaly, found, explained: counted.spent - found };
  }

  it('is limited to a fraction of the remaining budget, with a note if it runs out', () => {
    const load = { operations: 10_000, clients: 10, keys: 1, values: 5, seed: 1 };
    const history = withCorruptedRead(registerHistory(load));
    const whole = explainWithCost(history, casRegister, unlimited);
    assert.doesNotMatch(whole.anomaly.explanation, /budget/);
    const left = 80_000;
    const short = explainWithCost(history, casRegister, nodeBudget(whole.found + left));
    assert(whole.explained > short.explained);
    // The last slice may exceed the limit.
    assert(short.explained <= explanationShare * left + 4_096, `${short.explained} nodes`);
    assert(short.anomaly.explanation.endsWith(caveat), short.anomaly.explanation);
    const none = explainWithCost(history, casRegister, nodeBudget(whole.found));
    assert(none.explained <= 4_096, `${none.explained} nodes`);
    assert(none.anomaly.explanation.endsWith(caveat), none.anomaly.explanation);
  });

  it('is spent on a core only for the earliest of several long keys', () => {
    const calls = [...Array<string[]>(2100).fill(['get', '']), ['put', 'a'], ['append', 'b'], ['get', 'a']];
    const ops = ['x', 'y'].flatMap((key) =>
      calls.flatMap(([f, value]) =>
        (['invoke', 'ok'] as const).map((type) => ({ process: 0, type, f: f!, key, value: value! })),
      ),
    );
    const history = History.of(ops.map((op, index) => ({ ...op, index, timeNs: index })));
    const [first, second] = linearizable(kv).check(history, unlimited).anomalies;
    assert.match(first!.explanation, /^get a on x .* had to be .*; this conflicts with .*append/);
    assert.match(second!.explanation, /^get a on y .* had to be "?ab"?\.$/);
  });

  it('is low enough to explain a short history in full with no budget left', () => {
    const history = withCorruptedRead(
      registerHistory({ operations: 60, clients: 5, keys: 1, values: 5, seed: 2 }),
    );
    const { anomaly, found } = explainWithCost(history, casRegister, unlimited);
    assert.equal(
      explainWithCost(history, casRegister, nodeBudget(found)).anomaly.explanation,
      anomaly.explanation,
    );
  });

  it('is capped for a special case, which falls back to its original proof', () => {
    const ops: Op[] = [];
    const operations = 40_000;
    for (let at = 0; at < operations; at++) {
      const isStale = at === operations - 3 || at === operations - 1;
      const op = { timeNs: 0, process: 0, f: at % 2 === 0 ? 'write' : 'read', key: 'x' };
      const value = at % 2 === 0 ? at : isStale ? at - 3 : at - 1;
      ops.push({ ...op, index: ops.length, type: 'invoke', value: at % 2 === 0 ? value : null });
      ops.push({ ...op, index: ops.length, type: 'ok', value });
    }
    const history = History.of(ops);
    const whole = explainWithCost(history, register, unlimited).anomaly.explanation;
    assert.match(whole, /^read of x by process 0 \(ops 79994–79995\) returned 39994, but /);
    const spent = explainWithCost(history, register, nodeBudget(0)).anomaly.explanation;
    assert(spent.endsWith(caveat), spent);
    assert.match(spent, /^read of x by process 0 \(ops \d+–\d+\) returned \d+, but /);
  });
});
