/** Verdicts and explanations of the visibility levels on lists. */
import assert from 'node:assert/strict';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import {
  visibility,
  type VisibilityLevel,
} from '../../../../harness/checkers/transactions/visibility/index.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { listAppend } from '../../../../harness/specs/txn.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';
import { parseTransactions } from './drawing.ts';

function verdictOf(level: VisibilityLevel, ...lines: readonly string[]): Verdict {
  const { history } = parseTransactions(['spec: list-append', 'holds: all', '', ...lines].join('\n'));
  return visibility(level, listAppend).check(History.of(history), unlimited);
}

describe('visibility levels on lists', () => {
  const writer = 'p0  |- append x 1, append y 2 -|';

  it('read atomic requires seeing all or none of another transaction', () => {
    const whole = verdictOf('read-atomic', writer, 'p1  |- r x -> [1], r y -> [2] -|');
    assert.equal(whole.valid, true);
    const [anomaly] = verdictOf('read-atomic', writer, 'p1  |- r x -> [1], r y -> [] -|').anomalies;
    assert.equal(anomaly?.kind, 'fractured-read');
    assert.match(anomaly.explanation, /T1 saw T2's append of 1 to x, but it read y without 2\.$/);
  });

  it('a fractured read of an older element is unknown under read atomic, but violates causality', () => {
    const lines = [writer, 'p1                                   |- append x 3 -|'];
    const late = 'p2                                                      |- r x -> [1,3], r y -> [] -|';
    const { valid, reason = '' } = verdictOf('read-atomic', ...lines, late);
    assert.equal(valid, 'unknown');
    assert.match(reason, /only some definitions of read atomic count this as a violation/);
    assert.equal(verdictOf('transactional-causal', ...lines, late).valid, false);
  });

  it('only causal consistency requires seeing earlier transactions of the session', () => {
    const session = 'p0  |- append x 1 -|  |- r x -> [] -|';
    const [anomaly] = verdictOf('transactional-causal', session).anomalies;
    assert.match(
      anomaly?.explanation ?? '',
      /T1 saw T2, which preceded it in its session, but it read x without 1/,
    );
    assert.equal(verdictOf('read-atomic', session).valid, true);
  });

  it('only causal consistency requires seeing transitive dependencies', () => {
    const lines = [
      'p0  |- append x 1 -|  |- append y 1 -|',
      'p1                                      |- r y -> [1], append z 1 -|',
    ];
    const reader = (x: string): string =>
      `p2                                                                      |- r z -> [1], r x -> ${x} -|`;
    assert.equal(verdictOf('transactional-causal', ...lines, reader('[1]')).valid, true);
    const { valid, anomalies } = verdictOf('transactional-causal', ...lines, reader('[]'));
    assert.equal(valid, false);
    assert.equal(anomalies[0]?.kind, 'WriteCOInitRead');
    assert.equal(verdictOf('read-atomic', ...lines, reader('[]')).valid, true);
  });
});
